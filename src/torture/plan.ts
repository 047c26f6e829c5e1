import type { HostPlan, Scenario, SettingsOverrides } from '../scenario/scenario.ts';
import type { WorkloadPlan } from '../scenario/workload.ts';
import { repeatActs } from './repeat-acts.ts';
import { TortureError } from './torture-error.ts';

interface TorturePlanOptions {
  /** Number of hosts; by default that of the scenario. */
  readonly nodes?: number | undefined;
  /** Duration of the fault injection. Unit: milliseconds. */
  readonly timeMs?: number | undefined;
}

/** Milliseconds of a real cluster for a tick of the profile `drill`. */
const MS_PER_DRILL_TICK = 20;
/**
 * Time from the end of all faults to the final check, if the scenario does not set it: all failures are
 * detected within 8 s, and replicas are compared once after that.
 */
const CONVERGE_MS = 15_000;
/** Shortest timeout of clients, longer than a real cluster needs for its five attempts of 200 ms. */
const MIN_TIMEOUT_MS = 2_000;
const MIN_THINK_MS = 5;
/**
 * Maximum number of operations, since longer histories take too long to check. Clients of long runs pause longer
 * between them.
 */
const MAX_OPERATIONS = 150_000;

/**
 * Converts a scenario for real processes, with one tick per millisecond and the settings of real clusters. Its
 * faults are repeated or stretched to fill the time. The simulator can run the result, too.
 * @throws TortureError
 */
export function planTorture(scenario: Scenario, { nodes, timeMs }: TorturePlanOptions): Scenario {
  if (scenario.profile === 'classic')
    throw new TortureError(
      'its profile is classic, a clock of ticks without disks; allowed: scenarios of the profiles lan and drill',
    );
  if (scenario.protocol !== undefined)
    throw new TortureError(
      `its nodes run ${scenario.protocol.file}, and real processes the store; the command run simulates it`,
    );
  const { remarks, settings } = adaptSettings(scenario);
  const faultTicks = scenario.heal?.at ?? scenario.endTick;
  const msPerTick = scenario.profile === 'drill' ? MS_PER_DRILL_TICK : 1;
  const faultMs = timeMs ?? faultTicks * msPerTick;
  const rounds = Math.max(1, Math.round(faultMs / (faultTicks * msPerTick)));
  const stretch = msPerTick === 1 && faultMs >= faultTicks ? 1 : faultMs / (rounds * faultTicks);
  const acts = repeatActs(scenario.acts, { rounds, period: faultTicks, stretch, end: faultMs });
  const convergeMs = msPerTick === 1 ? (scenario.heal?.convergeTicks ?? CONVERGE_MS) : CONVERGE_MS;
  const heal = {
    kind: 'heal',
    at: faultMs,
    number: acts.reduce((max, act) => Math.max(max, act.number), 0) + 1,
  } as const;
  return {
    ...scenario,
    profile: 'lan',
    settings,
    hosts: planHosts(scenario, nodes, stretch),
    workload: scenario.workload && adaptWorkload(scenario.workload, scenario, faultMs + convergeMs / 4),
    acts: [...acts, heal],
    heal: { at: faultMs, convergeTicks: convergeMs },
    endTick: faultMs + convergeMs,
    remarks: [
      ...scenario.remarks,
      `real processes: a tick is a millisecond; ${rounds} × the acts of the scenario in ${faultMs} ms, then ${convergeMs} ms to converge`,
      ...remarks,
    ],
  };
}

/**
 * Leaves out the intervals that a scenario of the profile `drill` sets, since they do not fit real clusters.
 */
function adaptSettings({ profile, settings }: Scenario): {
  readonly settings: SettingsOverrides;
  readonly remarks: readonly string[];
} {
  if (profile === 'lan') return { settings, remarks: [] };
  const omitted = Object.keys(settings).filter((name) => name.endsWith('Ticks'));
  const adapted = Object.fromEntries(Object.entries(settings).filter(([name]) => !omitted.includes(name)));
  const remark = `settings in the pace of a drill are left as real clusters have them: ${omitted.join(', ')}`;
  return { settings: adapted, remarks: omitted.length === 0 ? [] : [remark] };
}

function planHosts(
  { hosts, acts }: Scenario,
  nodes: number | undefined,
  stretch: number,
): readonly HostPlan[] {
  const count = nodes ?? hosts.length;
  const mentioned = acts.flatMap((act) => {
    if ('hosts' in act && act.hosts.kind === 'numbers') return act.hosts.numbers;
    return 'by' in act && act.by !== undefined ? [act.by] : [];
  });
  const minCount = Math.max(1, ...mentioned);
  if (count < minCount)
    throw new TortureError(
      `--nodes is ${count}, and the scenario speaks of n${minCount}; allowed: ${minCount} and more`,
    );
  if (hosts.some(({ cluster }) => cluster !== undefined))
    throw new TortureError('it has hosts of several clusters, and real nodes are started as one');
  if (hosts.some(({ zone, weight }) => zone !== undefined || weight !== undefined))
    throw new TortureError('it has hosts with zones or weights, which real nodes do not have yet');
  return Array.from({ length: count }, (_, index): HostPlan => {
    const number = index + 1;
    const plan = hosts[index];
    const startTick = plan?.joins === true ? Math.round(plan.startTick * stretch) : 0;
    const joins = plan?.joins === true ? ({ joins: true } as const) : {};
    return { number, startTick, introducer: number === 1, ...joins };
  });
}

function adaptWorkload(plan: WorkloadPlan, { settings }: Scenario, timeMs: number): WorkloadPlan {
  const { clients, loop, level = settings.level, lists: _, watch: __, ...rest } = plan;
  const minThinkMs = Math.max(MIN_THINK_MS, Math.ceil((clients * timeMs) / MAX_OPERATIONS));
  return {
    ...rest,
    clients,
    conditions: 'cas',
    startTick: Math.min(plan.startTick, 1_000),
    operations: MAX_OPERATIONS,
    timeoutTicks: Math.max(MIN_TIMEOUT_MS, plan.timeoutTicks),
    loop:
      loop.kind === 'closed'
        ? { kind: 'closed', thinkTicks: Math.max(minThinkMs, loop.thinkTicks) }
        : { kind: 'open', everyTicks: Math.max(minThinkMs, loop.everyTicks) },
    ...(level === undefined ? {} : { level }),
  };
}
