import { maskText, toOneLine } from '../../../base/os/secrets.ts';
import type { Wording } from '../../../sim/trace/format/wording.ts';
import type { StoryLine } from '../../explain/steps/line.ts';
import type { Story } from '../../explain/story.ts';
import type { Paint } from './paint.ts';

/** The wrap width in characters. */
const MAX_LINE_LENGTH = 100;
export const INDENT = '  ';
/** The indent of the continuation lines of a list entry. */
export const HANGING_INDENT = '    ';

/**
 * Formats the explanation (story) of a failure for `orrery explain`: the violated claim, the settings in
 * effect, and the steps that led to the failure.
 */
export function formatStory(story: Story, paint: Paint, wording: Wording): readonly string[] {
  const { checker, meaning, why, conditions, lines, isExpected } = story;
  const failure = `failed${isExpected ? ', as the testcase expects' : ''}: ${why}`;
  const conditionLines = conditions.flatMap((condition) =>
    wrapText(`– ${condition}`, INDENT, HANGING_INDENT),
  );
  return [
    ...wrapText(`${checker} requires: ${meaning}.`, INDENT, INDENT),
    ...wrapText(failure, INDENT, HANGING_INDENT).map((line) => paint.bad(line)),
    '',
    ...conditionLines.map((line) => paint.faint(line)),
    ...(conditions.length === 0 ? [] : ['']),
    ...formatSteps(lines, paint, wording),
  ];
}

/** Formats the steps of an explanation as a numbered list with aligned ticks. A step keeps its number if others are hidden. */
export function formatSteps(
  steps: Story['lines'],
  paint: Paint,
  wording: Wording,
  isShown: (step: StoryLine, index: number) => boolean = () => true,
): readonly string[] {
  const numberWidth = `${steps.length}`.length;
  const tickWidth = steps.reduce((max, { tick }) => Math.max(max, `${tick}`.length), 0);
  return steps.flatMap((step, index) => {
    if (!isShown(step, index)) return [];
    const { tick, text, weight } = step;
    const stepNumber = `${index + 1}`.padStart(numberWidth);
    const tickLabel = wording.time(`${tick}`.padStart(tickWidth));
    const prefix = `${INDENT}${stepNumber}. ${paint.faint(tickLabel)}  `;
    // Color codes take no space on the screen, so wrap with blanks in place of the prefix.
    const blankPrefix = ' '.repeat(`${INDENT}${stepNumber}. ${tickLabel}  `.length);
    const wrapped = wrapText(text, blankPrefix, blankPrefix + INDENT);
    const highlight = weight === 'strong' ? paint.strong : (line: string) => line;
    return wrapped.map((line, lineIndex) =>
      lineIndex === 0 ? prefix + highlight(line.slice(blankPrefix.length)) : highlight(line),
    );
  });
}

/** Word-wraps text, indenting the first line by `firstIndent` and the others by `nextIndent`. */
export function wrapText(text: string, firstIndent: string, nextIndent: string): readonly string[] {
  const lines: string[] = [];
  let line = firstIndent;
  let isLineEmpty = true;
  // A secret that is spread over two lines would not be recognized later.
  for (const word of maskText(toOneLine(text)).split(' ')) {
    if (!isLineEmpty && [...line].length + 1 + [...word].length > MAX_LINE_LENGTH) {
      lines.push(line);
      line = nextIndent;
      isLineEmpty = true;
    }
    line += isLineEmpty ? word : ` ${word}`;
    isLineEmpty = false;
  }
  return [...lines, line];
}
