import type { HostPlan, Scenario, SettingsOverrides } from '../../scenario/scenario.ts';
import { runsBuiltInStore } from '../../scenario/scenario.ts';
import { isAtomicKind, type WorkloadPlan } from '../../sim/workloads/workload-plan.ts';
import { LAN } from '../../store/node/profiles.ts';
import { getCycleTicks } from '../../store/node/repair/comparison-cycle.ts';
import { getLastActNumber, repeatActs } from './repeat-acts.ts';
import { TortureError } from './torture-error.ts';

interface TorturePlanOptions {
  /** The number of hosts. Defaults to the scenario's. */
  readonly nodeCount?: number | undefined;
  /** How long faults are injected. Defaults to one pass through the scenario. */
  readonly timeMs?: number | undefined;
}

/** Scenarios with the `drill` profile use coarse ticks, each worth this many real milliseconds. */
const MS_PER_DRILL_TICK = 20;
/** The default time between the end of the faults and the final check covers failure detection, and a cycle of anti-entropy. */
const DETECTION_MS = 9_000;
/** The minimum client timeout. It exceeds the five attempts of 200 ms that a real cluster makes. */
const MIN_TIMEOUT_MS = 2_000;
/** The minimum pause between two operations of a client. */
const MIN_THINK_MS = 5;
/** Longer histories take too long to check. In a long run, clients slow down to stay within this limit. */
const MAX_OPERATIONS = 150_000;
/** Clients start no later than this. */
const MAX_WORKLOAD_START_MS = 1_000;

/**
 * Adapts a simulator scenario for a torture run, which plays its workload and faults against real node
 * processes: one tick becomes one millisecond, timing settings revert to real-world defaults, and the acts
 * (scripted faults) are repeated or stretched to fill `timeMs`. The result is still a valid scenario for the
 * simulator.
 * @throws TortureError if the scenario cannot run on real processes
 */
export function planTorture(scenario: Scenario, options: TorturePlanOptions): Scenario {
  if (scenario.profile === 'classic')
    throw new TortureError(
      'its profile is classic, which models neither real time nor disks; allowed: scenarios of the profiles lan and drill',
    );
  if (!runsBuiltInStore(scenario))
    throw new TortureError(
      `torture supports only the built-in store; use the command run to simulate ${scenario.protocol?.file ?? scenario.system?.name}`,
    );
  if (scenario.workload?.finalReads)
    throw new TortureError('torture has no rounds or final reads; use swarm: true, or the command sweep');
  const { remarks, settings } = adaptSettings(scenario);
  const { faultMs, convergeMs, repetition } = planTiming(scenario, options);
  const acts = repeatActs(scenario.acts, repetition);
  const healAct = { kind: 'heal', at: faultMs, number: getLastActNumber(acts) + 1 } as const;
  // Clients keep running for the first quarter of the time to converge.
  const workloadMs = faultMs + convergeMs / 4;
  // In the result, one tick is one millisecond, so times in milliseconds go into tick fields unconverted.
  return {
    ...scenario,
    profile: 'lan',
    settings,
    hosts: planHosts(scenario, options.nodeCount, repetition.msPerTick),
    workload: scenario.workload && adaptWorkload(scenario.workload, scenario, workloadMs),
    acts: [...acts, healAct],
    heal: { at: faultMs, convergeTicks: convergeMs },
    endTick: faultMs + convergeMs,
    remarks: [
      ...scenario.remarks,
      `real processes: a tick is a millisecond; ${repetition.roundCount} × the acts of the scenario in ${faultMs} ms, then ${convergeMs} ms to converge`,
      ...remarks,
    ],
  };
}

/** Decides how long the faults and the convergence after them last, and how the acts fill that time. */
function planTiming({ profile, heal, endTick, hosts }: Scenario, { timeMs, nodeCount }: TorturePlanOptions) {
  // In a real-time scenario, one tick is already one millisecond.
  const isRealTime = profile !== 'drill';
  const roundTicks = heal?.at ?? endTick;
  const naturalRoundMs = isRealTime ? roundTicks : roundTicks * MS_PER_DRILL_TICK;
  const faultMs = timeMs ?? naturalRoundMs;
  const roundCount = Math.max(1, Math.round(faultMs / naturalRoundMs));
  const fittedMsPerTick = faultMs / (roundCount * roundTicks);
  // A scenario that is already in real time is only compressed, never stretched.
  const msPerTick = isRealTime && faultMs >= roundTicks ? 1 : fittedMsPerTick;
  const defaultMs = DETECTION_MS + getCycleTicks(LAN, (nodeCount ?? hosts.length) - 1);
  const convergeMs = isRealTime ? (heal?.convergeTicks ?? defaultMs) : defaultMs;
  return { faultMs, convergeMs, repetition: { roundCount, roundTicks, msPerTick, endMs: faultMs } };
}

