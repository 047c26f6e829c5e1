/** Builds the text of `result.explain()`: why a run did not pass, short enough for an assertion message. */
import type { TraceWitness } from '../check/trace/witness.ts';
import type { StoryLine } from '../explore/explain/line.ts';
import type { Recording } from '../explore/explain/recording.ts';
import { chooseRowToExplain } from '../explore/explain/recording.ts';
import type { Story } from '../explore/explain/story.ts';
import { explainFailure } from '../explore/explain/story.ts';
import type { JudgedRow } from '../explore/judge.ts';
import { createRenamer } from '../explore/program-names.ts';
import { count } from '../lib/words.ts';
import { PLAIN } from '../report/terminal/paint.ts';
import { formatSteps, wrapText } from '../report/terminal/story.ts';
import type { Check, RunResult } from './result.ts';

/** Target length of an explanation. A longer one would push the test name or stack trace off the screen. */
const MAX_LINES = 30;
const MAX_CHECKS = 5;

/**
 * Explains why a run did not pass, in about thirty lines of plain text.
 * @param getRecording returns all events of the run; called lazily, because it repeats the run
 */
export function explainRun(result: Omit<RunResult, 'explain'>, getRecording: () => Recording): string {
  const { title, verdict, seed, command, passed, checks } = result;
  const heading = `${title}: ${verdict} with seed ${seed}`;
  if (passed) return heading;
  // Explain only the checks that determined the verdict: undecided checks do not matter if another one
  // failed.
  const checksToExplain = checks.filter((check) => check.verdict === verdict);
  const omittedCount = checksToExplain.length - MAX_CHECKS;
  const lines = [
    heading,
    ...checksToExplain.slice(0, MAX_CHECKS).flatMap((check) => wrapText(formatCheck(check), '  ', '    ')),
    ...(omittedCount > 0 ? [`  … and ${count(omittedCount, 'check')} more`] : []),
  ];
  // Test runners append text to the last line. End with an empty line so the command can be copied cleanly.
  const footer = ['', `reproduce: ${command}`, ''];
  const steps =
    verdict === 'failed' ? formatFailure(getRecording(), MAX_LINES - lines.length - footer.length) : [];
  return [...lines, ...steps, ...footer].join('\n');
}

function formatCheck({ name, expected, verdict, why }: Check): string {
  if (verdict === 'undecided') return `${name} is undecided: ${why}`;
  if (expected === 'broken') return `${name} should be broken, and holds`;
  // The `expected` of a grading criterion is its number of points, which would read oddly below.
  return expected === 'holds' || name.startsWith('points')
    ? `${name} failed: ${why}`
    : `${name} should be ${expected}: ${why}`;
}

/**
 * Formats what the failed check requires and the events that violate it. Empty if there are no such events.
 */
function formatFailure(recording: Recording, maxLines: number): readonly string[] {
  const row = chooseRowToExplain(recording.judged);
  // `met`: the scenario expects this verdict, so there is nothing to explain.
  if (row?.witness === undefined || row.met) return [];
  const story = explainFailure(recording, row, row.witness);
  const heading = [
    '',
    ...wrapText(`${story.checker} demands: ${story.meaning}.`, '  ', '  '),
    ...story.conditions.flatMap((line) => wrapText(`– ${line}`, '  ', '    ')),
    '',
  ];
  const steps = formatAbridgedStory(
    story,
    findWitnessIndexes(recording, row.witness),
    maxLines - heading.length,
  );
  return [...heading, ...steps.map(createRenamer(recording.scenario))];
}

/** Formats the events that lead to the failure of the check `row`, without a heading. */
export function formatEvents(recording: Recording, row: JudgedRow, maxLines: number): readonly string[] {
  const { witness } = row;
  if (witness === undefined) return [];
  const steps = formatAbridgedStory(
    explainFailure(recording, row, witness),
    findWitnessIndexes(recording, witness),
    maxLines,
  );
  return steps.map(createRenamer(recording.scenario));
}

/** Returns the indexes in the recording of the witness events, which prove the failure. */
function findWitnessIndexes({ events }: Recording, witness: TraceWitness): ReadonlySet<number> {
  return new Set(witness.events.map((event) => events.indexOf(event)));
}

/**
 * Steps of weight `plain` are kept up to this many lines. A missing step could hide the cause, which is worse
 * than a long message.
 */
const MAX_PLAIN_LINES = 60;

/**
 * Formats the steps of a story, dropping steps from the start until it fits in `maxLines`. Steps of weight
 * `slight` may always be dropped, `plain` steps only from very long stories. Steps that prove or cause the
 * failure are always kept, so the result may exceed `maxLines`.
 */
function formatAbridgedStory(
  { lines: steps }: Story,
  witnessIndexes: ReadonlySet<number>,
  maxLines: number,
): readonly string[] {
  const canOmit = ({ eventIndex, weight }: StoryLine, lineCount: number): boolean =>
    !witnessIndexes.has(eventIndex) &&
    (weight === 'slight' || (weight === 'plain' && lineCount > MAX_PLAIN_LINES));
  for (let keptSteps = steps; ; ) {
    const omittedCount = steps.length - keptSteps.length;
    const lines = [
      ...formatSteps(keptSteps, PLAIN),
      ...(omittedCount === 0 ? [] : [`  (${count(omittedCount, 'step')} left out)`]),
    ];
    const omittableIndex = keptSteps.findIndex((step) => canOmit(step, lines.length));
    if (lines.length <= maxLines || omittableIndex === -1) return lines;
    keptSteps = keptSteps.filter((_, index) => index !== omittableIndex);
  }
}
