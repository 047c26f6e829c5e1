/** The text of `result.explain()`: why a run did not pass, short enough for the message of a failed test. */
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

/** More lines would hide the name of the test, or its stack. */
const MAX_LINES = 30;
const MAX_CHECKS = 5;

/**
 * Explains why a run did not pass, in about thirty lines without colour.
 * @param record repeats the run and returns all of its events
 */
export function explainRun(result: Omit<RunResult, 'explain'>, record: () => Recording): string {
  const { title, verdict, seed, command, passed, checks } = result;
  const head = `${title}: ${verdict} with seed ${seed}`;
  if (passed) return head;
  // Only checks with the verdict of the run are explained: undecided checks do not matter if another one
  // failed.
  const checksToExplain = checks.filter((check) => check.verdict === verdict);
  const omittedChecks = checksToExplain.length - MAX_CHECKS;
  const lines = [
    head,
    ...checksToExplain.slice(0, MAX_CHECKS).flatMap((check) => wrapText(formatCheck(check), '  ', '    ')),
    ...(omittedChecks > 0 ? [`  … and ${count(omittedChecks, 'check')} more`] : []),
  ];
  // Test runners append text to the last line, so an empty line follows the command, which people copy.
  const footer = ['', `reproduce: ${command}`, ''];
  const steps = verdict === 'failed' ? formatFailure(record(), MAX_LINES - lines.length - footer.length) : [];
  return [...lines, ...steps, ...footer].join('\n');
}

function formatCheck({ name, expected, verdict, why }: Check): string {
  if (verdict === 'undecided') return `${name} is undecided: ${why}`;
  if (expected === 'broken') return `${name} should be broken, and holds`;
  return expected === 'holds' || name.startsWith('points')
    ? `${name} failed: ${why}`
    : `${name} should be ${expected}: ${why}`;
}

/** Formats what the failed check requires, and the few events that show the failure. Empty if no event does. */
function formatFailure(recording: Recording, max: number): readonly string[] {
  const row = chooseRowToExplain(recording.judged);
  // `met`: the scenario expects this verdict, so there is nothing to explain.
  if (row?.witness === undefined || row.met) return [];
  const story = explainFailure(recording, row, row.witness);
  const head = [
    '',
    ...wrapText(`${story.checker} demands: ${story.meaning}.`, '  ', '  '),
    ...story.conditions.flatMap((line) => wrapText(`– ${line}`, '  ', '    ')),
    '',
  ];
  const steps = selectSteps(story, findWitnessIndexes(recording, row.witness), max - head.length);
  return [...head, ...steps.map(createRenamer(recording.scenario))];
}

/** Formats only the events. */
export function formatEvents(recording: Recording, row: JudgedRow, max: number): readonly string[] {
  const { witness } = row;
  if (witness === undefined) return [];
  const steps = selectSteps(
    explainFailure(recording, row, witness),
    findWitnessIndexes(recording, witness),
    max,
  );
  return steps.map(createRenamer(recording.scenario));
}

/** The indexes of the events that prove the failure. */
function findWitnessIndexes({ events }: Recording, witness: TraceWitness): ReadonlySet<number> {
  return new Set(witness.events.map((event) => events.indexOf(event)));
}

/**
 * Up to this number of lines, ordinary steps are shown: a missing step could hide the cause, while a long
 * message only hides what follows it.
 */
const MAX_PLAIN_LINES = 60;

/**
 * Omits steps if there are more than `max` lines: unimportant steps first, from the earliest on. Ordinary steps
 * are only omitted from very long explanations, and steps that prove the failure or caused it never.
 */
function selectSteps(
  { lines: steps }: Story,
  witnessIndexes: ReadonlySet<number>,
  max: number,
): readonly string[] {
  const canOmit = ({ eventIndex, weight }: StoryLine, lines: number): boolean =>
    !witnessIndexes.has(eventIndex) &&
    (weight === 'slight' || (weight === 'plain' && lines > MAX_PLAIN_LINES));
  for (let keptSteps = steps; ; ) {
    const omitted = steps.length - keptSteps.length;
    const lines = [
      ...formatSteps(keptSteps, PLAIN),
      ...(omitted === 0 ? [] : [`  (${count(omitted, 'step')} left out)`]),
    ];
    const omittableIndex = keptSteps.findIndex((step) => canOmit(step, lines.length));
    if (lines.length <= max || omittableIndex === -1) return lines;
    keptSteps = keptSteps.filter((_, index) => index !== omittableIndex);
  }
}