/** Drops the timing overrides (`...Ticks`) of a `drill` scenario, whose scale does not fit a real cluster. */
function adaptSettings({ profile, settings }: Scenario): {
  readonly settings: SettingsOverrides;
  readonly remarks: readonly string[];
} {
  if (profile === 'lan') return { settings, remarks: [] };
  const omittedNames = Object.keys(settings).filter((name) => name.endsWith('Ticks'));
  const adaptedSettings = Object.fromEntries(
    Object.entries(settings).filter(([name]) => !omittedNames.includes(name)),
  );
  const remark = `these settings are timed for a drill, so the defaults of real clusters apply instead: ${omittedNames.join(', ')}`;
  return { settings: adaptedSettings, remarks: omittedNames.length === 0 ? [] : [remark] };
}

/** Returns the hosts of the run. Throws `TortureError` if they are too few, or of an unsupported kind. */
function planHosts(
  { hosts, acts }: Scenario,
  requestedHostCount: number | undefined,
  msPerTick: number,
): readonly HostPlan[] {
  const hostCount = requestedHostCount ?? hosts.length;
  const mentionedHosts = acts.flatMap((act) => {
    if ('hosts' in act && act.hosts.kind === 'numbers') return act.hosts.numbers;
    return 'by' in act && act.by !== undefined ? [act.by] : [];
  });
  const minCount = Math.max(1, ...mentionedHosts);
  if (hostCount < minCount)
    throw new TortureError(
      `--nodes is ${hostCount}, but the scenario refers to n${minCount}; allowed: ${minCount} or more`,
    );
  if (hosts.some(({ cluster }) => cluster !== undefined))
    throw new TortureError('the scenario has several clusters, but torture can start only one');
  if (hosts.some(({ zone, weight }) => zone !== undefined || weight !== undefined))
    throw new TortureError('the scenario gives hosts zones or weights, which real nodes do not support');
  return Array.from({ length: hostCount }, (_, index): HostPlan => {
    const number = index + 1;
    const plan = hosts[index];
    const startTick = plan?.joins === true ? Math.round(plan.startTick * msPerTick) : 0;
    const joins = plan?.joins === true ? ({ joins: true } as const) : {};
    return { number, startTick, introducer: number === 1, ...joins };
  });
}

/** Adapts the workload to real clients. One tick is one millisecond, so the two compare directly. */
function adaptWorkload(plan: WorkloadPlan, { settings }: Scenario, workloadMs: number): WorkloadPlan {
  // Torture runs support no listings, watches or overtaken attempts.
  const {
    clients,
    loop,
    level = settings.level,
    lists: _lists,
    watch: _watch,
    overtaken: _overtaken,
    ...rest
  } = plan;
  const isAtomic = isAtomicKind(plan.kind);
  const minThinkMs = Math.max(MIN_THINK_MS, Math.ceil((clients * workloadMs) / MAX_OPERATIONS));
  return {
    ...rest,
    clients,
    // Over HTTP, conditional writes always run at level `cas`. Transactions and locks have no levels.
    ...(isAtomic ? {} : { conditions: 'cas' }),
    startTick: Math.min(plan.startTick, MAX_WORKLOAD_START_MS),
    operations: MAX_OPERATIONS,
    timeoutTicks: Math.max(MIN_TIMEOUT_MS, plan.timeoutTicks),
    loop:
      loop.kind === 'closed'
        ? { kind: 'closed', thinkTicks: Math.max(minThinkMs, loop.thinkTicks) }
        : { kind: 'open', everyTicks: Math.max(minThinkMs, loop.everyTicks) },
    ...(level === undefined || isAtomic ? {} : { level }),
  };
}
