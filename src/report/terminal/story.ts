import type { Story } from '../../explore/explain/story.ts';
import type { Paint } from './paint.ts';

/** The wrap width in characters. */
const MAX_LINE_LENGTH = 100;

/**
 * Formats the explanation (story) of a failure for `orrery explain`: the violated claim, the settings in
 * effect, and the steps that led to the failure.
 */
export function formatStory(story: Story, paint: Paint): readonly string[] {
  const { checker, meaning, why, conditions, lines, isExpected } = story;
  return [
    ...wrapText(`${checker} demands: ${meaning}.`, '  ', '  '),
    ...wrapText(`broken${isExpected ? ', as the testcase claims' : ''}: ${why}`, '  ', '    ').map((line) =>
      paint.bad(line),
    ),
    '',
    ...conditions.flatMap((line) => wrapText(`– ${line}`, '  ', '    ')).map((line) => paint.faint(line)),
    '',
    ...formatSteps(lines, paint),
  ];
}

/** Formats the steps of an explanation as a numbered list with aligned ticks. */
export function formatSteps(steps: Story['lines'], paint: Paint): readonly string[] {
  const numberWidth = `${steps.length}`.length;
  const tickWidth = steps.reduce((max, { tick }) => Math.max(max, `${tick}`.length), 0);
  const indent = ' '.repeat(4 + numberWidth + 2 + 'tick '.length + tickWidth + 2);
  return steps.flatMap(({ tick, text, weight }, index) => {
    const number = `${index + 1}`.padStart(numberWidth);
    const prefix = `  ${number}. ${paint.faint(`tick ${`${tick}`.padStart(tickWidth)}`)}  `;
    // Measure the prefix without color codes, which take no space on the screen.
    const plainPrefix = `  ${number}. tick ${`${tick}`.padStart(tickWidth)}  `;
    const wrapped = wrapText(text, ' '.repeat(plainPrefix.length), indent);
    const highlight = weight === 'strong' ? paint.strong : (line: string) => line;
    return wrapped.map((line, lineIndex) =>
      lineIndex === 0 ? prefix + highlight(line.slice(plainPrefix.length)) : highlight(line),
    );
  });
}

/**
 * Word-wraps text at `MAX_LINE_LENGTH`, indenting the first line by `firstIndent` and the others by
 * `nextIndent`.
 */
export function wrapText(text: string, firstIndent: string, nextIndent: string): readonly string[] {
  const lines: string[] = [];
  let line = firstIndent;
  let isLineEmpty = true;
  for (const word of text.split(' ')) {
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
