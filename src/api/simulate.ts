/** Implements the library's `simulate`: runs a test function against a simulated cluster, once per seed. */
import { badUsage } from '../cli/user-error.ts';
import { judge } from '../explore/judge.ts';
import { formatFields } from '../scenario/format/scenario.ts';
import type { Scenario as BuiltScenario } from '../scenario/scenario.ts';
import { SwarmRandom } from '../scenario/swarm/swarm-random.ts';
import { runInMacrotask } from '../sweep/run-in-macrotask.ts';
import { findTestGoals } from './assertions.ts';
import { openScenario } from './open.ts';
import { parseSeeds, rejectUnknownOptions, resolveFolder } from './options.ts';
import type { Scenario } from './scenario.ts';
import type { SimulatedWorld } from './simulated-world.ts';
import { runWithTest } from './simulated-world.ts';
import { createSimulationError } from './simulation-error.ts';
import { sweepScenario } from './sweep.ts';

/**
 * Describes the cluster and its faults. These are the fields of a scenario, minus those the test function
 * replaces.
 */
export interface SimulateOptions
  extends Omit<Partial<Scenario>, 'workload' | 'swarm' | 'seed' | 'faults' | 'grading' | 'maelstrom'> {
  /** Number of nodes. Default: 3. */
  readonly nodes?: number | undefined;
  /** A number of seeds starting at 1, or a `[first, last]` range. Default: 100. */
  readonly seeds?: number | readonly [first: number, last: number] | undefined;
  /**
   * Faults in addition to those the test injects. `swarm` draws random faults for each seed, up to tick 3000;
   * with even seeds, the test starts just before one of them.
   */
  readonly faults?: Scenario['faults'] | 'swarm';
  /** Base folder for relative paths, as in `run`. */
  readonly folder?: string | URL | undefined;
}

const OPTIONS: Readonly<Record<keyof SimulateOptions, true>> = {
  nodes: true,
  protocol: true,
  seeds: true,
  faults: true,
  folder: true,
  title: true,
  why: true,
  source: true,
  profile: true,
  settings: true,
  onError: true,
  cluster: true,
  services: true,
  clients: true,
  network: true,
  heal: true,
  converge: true,
  end: true,
  expect: true,
  remarks: true,
};
/** With swarm faults, the test starts at most this many ticks before a fault. */
const MAX_LEAD_TICKS = 5;
const DEFAULT_SEEDS = { from: 1, to: 100 };
/** The largest allowed `end`. In practice the run ends earlier, when the test function returns. */
const MAX_TICK = 100_000_000;

export async function simulateSeeds(
  options: SimulateOptions,
  testFunction: (world: SimulatedWorld) => unknown,
): Promise<{ readonly runs: number }> {
  requireArguments(options, testFunction);
  const folder = resolveFolder(options);
  const { from, to } = parseSeeds(options.seeds) ?? DEFAULT_SEEDS;
  const { testcase } = openScenario(createBaseScenario(options), folder);
  const { goals = [] } = testcase.build(from).protocol?.program ?? {};
  // Both sets shrink as runs proceed: `sometimes` goals that no run has reached, and expected checkers that
  // have had nothing to judge.
  const unreachedGoals = new Set([...goals, ...findTestGoals(testFunction)]);
  const vacuousCheckers = new Set(Object.keys(options.expect ?? {}));
  for (let seed = from; seed <= to; seed += 1) {
    const built = withoutStoreWorkload(testcase.build(seed));
    const startTick = options.faults === 'swarm' ? drawStartTick(built) : 0;
    const run = await runWithTest(built, testFunction, startTick, {
      recordGoal: (goal) => unreachedGoals.delete(goal),
      recordPassed: () => vacuousCheckers.delete('always'),
    });
    const { scenario } = run;
    const judged = scenario.expectations.length === 0 ? undefined : judge(scenario, run.events);
    for (const { checker, vacuous } of judged?.rows ?? [])
      if (vacuous !== true) vacuousCheckers.delete(checker);
    const failure =
      run.thrown ?? (judged?.met === 'no' ? await sweepFailingSeed(scenario, options, folder) : undefined);
    if (failure !== undefined)
      throw await runInMacrotask(() =>
        createSimulationError(scenario, toScenarioObject(scenario, options), failure.error),
      );
  }
  if (vacuousCheckers.size > 0)
    throw new Error(
      `nothing to judge in any run, though the test expects it: ${[...vacuousCheckers].join(', ')}`,
    );
  // A single seed is usually run to debug a failure, so it need not reach every goal.
  if (to > from && unreachedGoals.size > 0)
    throw new Error(`no run reached ${[...unreachedGoals].join(', ')}`);
  return { runs: to - from + 1 };
}

