import { join } from 'node:path';
import { formatLeadUp } from '../cli/explain/lead-up.ts';
import { computeDigest } from '../cli/run/simulate-run.ts';
import { canShrink } from '../cli/sweep/shrink-failures.ts';
import type { ShrinkResult } from '../cli/sweep/shrink-in-worker.ts';
import { shrinkInWorker, shrinkSeed } from '../cli/sweep/shrink-in-worker.ts';
import { recordRun } from '../explore/explain/recording.ts';
import { parseFingerprint } from '../explore/fingerprint.ts';
import { SOMETIMES_PREFIX } from '../hosted/globals/define-assertions.ts';
import { CustomProtocolError } from '../hosted/protocol/custom-protocol-error.ts';
import { PLAIN } from '../report/terminal/paint.ts';
import { readYaml } from '../scenario/file/yaml-text.ts';
import { runInMacrotask } from '../sweep/run-in-macrotask.ts';
import type { FailureGroup, TestcaseSummary } from '../sweep/summary.ts';
import { STUCK_WORKER } from '../sweep/worker-pool.ts';
import { formatEvents } from './explain.ts';
import type { OpenedScenario } from './open.ts';
import { DEFAULT_FILE_NAME, openScenario } from './open.ts';
import type { Scenario } from './scenario.ts';
import type { SweepFailure } from './sweep-error.ts';
import { MAX_FAILURES_SHOWN } from './sweep-error.ts';

const MAX_SHRINK_RUNS = 1_000;
/** Target length of each failure's event list. Short, because one message shows several failures. */
const MAX_STORY_LINES = 12;
/** Time limit for shrinking in a worker process. */
const SHRINK_TIMEOUT_MS = 10_000;
/** Time limit for shrinking in the test's own process. Shorter, because it blocks the event loop. */
const IN_PROCESS_SHRINK_TIMEOUT_MS = 2_000;

/**
 * Converts the summary of a sweep to the public `SweepFailure` list: one entry per failure group, the first
 * few with a shrunk scenario, followed by one per check that had nothing to judge in any run.
 */
export async function describeFailures(
  opened: OpenedScenario,
  { groups, unjudged: vacuousClaims, runs }: TestcaseSummary,
  signal: AbortSignal | undefined,
): Promise<readonly SweepFailure[]> {
  const shrinkResults = await Promise.all(
    groups.map((group, index) =>
      index < MAX_FAILURES_SHOWN && canShrink(group) && opened.testcase.kind === 'scenario'
        ? shrinkGroup(opened, group, signal)
        : undefined,
    ),
  );
  return runInMacrotask(() => [
    ...groups.map((group, index): SweepFailure => {
      const { seeds, count, failure } = group;
      const [seed = 0] = seeds;
      const text = shrinkResults[index]?.text;
      const shrunkScenario = text === undefined ? undefined : parseScenarioText(text, opened);
      return {
        why: describeReason(opened, seed, failure),
        seeds,
        count,
        command: opened.commandFor(seed),
        shrunk: shrunkScenario,
        text,
        story:
          shrunkScenario === undefined
            ? undefined
            : describeEvents(shrunkScenario, opened.folder, parseFingerprint(failure).checker),
      };
    }),
    ...vacuousClaims.map((claim) => ({
      why: claim.startsWith(SOMETIMES_PREFIX)
        ? `${claim}: no run reached it`
        : `${claim} is undecided: there was nothing to judge under any seed`,
      seeds: [],
      count: runs,
      command: opened.commandFor(opened.testcase.seed),
      shrunk: undefined,
      text: undefined,
      story: undefined,
    })),
  ]);
}

/** Shrinks the first seed of a failure group. Returns `undefined` if nothing smaller was found in time. */
async function shrinkGroup(
  { testcase, folder, inProcessProtocol }: OpenedScenario,
  { failure, seeds: [seed = 0] }: FailureGroup,
  signal: AbortSignal | undefined,
): Promise<ShrinkResult | undefined> {
  const { checker } = parseFingerprint(failure);
  const plan = { seed, checker, path: join(folder, DEFAULT_FILE_NAME), runs: MAX_SHRINK_RUNS };
  if (inProcessProtocol !== undefined)
    return shrinkSeed(testcase, { ...plan, timeMs: IN_PROCESS_SHRINK_TIMEOUT_MS });
  const { source, name } = testcase;
  return shrinkInWorker(
    { ...plan, kind: 'shrink', testcase: source, name, timeMs: SHRINK_TIMEOUT_MS },
    // Hard limit, for a worker that overruns its own time limit.
    2 * SHRINK_TIMEOUT_MS,
    { stderr: 'ignore', signal },
  );
}

/**
 * Runs a shrunk scenario and formats the events that lead to its failure or, if the protocol throws, the last
 * events before the error.
 */
function describeEvents(shrunkScenario: Scenario, folder: string, checker: string): string | undefined {
  const { testcase } = openScenario(shrunkScenario, folder);
  const scenario = testcase.build(testcase.seed);
  try {
    const recording = recordRun(scenario);
    const row = recording.judged.rows.find((judgedRow) => judgedRow.checker === checker);
    return row === undefined ? undefined : formatEvents(recording, row, MAX_STORY_LINES).join('\n');
  } catch (error) {
    if (!(error instanceof CustomProtocolError)) throw error;
    return formatLeadUp(scenario, MAX_STORY_LINES, PLAIN).join('\n');
  }
}

/**
 * Returns a readable reason for a failure fingerprint. Fingerprints omit numbers so that similar failures
 * group together, so for a protocol error this reruns the seed to get the original message.
 */
function describeReason({ testcase }: OpenedScenario, seed: number, failure: string): string {
  const { checker, reason } = parseFingerprint(failure);
  if (checker === 'crash' && reason === STUCK_WORKER) return 'a run did not end within the timeout';
  if (checker !== 'protocol') return failure;
  try {
    computeDigest(testcase.build(seed));
    return failure;
  } catch (error) {
    if (!(error instanceof CustomProtocolError)) throw error;
    return `protocol: ${error.message}`;
  }
}

/** Converts the text of a scenario file to an object for `run`. */
function parseScenarioText(text: string, { inProcessProtocol }: OpenedScenario): Scenario {
  // The round trip through JSON leaves only plain objects and arrays.
  const fields = JSON.parse(JSON.stringify(readYaml(text, DEFAULT_FILE_NAME).value)) as Scenario;
  return inProcessProtocol === undefined ? fields : { ...fields, protocol: inProcessProtocol };
}
