/**
 * Expands `swarm.rounds` into fields that a file could state itself: faults, a load that lasts as long as they do,
 * `heal` and `recovery`. Scripts add their acts during the run.
 */

import { must } from '../../../base/lib/assert.ts';
import { expandEntries } from '../../../scenario/expand/acts.ts';
import { CONVERGE_TICKS } from '../../../scenario/expand/schedule.ts';
import { planWorkload } from '../../../scenario/expand/workload.ts';
import { DEFAULT_RECOVERY_TICKS } from '../../../scenario/expectation.ts';
import { SwarmRandom } from '../../../scenario/faults/draw/swarm-random.ts';
import type { FaultEntry } from '../../../scenario/faults/entry-types.ts';
import type { SwarmKind } from '../../../scenario/faults/swarm-kinds.ts';
import type { ScenarioFile } from '../../../scenario/file/scenario-fields.ts';
import { SHORTEST_LATENCY } from '../../../sim/acts/latency-shape.ts';
import type { Baseline } from '../../plan/baseline.ts';
import { describeFailover, MAX_FAILOVER_TICKS, MIN_FAILOVER_TICKS } from '../../plan/rounds/failover.ts';
import type { RoundLimits } from '../../plan/rounds/limits.ts';
import type { RowRun } from '../../plan/rounds/scripts.ts';
import { allowsProbes } from '../client.ts';
import { needsScripts } from '../start-scripts.ts';
import { planBusyLimits } from './busy.ts';
import { describeCluster, listRoundKinds } from './cluster.ts';
import { planLoad } from './load.ts';
import { Schedule } from './schedule.ts';
import { mixRounds, selectRow } from './select.ts';

declare module '../../../scenario/file/scenario-fields.ts' {
  interface ExtensionSections {
    /** The services that the workload goes to. */
    readonly targetServices?: readonly string[];
    /** Set if one run of a row takes the place of the mixed rounds. */
    readonly row?: RowRun | undefined;
    /** Set once the rounds have been expanded. */
    readonly roundLimits?: RoundLimits;
  }
}

/** Scripts send requests of their own at the moments that matter. */
const REQUESTS_PER_FAILOVER = { usual: 3, scripted: 2 };
/** While hosts wait for a timer, the load sends only its first requests. */
const IDLE_INTERVAL_TICKS = 3_600_000;
const MAX_SPEED_UP = 4;
const FAILOVERS_PER_RECOVERY = 20;

/** Other rounds for a scenario than those that its file states. */
export interface RoundChoice {
  readonly kinds: readonly SwarmKind[];
  readonly actions: readonly string[];
  readonly keepsMajority: boolean;
  /** Turns the busy machine off. */
  readonly isQuiet?: boolean;
  /** By default, as many as in the file. */
  readonly count?: number;
  /** By default, the generators are mixed. */
  readonly plan?: RowRun;
}

/** Returns the file with the chosen rounds in place of its own. */
export function withRounds(file: ScenarioFile, choice?: RoundChoice): ScenarioFile {
  const { swarm } = file;
  if (swarm?.rounds === undefined || choice === undefined) return file;
  const { kinds, actions, keepsMajority: majority, isQuiet, count: rounds = swarm.rounds, plan } = choice;
  // A store may need its scripted requests, such as one that creates a table.
  const isSetUp = ({ entryKind, at = 0 }: FaultEntry): boolean =>
    entryKind === 'operation' &&
    file.faults.every((other) => other.entryKind === 'operation' || at < (other.at ?? 0));
  const hasKills = listRoundKinds(file, swarm, describeCluster(file, swarm)).includes('kill');
  return {
    ...file,
    swarm: {
      ...swarm,
      faults: [...kinds],
      actions: [...actions],
      majority,
      rounds,
      ...(isQuiet && { busy: false }),
    },
    fieldsInFile: [...file.fieldsInFile, 'swarm.faults', 'swarm.majority'],
    faults: file.faults.filter(isSetUp),
    row: plan && { ...plan, hasShutdowns: hasShutdowns(file), hasKills: hasKills && !plan.rare },
  };
}

function hasShutdowns(file: ScenarioFile): boolean {
  const { swarm, faults, fieldsInFile, system } = file;
  const actions = system?.hosts.flatMap(({ process }) => Object.entries(process?.actions ?? {})) ?? [];
  return (
    actions.some(([name, action]) => action.stopped && swarm?.actions?.includes(name) !== false) ||
    faults.some((entry) => entry.entryKind === 'signal' && entry.name === 'SIGTERM') ||
    (fieldsInFile.includes('swarm.faults') && swarm?.faults.includes('term') === true)
  );
}

