/** Implements the library's `simulate`: runs a test function against a simulated cluster, once per seed. */

import { must } from '../base/lib/assert.ts';
import { runInMacrotask } from '../base/os/run-in-macrotask.ts';
import { badUsage } from '../base/os/user-error.ts';
import type { Loader } from '../runner/open/load.ts';
import { toFileFields } from '../runner/open/parse/format-scenario.ts';
import { judge } from '../runner/run/judge.ts';
import { findCode } from '../runner/run/scenario-kind.ts';
import { listSkippedSetUps } from '../runner/run/skipped-set-ups.ts';
import { dropSnapshots } from '../runner/run/snapshots.ts';
import { SwarmRandom } from '../scenario/faults/draw/swarm-random.ts';
import type { Scenario as InternalScenario } from '../scenario/scenario.ts';
import type { SimulationOptions } from '../sim/world/simulation-options.ts';
import { findTestGoals } from './assertions.ts';
import { openScenario } from './open.ts';
import { parseSeeds, rejectUnknownOptions, resolveFolder } from './options.ts';
import type { Scenario } from './scenario.ts';
import { isJudged, runWithTest, type SimulatedWorld } from './simulated-world.ts';
import { createSimulationError } from './simulation-error.ts';
import { sweepScenario } from './sweep.ts';
import type { TestParts, TestRun } from './test-parts.ts';

/** Describes the cluster and its faults: the fields of a scenario, minus those that the test replaces. */
export interface SimulateOptions
  extends Omit<
    Partial<Scenario>,
    | 'workload'
    | 'swarm'
    | 'seed'
    | 'faults'
    | 'grading'
    | 'checkState'
    | 'maelstrom'
    | 'race'
    | 'recovery'
    | 'baseline'
    | 'responses'
    | 'finding'
    | 'savedBy'
    | 'ownNode'
  > {
  /** Number of nodes. Default: 3. */
  readonly nodes?: number | undefined;
  /** A number of seeds starting at 1, or a `[first, last]` range. Default: 100. */
  readonly seeds?: number | readonly [first: number, last: number] | undefined;
  /**
   * Faults in addition to those the test injects. `swarm` draws random faults for each seed, up to tick 3000;
   * with even-numbered seeds, the test starts just before one of them. `explore` repeats the test of services with a
   * fault at each point, as `orrery explore` does, until as many random runs as `seeds` have shown nothing new.
   */
  readonly faults?: Scenario['faults'] | 'swarm' | 'explore';
  /** Base folder for relative paths, as in `run`. */
  readonly folder?: string | URL | undefined;
}

