/**
 * Expands `swarm.rounds` into fields that a file could state itself: faults, a load that lasts as long as they do,
 * `heal` and `recovery`. A run knows nothing of rounds, so a shrunk scenario needs no `swarm`.
 */

import * as v from 'valibot';
import { must } from '../../../base/lib/assert.ts';
import type { Ratio } from '../../../base/lib/ratio.ts';
import type { Baseline } from '../baseline.ts';
import { expandEntries } from '../expand/acts.ts';
import { CONVERGE_TICKS } from '../expand/schedule.ts';
import { planWorkload } from '../expand/workload.ts';
import type { ScenarioFile } from '../file/scenario-fields.ts';
import type { SwarmRanges } from '../file/swarm-fields.ts';
import { workloadField } from '../file/workload-fields.ts';
import { SwarmRandom } from '../swarm/swarm-random.ts';
import { planBusyLimits } from './busy.ts';
import { describeCluster } from './cluster.ts';
import {
  DEFAULT_RECOVERY_TICKS,
  describeFailover,
  MAX_FAILOVER_TICKS,
  MIN_FAILOVER_TICKS,
} from './failover.ts';
import { listRoundKinds } from './faults.ts';
import type { RoundCluster } from './limits.ts';
import { drawRounds } from './schedule.ts';

type WorkloadSection = NonNullable<ScenarioFile['workload']>;

/** Traps send requests of their own at the moments that matter. */
const REQUESTS_PER_FAILOVER = { usual: 3, withTraps: 2 };
const MAX_SPEED_UP = 4;
const FAILOVERS_PER_RECOVERY = 20;
const CLIENTS_PER_HOST = 2;
const MIN_CLIENTS = 4;
const SERVICE_TIMEOUT_MS = 2000;
const ONCE_SHARE: Ratio = { numerator: 2, denominator: 3 };

/** Whether a run has to measure the failover time first. The built-in store has no leader to replace. */
export function needsFailover(file: ScenarioFile): boolean {
  const { swarm, services, protocol } = file;
  if (swarm?.rounds === undefined || swarm.failover !== undefined) return false;
  return (
    (services !== undefined || typeof protocol === 'string') &&
    describeCluster(file, swarm).servers.length > 1
  );
}

export function expandRounds(
  file: ScenarioFile,
  swarm: SwarmRanges,
  { seed, baseline }: { readonly seed: number; readonly baseline: Baseline },
): ScenarioFile {
  const isStated = (field: string): boolean => file.fieldsInFile.includes(field);
  const { operationTicks = 0, startTicks = 0, ownerCount = 1 } = baseline;
  const failover =
    swarm.failover ?? baseline.failover ?? Math.max(CONVERGE_TICKS[file.profile], operationTicks);
  const failoverTicks = failover === 'none' ? Math.max(MIN_FAILOVER_TICKS, operationTicks) : failover;
  const cluster = describeCluster(file, swarm);
  const pace = REQUESTS_PER_FAILOVER[file.plannedRounds?.some(({ trap }) => trap) ? 'withTraps' : 'usual'];
  // Faults before the first election would meet no data.
  const load = {
    ...(startTicks > failoverTicks / 2 && { start: startTicks }),
    ...(baseline.canDelete && { deletes: true }),
    // A host that refuses most keys needs more requests, to accept as many writes during a fault.
    ...planLoad(file, cluster, Math.ceil(failoverTicks / (pace * Math.min(ownerCount, MAX_SPEED_UP)))),
  };
  const timing = {
    startTick: must(planWorkload({ ...file, workload: load }), 'a workload').startTick,
    failoverTicks,
    firstPartitionTicks: failover === 'none' ? MAX_FAILOVER_TICKS : 0,
    intervalTicks: Math.max(1, load.every ?? load.think ?? 0),
  };
  const kinds = listRoundKinds(file, swarm, cluster);
  // A stated time at the floor may stand for any shorter one.
  const busy = planBusyLimits(
    file,
    cluster,
    failoverTicks > MIN_FAILOVER_TICKS ? failoverTicks : (baseline.takeoverTicks ?? 0),
  );
  const { entries, traps, lastTick } = drawRounds({ seed, count: must(swarm.rounds, 'rounds') }, timing, {
    file,
    cluster,
    kinds,
    busy,
    random: new SwarmRandom(seed),
  });
  const ownEntries = expandEntries(file, { seed, hostCount: file.cluster.nodes });
  const healTick =
    ownEntries.reduce((tick, entry) => Math.max(tick, entry.lastTick), lastTick) + failoverTicks;
  const { loss, duplicate, ...network } = file.network;
  return {
    ...file,
    // The rounds are the only faults that nobody has asked for by name.
    network: {
      ...network,
      ...(loss && (isStated('network') || isStated('swarm.loss')) && { loss }),
      ...(duplicate && (isStated('network') || isStated('swarm.duplicate')) && { duplicate }),
    },
    workload: load,
    roundLimits: {
      ...cluster,
      kinds,
      failoverTicks,
      busy,
      ...(traps.length > 0 && { traps }),
      hasDefaultPace: !isStated('workload.every') && !isStated('workload.think'),
    },
    faults: [...file.faults, ...entries],
    heal: { at: healTick, play: true },
    recovery: file.recovery ?? Math.max(DEFAULT_RECOVERY_TICKS, FAILOVERS_PER_RECOVERY * failoverTicks),
    remarks: [
      ...file.remarks,
      ...(baseline.failover === undefined ? [] : [describeFailover(baseline.failover)]),
      ...(isStated('workload.operations')
        ? [
            'operations has no effect, because the load lasts as long as the rounds; every or think sets its pace',
          ]
        : []),
    ],
  };
}

/**
 * Fills in what the file leaves open. Each host has clients of its own, so that a silent host does not hold up the
 * load on the others. All clients send at the same moments, so that even a light load has concurrent operations.
 */
function planLoad(file: ScenarioFile, { targets }: RoundCluster, every: number): WorkloadSection {
  const isStated = (field: string): boolean => file.fieldsInFile.includes(field);
  const stated = isStated('workload') ? must(file.workload, 'a workload') : v.parse(workloadField, {});
  const clients = isStated('workload.clients')
    ? stated.clients
    : Math.max(MIN_CLIENTS, CLIENTS_PER_HOST * targets.length);
  return {
    once: ONCE_SHARE,
    ...(stated.think === undefined && { every }),
    ...(file.services && { timeout: SERVICE_TIMEOUT_MS }),
    ...stated,
    clients,
    ...(!isStated('workload.coordinator') && clients >= targets.length && { coordinator: 'one' }),
  };
}
