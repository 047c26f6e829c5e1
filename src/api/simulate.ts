/** The function `simulate` of the library: a test function that drives a simulated cluster, under many seeds. */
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

/** A cluster and its faults: the fields of a scenario, without those that the test function replaces. */
export interface SimulateOptions
  extends Omit<Partial<Scenario>, 'workload' | 'swarm' | 'seed' | 'faults' | 'grading' | 'maelstrom'> {
  /** Number of nodes. Default: 3. */
  readonly nodes?: number | undefined;
  /** Number of seeds from 1 on, or the first and the last seed. Default: 100. */
  readonly seeds?: number | readonly [first: number, last: number] | undefined;
  /**
   * Faults in addition to those of the test. `swarm`: random faults for each seed, until tick 3000; with even seeds the test
   * begins just before one of them.
   */
  readonly faults?: Scenario['faults'] | 'swarm';
  /** The folder to which paths are relative, as for `run`. */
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
/** How long before a fault a test may begin. */
const MAX_LEAD_TICKS = 5;
const DEFAULT_SEEDS = { from: 1, to: 100 };
/** The last tick that a scenario can have. The run ends earlier, when the test function returns. */
const MAX_TICK = 100_000_000;

export async function simulateSeeds(
  options: SimulateOptions,
  testFunction: (world: SimulatedWorld) => unknown,
): Promise<{ readonly runs: number }> {
  requireArguments(options, testFunction);
  const { nodes = 3, seeds, faults, folder: _, ...fields } = options;
  const { from, to } = parseSeeds(seeds) ?? DEFAULT_SEEDS;
  const folder = resolveFolder(options);
  const { testcase } = openScenario(
    {
      title: 'A simulated cluster',
      end: MAX_TICK,
      // The conditions that services assert are always checked.
      expect: fields.services === undefined ? {} : { always: 'holds' },
      ...fields,
      ...(fields.services === undefined ? { cluster: { nodes, ...fields.cluster } } : {}),
      ...(faults === 'swarm' ? { swarm: true } : faults === undefined ? {} : { faults }),
    },
    folder,
  );
  const { goals = [] } = testcase.build(from).protocol?.program ?? {};
  const unreachedGoals = new Set([...goals, ...findTestGoals(testFunction)]);
  const vacuousCheckers = new Set(Object.keys(fields.expect ?? {}));
  for (let seed = from; seed <= to; seed += 1) {
    const built = withoutStore(testcase.build(seed));
    const run = await runWithTest(built, testFunction, faults === 'swarm' ? drawStartTick(built) : 0, {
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
  // A single seed is usually run to examine a failure, and need not reach all places.
  if (to > from && unreachedGoals.size > 0)
    throw new Error(`no run reached ${[...unreachedGoals].join(', ')}`);
  return { runs: to - from + 1 };
}

/** JavaScript code can pass anything. @throws UserError */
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
 * The faults of a swarm lie far apart, and a short test would end before the first. So with every second seed the test begins
 * just before one of them begins or ends.
 */
function drawStartTick({ seed, acts, endTick }: BuiltScenario): number {
  // The test needs time of its own if it has set an end.
  const moments = acts.map(({ at }) => at).filter((at) => at > MAX_LEAD_TICKS && at < endTick / 2);
  if (seed % 2 === 1 || moments.length === 0) return 0;
  const draws = new SwarmRandom(seed).forPart('test');
  return draws.pick('fault', moments) - draws.integer('lead', { min: 0, max: MAX_LEAD_TICKS });
}

/** Removes clients and settings of the store from a random scenario. */
function withoutStore(scenario: BuiltScenario): BuiltScenario {
  const settings = scenario.protocol === undefined ? scenario.settings : {};
  return { ...scenario, settings, workload: undefined };
}

/** Sweeps the one seed that failed, whose error has the failed checks and the smallest scenario that fails in the same way. */
async function sweepFailingSeed(
  built: BuiltScenario,
  options: SimulateOptions,
  folder: string,
): Promise<{ readonly error: unknown } | undefined> {
  const { seed } = built;
  return sweepScenario(toScenarioObject(built, options), { seeds: [seed, seed], folder }).then(
    () => undefined,
    (error: unknown) => ({ error }),
  );
}

/** The run without the test function, as an object with the fields of a scenario file. */
function toScenarioObject(built: BuiltScenario, { protocol }: SimulateOptions): Scenario {
  const fields = JSON.parse(JSON.stringify(formatFields(built, false))) as Scenario;
  return protocol === undefined ? fields : { ...fields, protocol };
}