const KNOWN_OPTIONS: Readonly<Record<keyof SimulateOptions, true> & Record<string, true>> = {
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
  timeFrom: true,
  date: true,
  blocking: true,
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

/**
 * @throws SimulationError at the first seed that fails
 * @throws Error if all runs pass, but tested less than the test asks for
 */
export async function simulateSeeds(
  options: SimulateOptions,
  testFunction: (world: SimulatedWorld) => unknown,
  loader: Loader,
  parts: TestParts | undefined,
): Promise<{ readonly runs: number }> {
  requireArguments(options, testFunction);
  const { from, to } = parseSeeds(options.seeds) ?? DEFAULT_SEEDS;
  const { testcase } = openScenario(createBaseScenario(options), resolveFolder(options), loader);
  const firstScenario = testcase.build(from);
  const goals = new Set([...(findCode(firstScenario)?.goals ?? []), ...findTestGoals(testFunction)]);
  const reachedGoals = new Set<string>();
  // The expected checkers that have had nothing to check so far.
  const idleCheckers = new Set(Object.keys(options.expect ?? {}));
  let runs = 0;
  // The test function replaces the workload.
  const build = (seed: number): InternalScenario => ({ ...testcase.build(seed), workload: undefined });
  const runAndCheck = async (
    scenario: InternalScenario,
    reproduce: string,
    simulationOptions: SimulationOptions = {},
  ): Promise<TestRun> => {
    const startTick = options.faults === 'swarm' ? drawStartTick(scenario) : 0;
    const run = await runWithTest(
      scenario,
      testFunction,
      startTick,
      {
        recordGoal: (goal) => void reachedGoals.add(goal),
        recordAlwaysPassed: () => idleCheckers.delete('always'),
      },
      simulationOptions,
      parts,
    );
    runs += 1;
    for (const event of run.events)
      if (event.kind === 'noted' && event.note.kind === 'goal-declared') goals.add(event.note.goal);
    for (const checker of await checkRun(run, options, reproduce, loader)) idleCheckers.delete(checker);
    return run;
  };
  try {
    if (options.faults === 'explore')
      await must(parts, 'services').explore(build, { seed: from, patience: to - from + 1 }, runAndCheck);
    else
      for (let seed = from; seed <= to; seed += 1)
        await runAndCheck(build(seed), `the option seeds: [${seed}, ${seed}]`);
  } finally {
    dropSnapshots(firstScenario);
  }
  if (idleCheckers.size > 0)
    throw new Error(
      `the test expects checks that had nothing to check in any run: ${[...idleCheckers].join(', ')}`,
    );
  // A single seed is usually run to debug a failure, so it need not reach every goal.
  const unreachedGoals = [...goals].filter((goal) => !reachedGoals.has(goal));
  if (runs > 1 && unreachedGoals.length > 0) throw new Error(`no run reached ${unreachedGoals.join(', ')}`);
  return { runs };
}

/**
 * Checks a run against its expectations, and returns the names of the checkers that had something to check.
 * @throws SimulationError if one is not met, or if the test function or the protocol threw
 */
async function checkRun(
  { scenario, events, thrown }: TestRun,
  options: SimulateOptions,
  reproduce: string,
  loader: Loader,
): Promise<string[]> {
  const fail = async (cause: unknown): Promise<never> => {
    // Creating the error replays the run, which for services is impossible inside a promise callback.
    throw await runInMacrotask(() =>
      createSimulationError(scenario, toScenarioObject(scenario, options), cause, {
        folder: resolveFolder(options),
        reproduce,
        extension: loader.extension,
        notes: listSkippedSetUps(scenario, events).map(({ example }) => example),
      }),
    );
  };
  const judged = isJudged(scenario) ? judge(scenario, events) : undefined;
  if (thrown !== undefined) return fail(thrown.error);
  if (judged?.met === 'no') {
    // A sweep of this one seed rejects with the failed checks and a shrunk scenario.
    const seeds = [scenario.seed, scenario.seed] as const;
    await sweepScenario(toScenarioObject(scenario, options), { seeds, folder: options.folder }, loader).catch(
      fail,
    );
  }
  // A run in which a client never ended, or a call was not simulated, has not tested what it was meant to.
  const open = judged?.rows.find(({ met, vacuous }) => !met && !vacuous);
  if (open !== undefined) return fail(new Error(`${open.checker} is ${open.verdict}: ${open.seen}`));
  return judged?.rows.flatMap(({ checker, vacuous }) => (vacuous === true ? [] : [checker])) ?? [];
}

/** Converts the options to the scenario that every run starts from, before the test adds its own acts. */
function createBaseScenario(options: SimulateOptions): Scenario {
  // `seeds` and `folder` are not scenario fields.
  const { nodes = 3, faults, seeds: _seeds, folder: _folder, ...fields } = options;
  const hasServices = 'services' in fields && fields.services !== undefined;
  return {
    title: hasServices ? 'A test of services' : 'A simulated cluster',
    end: MAX_TICK,
    // Assertions made by services are always checked.
    expect: hasServices ? { always: 'holds' } : {},
    ...fields,
    ...(hasServices ? {} : { cluster: { nodes, ...fields.cluster } }),
    ...toFaultFields(faults),
  };
}

function toFaultFields(faults: SimulateOptions['faults']): Partial<Scenario> {
  if (faults === 'swarm') return { swarm: true };
  return faults === undefined || faults === 'explore' ? {} : { faults };
}

/** Validates the arguments, since JavaScript callers can pass anything. */
function requireArguments(options: unknown, testFunction: unknown): void {
  if (typeof options !== 'object' || options === null)
    throw badUsage(
      `the options must be an object, such as { nodes: 3, protocol: Replica }, but are of type ${typeof options}`,
    );
  rejectUnknownOptions(options, KNOWN_OPTIONS);
  const { faults } = options as { readonly faults?: unknown };
  if (typeof faults === 'string' && faults !== 'swarm' && faults !== 'explore')
    throw badUsage(
      `faults are ${JSON.stringify(faults)}; allowed: a list of faults, "swarm" for random faults, or "explore"`,
    );
  if (faults === 'explore' && !('services' in options))
    throw badUsage(
      'faults: "explore" aims at the messages of services; allowed: "swarm", or the option services',
    );
  if (typeof testFunction !== 'function')
    throw badUsage(
      `the test function is ${typeof testFunction}; allowed: a function such as async ({ client }) => { … }`,
    );
}

/**
 * Picks the tick at which the test function starts. Swarm faults are far apart, and a short test would finish
 * before the first one, so with even-numbered seeds it starts just before a fault begins or ends.
 */
function drawStartTick({ seed, acts, endTick }: InternalScenario): number {
  // If the test sets `end`, leave it at least half of the run.
  const faultTicks = acts.map(({ at }) => at).filter((at) => at > MAX_LEAD_TICKS && at < endTick / 2);
  if (seed % 2 === 1 || faultTicks.length === 0) return 0;
  const random = new SwarmRandom(seed).forPart('test');
  return random.pick('fault', faultTicks) - random.integer('lead', { min: 0, max: MAX_LEAD_TICKS });
}

/** Converts a recorded run to a scenario object that reproduces it without the test function. */
function toScenarioObject(scenario: InternalScenario, { protocol }: SimulateOptions): Scenario {
  // The round trip through JSON drops the fields that are `undefined`.
  const fields = JSON.parse(JSON.stringify(toFileFields(scenario, 'exact'))) as Scenario;
  return protocol === undefined ? fields : { ...fields, protocol };
}