export function expandRounds(file: ScenarioFile, seed: number, baseline: Baseline): ScenarioFile {
  const [swarm, row] = [must(file.swarm, 'a swarm'), file.row];
  const isStated = (field: string): boolean => file.fieldsInFile.includes(field);
  const { operationTicks = 0, startTicks = 0, ownerCount = 1 } = baseline;
  const failover =
    swarm.failover ?? baseline.failover ?? Math.max(CONVERGE_TICKS[file.profile], operationTicks);
  const failoverTicks = failover === 'none' ? Math.max(MIN_FAILOVER_TICKS, operationTicks) : failover;
  const cluster = describeCluster(file, swarm);
  // A stated time at the floor may stand for any shorter one.
  const measuredTicks = failoverTicks > MIN_FAILOVER_TICKS ? failoverTicks : (baseline.takeoverTicks ?? 0);
  const limits = {
    ...cluster,
    kinds: listRoundKinds(file, swarm, cluster),
    failoverTicks,
    busy: planBusyLimits(file, cluster, measuredTicks),
    hasDefaultPace: !isStated('workload.every') && !isStated('workload.think'),
  };
  const recoveryTicks =
    file.recovery ?? Math.max(DEFAULT_RECOVERY_TICKS, FAILOVERS_PER_RECOVERY * failoverTicks);
  const [count, random] = [must(swarm.rounds, 'rounds'), new SwarmRandom(seed)];
  const plan = { limits, baseline, recoveryTicks, attempt: 0, random };
  const listed = isStated('swarm.faults') ? limits.kinds : [];
  const selected = row ? selectRow(row, plan) : mixRounds(count, seed, plan, listed);
  const mayProbe =
    row || allowsProbes(must(planWorkload({ ...file, workload: planLoad(file, cluster, 1) }), 'a workload'));
  const pace =
    REQUESTS_PER_FAILOVER[mayProbe && selected.flat().some(({ play }) => play) ? 'scripted' : 'usual'];
  // A host that refuses most keys needs more requests, to accept as many writes during a fault.
  const every = selected.flat().some(({ isSlow }) => isSlow)
    ? Math.max(MIN_FAILOVER_TICKS, failoverTicks)
    : Math.ceil(failoverTicks / (pace * Math.min(ownerCount, MAX_SPEED_UP)));
  const isIdle = row?.rare !== undefined && !row.rare.action;
  // Faults before the first election would meet no data.
  const load = {
    ...(startTicks > failoverTicks / 2 && { start: startTicks }),
    ...(baseline.canDelete && { deletes: true }),
    ...planLoad(file, cluster, every),
    ...(isIdle && { every: IDLE_INTERVAL_TICKS }),
  };
  const { entries, rounds, lastTick } = new Schedule(selected, count, seed, {
    // The script of rare work starts its action itself.
    ...{ file, cluster: row?.rare ? { ...limits, actions: [] } : limits, random, isRow: row !== undefined },
    startTick: must(planWorkload({ ...file, workload: load }), 'a workload').startTick,
    takeoverTicks: failover === 'none' ? MAX_FAILOVER_TICKS : 0,
    intervalTicks: isIdle ? 1 : Math.max(1, load.every ?? load.think ?? 0),
  });
  // In mixed rounds a stated pace holds, and so does the number of clients if it is stated or the store's client sees it.
  const isFixed = ['clients', 'adapter', 'command'].some((field) => isStated(`workload.${field}`));
  const senders =
    row || (limits.hasDefaultPace && !isFixed) ? 'extra' : limits.hasDefaultPace ? 'idle' : 'none';
  const ownEntries = expandEntries(file, { seed, hostCount: file.cluster.nodes });
  const healTick =
    ownEntries.reduce((tick, entry) => Math.max(tick, entry.lastTick), lastTick) + failoverTicks;
  const { loss, duplicate, ...network } = file.network;
  // The writes of a continued run only drive the store to its remaining crash points.
  const isHurried = row?.crashPoints !== undefined;
  return {
    ...file,
    // The rounds are the only faults that nobody has asked for by name.
    network: {
      ...network,
      ...(file.services && { batches: network.batches ?? (isHurried ? 'always' : 'final-reads') }),
      ...(isHurried && !isStated('network') && !isStated('swarm.latency') && { latency: SHORTEST_LATENCY }),
      ...(loss && (isStated('network') || isStated('swarm.loss')) && { loss }),
      ...(duplicate && (isStated('network') || isStated('swarm.duplicate')) && { duplicate }),
    },
    workload: load,
    roundLimits: { ...limits, scripts: needsScripts(rounds, row) ? { rounds, senders, row } : undefined },
    faults: [...file.faults, ...entries],
    heal: { at: healTick, play: true },
    recovery: recoveryTicks,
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
