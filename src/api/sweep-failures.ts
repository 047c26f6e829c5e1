import { join } from 'node:path';
import { catchError } from '../base/lib/attempt.ts';
import { runInMacrotask } from '../base/os/run-in-macrotask.ts';
import { recordRun } from '../runner/explain/recording.ts';
import { formatLeadUp } from '../runner/report/terminal/lead-up.ts';
import { PLAIN } from '../runner/report/terminal/paint.ts';
import { parseFingerprint } from '../runner/run/failure-identity.ts';
import { simulate } from '../runner/run/simulate.ts';
import { STUCK_WORKER } from '../runner/search/pool/worker-pool.ts';
import type { ShrinkPolicy, ShrunkFailure } from '../runner/search/sweep/shrink-failures.ts';
import type { FailureGroup, TestcaseSummary } from '../runner/search/sweep/summary.ts';
import { isGoal } from '../scenario/goal.ts';
import { readYaml } from '../scenario/yaml/yaml-text.ts';
import { CustomProtocolError } from '../systems/sandbox/custom-protocol-error.ts';
import { formatFailureEvents } from './explain.ts';
import { DEFAULT_FILE_NAME, type OpenedScenario, openScenario } from './open.ts';
import type { Scenario } from './scenario.ts';
import { MAX_FAILURES_SHOWN, type SweepFailure } from './sweep-error.ts';

/** Target length of each failure's event list. Short, because one message shows several failures. */
const MAX_STORY_LINES = 12;
/** Time limit for shrinking in a worker process. */
const SHRINK_TIMEOUT_MS = 10_000;
/** Time limit for shrinking in the test's own process. Shorter, because it blocks the event loop. */
const IN_PROCESS_SHRINK_TIMEOUT_MS = 2_000;

/** Shrinks the failures that a `SweepError` shows, all at once, and writes no file. */
export function createShrinkPolicy(
  { folder, inProcessProtocol }: OpenedScenario,
  signal: AbortSignal | undefined,
): ShrinkPolicy {
  const isInProcess = inProcessProtocol !== undefined;
  return {
    select: (failures) => failures.filter(({ groupIndex }) => groupIndex < MAX_FAILURES_SHOWN),
    pathFor: () => join(folder, DEFAULT_FILE_NAME),
    writesFiles: false,
    timeBudgetMs: isInProcess ? IN_PROCESS_SHRINK_TIMEOUT_MS : SHRINK_TIMEOUT_MS,
    workers: isInProcess ? undefined : { size: MAX_FAILURES_SHOWN, stderr: 'ignore', signal },
  };
}

/**
 * Converts the summary of a sweep to the public `SweepFailure` list: one entry per failure group, the first
 * few with a shrunk scenario, followed by one per check that had nothing to judge in any run.
 */
export function describeFailures(
  opened: OpenedScenario,
  { groups, unjudged: idleChecks, runs: runCount }: TestcaseSummary,
  shrunk: readonly ShrunkFailure[],
): Promise<readonly SweepFailure[]> {
  const shrunkTexts = new Map(shrunk.map(({ groupIndex, text }) => [groupIndex, text]));
  // Describing a failure reruns it, which for services is impossible inside a promise callback.
  return runInMacrotask(() => [
    ...groups.map((group, index) => describeGroup(opened, group, shrunkTexts.get(index))),
    ...idleChecks.map((name) => describeIdleCheck(opened, name, runCount)),
  ]);
}

function describeGroup(
  opened: OpenedScenario,
  group: FailureGroup,
  shrunkYaml: string | undefined,
): SweepFailure {
  const { seeds, count, failure: fingerprint } = group;
  const [seed = 0] = seeds;
  const shrunk = shrunkYaml === undefined ? undefined : parseScenarioText(shrunkYaml, opened);
  const why = describeReason(opened, seed, fingerprint);
  const story = shrunk && describeEvents(shrunk, opened, parseFingerprint(fingerprint).checker);
  return { why, seeds, count, command: opened.commandFor(seed), shrunk, text: shrunkYaml, story };
}

function describeIdleCheck(
  { testcase, commandFor }: OpenedScenario,
  name: string,
  count: number,
): SweepFailure {
  const why = isGoal(name)
    ? `${name}: no run reached it`
    : `${name} is undecided: there was nothing to check under any seed`;
  const command = commandFor(testcase.seed);
  return { why, seeds: [], count, command, shrunk: undefined, text: undefined, story: undefined };
}

/** Runs a shrunk scenario, and formats the events that lead to its failure or to its protocol's error. */
function describeEvents(
  shrunkScenario: Scenario,
  { folder, loader }: OpenedScenario,
  checker: string,
): string | undefined {
  const { testcase } = openScenario(shrunkScenario, folder, loader);
  const scenario = testcase.build(testcase.seed);
  try {
    const recording = recordRun(scenario);
    const row = recording.judged.rows.find((judgedRow) => judgedRow.checker === checker);
    return row === undefined ? undefined : formatFailureEvents(recording, row, MAX_STORY_LINES).join('\n');
  } catch (error) {
    if (!(error instanceof CustomProtocolError)) throw error;
    return formatLeadUp(scenario, MAX_STORY_LINES, PLAIN).join('\n');
  }
}

/**
 * Returns a readable reason for a failure fingerprint. Fingerprints omit numbers so that similar failures
 * group together, so for a protocol error this reruns the seed to get the original message.
 */
function describeReason({ testcase }: OpenedScenario, seed: number, fingerprint: string): string {
  const { checker, reason } = parseFingerprint(fingerprint);
  if (checker === 'crash' && reason === STUCK_WORKER) return 'a run did not end within the timeout';
  if (checker !== 'protocol') return fingerprint;
  const outcome = catchError(CustomProtocolError, () => simulate(testcase.build(seed)));
  return outcome instanceof CustomProtocolError ? `protocol: ${outcome.message}` : fingerprint;
}

/** Converts the text of a scenario file to an object for `run`. */
function parseScenarioText(text: string, { inProcessProtocol }: OpenedScenario): Scenario {
  // The round trip through JSON leaves only plain objects and arrays.
  const fields = JSON.parse(JSON.stringify(readYaml(text, DEFAULT_FILE_NAME).value)) as Scenario;
  return inProcessProtocol === undefined ? fields : { ...fields, protocol: inProcessProtocol };
}
