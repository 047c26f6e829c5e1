import { join } from 'node:path';
import type { TraceWitness } from '../../check/trace/witness.ts';
import type { FailureOdds, FuturesPlan } from '../../explore/explain/futures.ts';
import { findOdds, findSteepestRise, MAX_SAMPLED_TICKS } from '../../explore/explain/futures.ts';
import type { Recording } from '../../explore/explain/recording.ts';
import { chooseRowToExplain, recordRun } from '../../explore/explain/recording.ts';
import type { Story } from '../../explore/explain/story.ts';
import { explainFailure } from '../../explore/explain/story.ts';
import type { JudgedRow } from '../../explore/judge.ts';
import { createRenamer } from '../../explore/program-names.ts';
import { getScenarioVerdict } from '../../explore/verdict.ts';
import { CustomProtocolError } from '../../hosted/protocol/custom-protocol-error.ts';
import { formatOdds } from '../../report/terminal/odds.ts';
import type { Paint } from '../../report/terminal/paint.ts';
import { formatMissedPoints } from '../../report/terminal/points.ts';
import { formatHeadline } from '../../report/terminal/run.ts';
import { formatStory } from '../../report/terminal/story.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { runInMacrotask } from '../../sweep/run-in-macrotask.ts';
import { DEFAULT_OUT } from '../commands/flags.ts';
import type { ExitStatus } from '../exit-status.ts';
import { EXIT } from '../exit-status.ts';
import { InternalError } from '../internal-error.ts';
import { ERASE_LINE, err, out } from '../output.ts';
import { choosePaint } from '../paint.ts';
import { writeReport } from '../report/write-report.ts';
import type { OpenedRun } from '../testcase/open-run.ts';
import { formatRunCommand, openRun, warnIfRunDiffers } from '../testcase/open-run.ts';
import { badUsage } from '../user-error.ts';
import { formatLeadUp } from './lead-up.ts';

/** Number of preceding events to print when a custom protocol throws. */
const MAX_EVENTS_BEFORE_ERROR = 20;

export interface ExplainOptions {
  /** A run's output folder, or a testcase file. */
  readonly target: string;
  readonly seed: number | undefined;
  readonly checker: string | undefined;
  /** Number of futures to simulate from each sampled tick. If `undefined`, `planFutures` chooses. */
  readonly futures: number | undefined;
  /** Folder for report.html. */
  readonly report: string | undefined;
  readonly colour: boolean | undefined;
}

/**
 * Implements the `explain` command. Prints the events that led to a failed check, then estimates when the
 * failure became inevitable by simulating futures: reruns that match the original up to some tick and use
 * different randomness afterwards. Also writes an HTML report.
 */
export async function explain(options: ExplainOptions): Promise<ExitStatus> {
  const opened = openRun(options.target, options.seed);
  const paint = await choosePaint(options.colour);
  return runInMacrotask(() => explainOpened(opened, options, paint));
}

function explainOpened(opened: OpenedRun, options: ExplainOptions, paint: Paint): ExitStatus {
  const { scenario, file, name } = opened;
  const command = formatRunCommand(file, scenario.seed, 'explain');
  const recording = InternalError.guard(command, () => recordOrPrintError(opened, paint));
  const row = findCheckerRow(recording, options.checker);
  out.line(formatHeadline(name, scenario.title, scenario.seed, paint));
  warnIfRunDiffers(opened, recording.digest);
  const missedPoints = options.checker === undefined ? formatMissedPoints(recording.points, paint) : [];
  for (const line of missedPoints) out.line(line);
  const witness = row?.witness;
  const explanation =
    row === undefined || witness === undefined
      ? undefined
      : InternalError.guard(command, () => printExplanation(recording, row, witness, options.futures, paint));
  if (explanation === undefined && missedPoints.length === 0) {
    const finding =
      options.checker === undefined ? 'no checker found anything' : `${options.checker} found nothing`;
    out.line(`  nothing to explain: ${finding} broken`);
  }
  const folder = options.report ?? opened.saved?.folder ?? join(DEFAULT_OUT, name, `${scenario.seed}`);
  const reportPath = writeReport(folder, {
    testcase: opened,
    command,
    play: formatRunCommand(file, scenario.seed, 'play'),
    recording,
    story: explanation?.story,
    odds: explanation?.odds,
  });
  out.line();
  out.line(`  ${paint.faint('report')}  ${reportPath}`);
  out.line(`  ${paint.faint('again')}   ${command}`);
  return EXIT[getScenarioVerdict(recording.judged, recording.points)];
}