/** Converts the options to the scenario that every run starts from, before the test adds its own acts. */
function createBaseScenario(options: SimulateOptions): Scenario {
  // `seeds` and `folder` are not scenario fields.
  const { nodes = 3, faults, seeds: _seeds, folder: _folder, ...fields } = options;
  return {
    title: 'A simulated cluster',
    end: MAX_TICK,
    // Assertions made by services are always checked.
    expect: fields.services === undefined ? {} : { always: 'holds' },
    ...fields,
    ...(fields.services === undefined ? { cluster: { nodes, ...fields.cluster } } : {}),
    ...toFaultFields(faults),
  };
}

function toFaultFields(faults: SimulateOptions['faults']): Partial<Scenario> {
  if (faults === 'swarm') return { swarm: true };
  return faults === undefined ? {} : { faults };
}

/**
 * Validates the arguments, since JavaScript callers can pass anything.
 * @throws UserError
 */
function requireArguments(options: unknown, testFunction: unknown): void {
  if (typeof options !== 'object' || options === null)
    throw badUsage(
      `the options are ${typeof options}; allowed: an object, such as { nodes: 3, protocol: Replica }`,
    );
  rejectUnknownOptions(options, OPTIONS);
  const { faults } = options as { readonly faults?: unknown };
  if (typeof faults === 'string' && faults !== 'swarm')
    throw badUsage(
      `faults are ${JSON.stringify(faults)}; allowed: a list of faults, or "swarm", by which each seed draws its own`,
    );
  if (typeof testFunction !== 'function')
    throw badUsage(
      `the test function is ${typeof testFunction}; allowed: a function such as async ({ client }) => { … }`,
    );
}

/**
 * Picks the tick at which the test function starts. Swarm faults are far apart, and a short test would finish
 * before the first one, so with even seeds the test starts just before a fault begins or ends.
 */
function drawStartTick({ seed, acts, endTick }: BuiltScenario): number {
  // If the test sets `end`, leave it at least half of the run.
  const faultTicks = acts.map(({ at }) => at).filter((at) => at > MAX_LEAD_TICKS && at < endTick / 2);
  if (seed % 2 === 1 || faultTicks.length === 0) return 0;
  const random = new SwarmRandom(seed).forPart('test');
  return random.pick('fault', faultTicks) - random.integer('lead', { min: 0, max: MAX_LEAD_TICKS });
}

/**
 * Drops the generated workload, which the test function replaces, and the store settings if a custom protocol
 * runs.
 */
function withoutStoreWorkload(scenario: BuiltScenario): BuiltScenario {
  const settings = scenario.protocol === undefined ? scenario.settings : {};
  return { ...scenario, settings, workload: undefined };
}

/** Reruns a failed seed as a sweep, to get a `SweepError` with the failed checks and a shrunk scenario. */
async function sweepFailingSeed(
  scenario: BuiltScenario,
  options: SimulateOptions,
  folder: string,
): Promise<{ readonly error: unknown } | undefined> {
  const { seed } = scenario;
  return sweepScenario(toScenarioObject(scenario, options), { seeds: [seed, seed], folder }).then(
    () => undefined,
    (error: unknown) => ({ error }),
  );
}

/** Converts a recorded run to a scenario object that reproduces it without the test function. */
function toScenarioObject(built: BuiltScenario, { protocol }: SimulateOptions): Scenario {
  // The round trip through JSON drops the fields that are `undefined`.
  const fields = JSON.parse(JSON.stringify(formatFields(built, 'exact'))) as Scenario;
  return protocol === undefined ? fields : { ...fields, protocol };
}
