/** Builds the text of `result.explain()`: why a run did not pass, short enough for an assertion message. */

import { formatCount } from '../base/lib/words.ts';
import { chooseRowToExplain, type Recording } from '../runner/explain/recording.ts';
import type { StoryLine } from '../runner/explain/steps/line.ts';
import { explainFailure, type Story } from '../runner/explain/story.ts';
import { PLAIN } from '../runner/report/terminal/paint.ts';
import { formatSteps, wrapText } from '../runner/report/terminal/story.ts';
import { createWording } from '../runner/run/create-wording.ts';
import type { JudgedRow } from '../runner/run/judge.ts';
import { CHECKER_NAMES } from '../scenario/expectation.ts';
import type { TraceEvent } from '../sim/trace/event.ts';
import type { Check, RunResult } from './result.ts';

/** Target length of an explanation. A longer one would push the test name or stack trace off the screen. */
const MAX_LINES = 30;
const MAX_CHECKS = 5;
/** Up to this length only minor steps are dropped. Hiding the cause would be worse than a long message. */
const MAX_UNABRIDGED_LINES = 60;

/**
 * Explains why a run did not pass, in about thirty lines of plain text.
 * @param getRecording returns all events of the run; called lazily, because it repeats the run
 */
export function explainRun(result: Omit<RunResult, 'explain'>, getRecording: () => Recording): string {
  const { title, verdict, seed, command, passed, checks } = result;
  const heading = `${title}: ${verdict} with seed ${seed}`;
  if (passed) return heading;
  // Explain only the checks that determined the verdict: undecided ones do not matter if another failed.
  const checksToExplain = checks.filter((check) => check.verdict === verdict);
  const omittedCount = checksToExplain.length - MAX_CHECKS;
  const lines = [
    heading,
    ...checksToExplain.slice(0, MAX_CHECKS).flatMap((check) => wrapText(formatCheck(check), '  ', '    ')),
    ...(omittedCount > 0 ? [`  … and ${formatCount(omittedCount, 'check')} more`] : []),
  ];
  // Test runners append text to the last line. End with an empty line so the command can be copied cleanly.
  const footer = ['', `reproduce: ${command}`, ''];
  const steps =
    verdict === 'failed' ? formatFailure(getRecording(), MAX_LINES - lines.length - footer.length) : [];
  return [...lines, ...steps, ...footer].join('\n');
}

function formatCheck({ name, expected, verdict, why }: Check): string {
  if (verdict === 'undecided') return `${name} is undecided: ${why}`;
  if (expected === 'broken') return `${name} was expected to find a violation, but found none`;
  // The `expected` of a grading criterion is its number of points, which would read oddly below.
  return expected === 'holds' || !CHECKER_NAMES.some((checker) => checker === name)
    ? `${name} failed: ${why}`
    : `${name} should be ${expected}: ${why}`;
}

/** Formats what the failed check requires and the events that violate it. Empty if there are none. */
function formatFailure(recording: Recording, maxLines: number): readonly string[] {
  const check = chooseRowToExplain(recording.judged);
  // `met`: the scenario expects this verdict, so there is nothing to explain.
  if (check?.witness === undefined || check.met) return [];
  const story = explainFailure(recording, check, check.witness);
  const columns = recording.scenario.system?.code?.explainer.formatColumns(story);
  if (columns !== undefined) return columns;
  const heading = [
    '',
    ...wrapText(`${story.checker} requires: ${story.meaning}.`, '  ', '  '),
    ...story.conditions.flatMap((line) => wrapText(`– ${line}`, '  ', '    ')),
    '',
  ];
  return [
    ...heading,
    ...formatAbridgedStory(recording, story, check.witness.events, maxLines - heading.length),
  ];
}

/** Formats the events that lead to the failure of a check, without a heading. */
export function formatFailureEvents(
  recording: Recording,
  check: JudgedRow,
  maxLines: number,
): readonly string[] {
  const { witness } = check;
  if (witness === undefined) return [];
  const story = explainFailure(recording, check, witness);
  return (
    recording.scenario.system?.code?.explainer.formatColumns(story) ??
    formatAbridgedStory(recording, story, witness.events, maxLines)
  );
}

/**
 * Formats the steps of a story, dropping steps from the start until it fits in `maxLines`. Minor (`slight`)
 * steps may always be dropped, ordinary (`plain`) ones only from very long stories. Steps that cause the
 * failure or are part of its `proof` are always kept, so the result may exceed `maxLines`.
 */
function formatAbridgedStory(
  { events, scenario }: Recording,
  { lines: steps }: Story,
  proof: readonly TraceEvent[],
  maxLines: number,
): readonly string[] {
  const proofIndexes = new Set(proof.map((event) => events.indexOf(event)));
  const canOmit = ({ eventIndex, weight }: StoryLine, lineCount: number): boolean =>
    !proofIndexes.has(eventIndex) &&
    (weight === 'slight' || (weight === 'plain' && lineCount > MAX_UNABRIDGED_LINES));
  const keptSteps = [...steps];
  while (true) {
    const omittedCount = steps.length - keptSteps.length;
    const lines = [
      ...formatSteps(keptSteps, PLAIN, createWording(scenario)),
      ...(omittedCount === 0 ? [] : [`  (${formatCount(omittedCount, 'step')} left out)`]),
    ];
    const omittableIndex = keptSteps.findIndex((step) => canOmit(step, lines.length));
    if (lines.length <= maxLines || omittableIndex === -1) return lines;
    keptSteps.splice(omittableIndex, 1);
  }
}