/**
 * Records all events of a run. If a custom protocol throws, prints the events leading up to the error and
 * rethrows it.
 */
function recordOrPrintError({ scenario, file, name }: OpenedRun, paint: Paint): Recording {
  try {
    return recordRun(scenario);
  } catch (error) {
    if (!(error instanceof CustomProtocolError)) throw error;
    out.line(formatHeadline(name, scenario.title, scenario.seed, paint));
    out.line('  the protocol throws an error, which ends the run; the last events that led to it:');
    for (const line of formatLeadUp(scenario, MAX_EVENTS_BEFORE_ERROR, paint)) out.line(line);
    out.line(`  ${paint.faint('all events')}  ${formatRunCommand(file, scenario.seed, 'replay')}`);
    throw error;
  }
}

/** What `printExplanation` found, for the HTML report. */
interface Explanation {
  readonly story: Story;
  readonly odds: { readonly odds: readonly FailureOdds[]; readonly remark: string | undefined } | undefined;
}

function printExplanation(
  recording: Recording,
  row: JudgedRow,
  witness: TraceWitness,
  requestedFutures: number | undefined,
  paint: Paint,
): Explanation {
  const story = explainFailure(recording, row, witness);
  const renameHosts = createRenamer(recording.scenario);
  for (const line of formatStory(story, paint)) out.line(renameHosts(line));
  const runsPrograms = recording.scenario.protocol?.speaks !== undefined;
  const { futures, remark } = planFutures(requestedFutures, recording.events.length, runsPrograms);
  if (futures === 0) {
    if (remark !== undefined) out.line(paint.faint(`  ${remark}`));
    return { story, odds: undefined };
  }
  out.line();
  const odds = simulateFutures(recording.scenario, row, { futureCount: futures, lastTick: story.to });
  for (const line of formatOdds(odds, findSteepestRise(odds), story.lines, paint))
    out.line(renameHosts(line));
  if (remark !== undefined) out.line(paint.faint(`  ${remark}`));
  return { story, odds: { odds, remark } };
}

/** Estimates the failure probability from each sampled tick, showing progress on a terminal. */
function simulateFutures(scenario: Scenario, row: JudgedRow, plan: FuturesPlan): readonly FailureOdds[] {
  if (!err.isTerminal) return findOdds(scenario, row, plan);
  const onProgress = (done: number, total: number): void =>
    err.write(done === total ? ERASE_LINE : `\r  trying futures, ${done} of ${total} moments`);
  const odds = findOdds(scenario, row, { ...plan, onProgress });
  err.write(ERASE_LINE);
  return odds;
}

/** Returns the result of the named checker or, by default, the one most worth explaining. */
function findCheckerRow({ judged }: Recording, checker: string | undefined): JudgedRow | undefined {
  if (checker === undefined) return chooseRowToExplain(judged);
  const row = judged.rows.find((candidate) => candidate.checker === checker);
  if (row !== undefined) return row;
  const allowed = judged.rows.map((candidate) => candidate.checker).join(', ');
  throw badUsage(`--checker is '${checker}'; allowed here: ${allowed}`);
}

const MAX_FUTURES = 200;
const MIN_FUTURES = 10;
/**
 * Total number of events to simulate across all futures, about 10 to 30 seconds of work. Counting events
 * instead of time keeps the output identical on every machine.
 */
const EVENT_BUDGET = 20_000_000;

/**
 * Chooses how many futures to simulate from each sampled tick, with a remark for the user if that is fewer
 * than usual.
 */
function planFutures(
  requested: number | undefined,
  eventCount: number,
  runsPrograms: boolean,
): { readonly futures: number; readonly remark: string | undefined } {
  if (requested !== undefined) return { futures: requested, remark: undefined };
  // Each future would have to restart the external programs, which is too slow for a default.
  if (runsPrograms)
    return {
      futures: 0,
      remark: 'how likely it was: --futures 10 runs the programs some hundred times more',
    };
  const affordableFutures = Math.floor(EVENT_BUDGET / (MAX_SAMPLED_TICKS * Math.max(1, eventCount)));
  if (affordableFutures >= MAX_FUTURES) return { futures: MAX_FUTURES, remark: undefined };
  const futures = Math.max(MIN_FUTURES, affordableFutures);
  return {
    futures,
    remark: `${futures} futures instead of ${MAX_FUTURES}, to finish within seconds; --futures ${MAX_FUTURES} simulates them all`,
  };
}
