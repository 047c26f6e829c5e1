import { maskText } from '../../../base/os/secrets.ts';
import { measureWidth } from './table.ts';

/** Word-wraps each line of help output at `columns`. Continuations of list entries get a hanging indent. */
export function wrapLines(text: string, columns: number): string {
  return maskText(text)
    .split('\n')
    .flatMap((line) => wrapLine(line, columns))
    .join('\n');
}

function wrapLine(line: string, columns: number): readonly string[] {
  if (measureWidth(line) <= columns) return [line];
  const [indent = ''] = /^ */.exec(line) ?? [];
  // Indented lines and `name: text` lines are list entries. Plain paragraphs get no hanging indent.
  const nextIndent = indent === '' && !/^\w+: /.test(line) ? '' : `${indent}    `;
  const lines: string[] = [];
  let currentLine = indent;
  // Do not break after `{` or before `}`, so that the braces of `{ a: 1 }` stay with their content.
  for (const word of line.trim().split(/(?<!\{) (?!\})/)) {
    const extendedLine = currentLine.trim() === '' ? currentLine + word : `${currentLine} ${word}`;
    if (measureWidth(extendedLine) <= columns || currentLine.trim() === '') currentLine = extendedLine;
    else {
      lines.push(currentLine);
      currentLine = nextIndent + word;
    }
  }
  return [...lines, currentLine];
}
