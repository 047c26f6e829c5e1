/** Adds what the tester's fields say to the workload and the scenario that `scenario` has planned. */

import { planScenario } from '../../../scenario/build.ts';
import { RECOVERY_CHECKERS, UNCHECKED } from '../../../scenario/expectation.ts';
import { SwarmRandom } from '../../../scenario/faults/draw/swarm-random.ts';
import type { ScenarioFile } from '../../../scenario/file/scenario-fields.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { randomizeSwarm } from '../../../scenario/swarm.ts';
import { isAtomicKind, ONCE_SHARE, type WorkloadPlan } from '../../../sim/workloads/workload-plan.ts';
import { expandRounds } from '../../nemesis/plan/expand.ts';
import type { Baseline } from '../../plan/baseline.ts';
import { describeFailover } from '../../plan/rounds/failover.ts';
import { splitRaceField } from '../../plan/services.ts';
import { listSettingRemarks } from '../setting-remarks.ts';
import { drawServiceFaults } from '../swarm/service-swarm.ts';
import { lengthenTimeout, withBaseline } from './baseline.ts';
import { planServicesWithReruns, planStartup } from './services.ts';
import { listTargets } from './workload-hosts.ts';

/** These are in the plans of the workload's hosts. */
const HOST_FIELDS = ['adapter', 'http', 'tcp', 'command', 'grpc', 'hosts', 'env'];

export function completeWorkload(plan: WorkloadPlan, file: ScenarioFile): WorkloadPlan {
  const { workload, services } = file;
  if (workload === undefined || services === undefined) return plan;
  // The adapter of a load that only writes need not be able to read, unless a checker wants that.
  const needsReads = file.expect.some(
    ({ checker, wanted }) =>
      wanted !== UNCHECKED && (checker === 'register' || RECOVERY_CHECKERS.includes(checker)),
  );
  const canRead = workload.adapter === undefined || workload.reads.numerator > 0 || needsReads;
  // A crash at a point is over so soon that the load would overwrite all that it has lost.
  const hasPoint = file.savedBy === undefined && file.faults.some((entry) => 'point' in entry);
  // Some seed of a swarm would overwrite all keys before it reads one, and be undecided. Rounds plan their own load.
  const hasShortFaults = file.swarm !== undefined && file.swarm.rounds === undefined;
  const fields = Object.entries(plan).filter(([name]) => !HOST_FIELDS.includes(name));
  return {
    ...((hasPoint || hasShortFaults) && { once: ONCE_SHARE }),
    ...(((file.end === undefined && canRead) || isAtomicKind(workload.kind)) && { finalReads: true }),
    ...(!(workload.adapter ?? workload.command) && { connections: 'kept' }),
    ...(Object.fromEntries(fields) as Partial<WorkloadPlan> as WorkloadPlan),
    target: listTargets(file, workload),
    startTick: workload.start ?? (planStartup(file)?.timeFrom === 'ready' ? 0 : plan.startTick),
  };
}

/** @param measured for a file that `findBaselineNeeds` names */
export function completeScenario(written: ScenarioFile, seed: number, measured?: Baseline): Scenario {
  const drawn = randomizeSwarm(written, seed, (file) => addOwnFaults(file, seed, measured));
  const planned = planScenario(written, drawn, seed);
  const { workload, network } = planned;
  const { system } = drawn;
  // A fault that the swarm has drawn may make a set-up client run again.
  const hosts = system ? planServicesWithReruns(drawn) : planned.hosts;
  const { addresses, reads, batches } = drawn.network;
  const startup = planStartup(drawn);
  const stalls = drawn.network.stalls ?? getDefaultStalls(drawn, startup, seed);
  const scenario: Scenario = {
    ...planned,
    hosts,
    ...(startup && { startup }),
    ...(drawn.race && splitRaceField(drawn.race)),
    ...(drawn.blocking && { blocking: drawn.blocking }),
    network: {
      ...network,
      ...(addresses && { addresses }),
      ...(reads && { reads }),
      ...(batches && batches !== 'never' && { batches }),
      ...(stalls !== undefined && { stalls }),
    },
    workload:
      workload && written.workload?.timeout === undefined
        ? { ...workload, timeoutTicks: lengthenTimeout(workload.timeoutTicks, measured) }
        : workload,
    ...(system && drawn.swarm && drawn.heal === undefined && { hasDefaultHeal: true }),
    ...(system && drawn.roundLimits && { roundLimits: drawn.roundLimits }),
    ...(drawn.responses && { responses: drawn.responses }),
    remarks: [...planned.remarks, ...listSettingRemarks({ hosts })],
    ...(measured?.failover !== undefined && { swarmRemarks: [describeFailover(measured.failover)] }),
  };
  const baseline: Baseline | undefined =
    typeof drawn.baseline === 'object' ? { ...measured, norm: drawn.baseline } : measured;
  return system && baseline ? withBaseline(scenario, baseline) : scenario;
}

function addOwnFaults(file: ScenarioFile, seed: number, baseline: Baseline = {}): ScenarioFile | undefined {
  const { services, swarm, faults } = file;
  if (swarm?.rounds !== undefined) return expandRounds(file, seed, baseline);
  if (services === undefined || swarm === undefined) return undefined;
  return { ...file, faults: [...faults, ...drawServiceFaults(file, swarm, new SwarmRandom(seed))] };
}

/** The first seed shows an application at its best. */
function getDefaultStalls(
  file: ScenarioFile,
  startup: Scenario['startup'],
  seed: number,
): boolean | undefined {
  if (file.services !== undefined && file.swarm !== undefined) return file.swarm.rounds === undefined;
  return startup && seed !== 1;
}
