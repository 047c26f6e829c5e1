/** The syntax of `${name}`, `${name.other}`, `${name+1}` and `${name:template}`. */

export interface Placeholder {
  /** As it is written, without the dollar sign that escapes it. */
  readonly text: string;
  readonly isEscaped: boolean;
  readonly name: string;
  /** The service or host that it is about. */
  readonly other: string | undefined;
  /** What to add to a number. */
  readonly offset: number | undefined;
  readonly template: string | undefined;
  /** Whether something else follows the name, or the closing brace is missing. */
  readonly isMalformed: boolean;
  /** The character after it, or '' at the end of the text. */
  readonly next: string;
}

const PARTS = /^(?:\.([\w-]+))?(?: ?([+-]) ?(\d{1,9}))?(?::([\s\S]*))?$/;

/** Replaces each placeholder. One for which `replace` returns undefined stays, and is searched for others. */
export function replacePlaceholders(
  text: string,
  replace: (found: Placeholder) => string | undefined,
): string {
  if (!text.includes('${')) return text;
  const closings = matchBraces(text);
  let [result, copied] = ['', 0];
  for (const { 0: head, 1: escaping = '', 2: name = '', index } of text.matchAll(/(\$?)\$\{(\w+)/g)) {
    if (index < copied) continue;
    const start = index + escaping.length;
    const closing = closings.get(start + 1);
    const end = closing === undefined ? index + head.length : closing + 1;
    const parts = closing === undefined ? null : PARTS.exec(text.slice(index + head.length, closing));
    const [, other, sign, digits, template] = parts ?? [];
    const replacement = replace({
      text: text.slice(start, end),
      isEscaped: escaping !== '',
      name,
      other,
      offset: digits === undefined ? undefined : Number(`${sign}${digits}`),
      template,
      isMalformed: parts === null,
      next: text.charAt(end),
    });
    if (replacement === undefined) continue;
    result += text.slice(copied, index) + replacement;
    copied = end;
  }
  return result + text.slice(copied);
}

/** Maps the position of each opening brace to that of its closing one. */
function matchBraces(text: string): ReadonlyMap<number, number> {
  const closings = new Map<number, number>();
  const open: number[] = [];
  for (const { 0: brace, index } of text.matchAll(/[{}]/g))
    if (brace === '{') open.push(index);
    else closings.set(open.pop() ?? -1, index);
  return closings;
}

/** Fills in `${index}` alone, for the fields on which the other placeholders depend, such as `port`. */
export function fillIndex(text: string, index: number): string {
  return replacePlaceholders(text, ({ name, offset = 0, other, template, isEscaped, isMalformed }) =>
    name === 'index' && (other ?? template) === undefined && !isEscaped && !isMalformed
      ? `${index + offset}`
      : undefined,
  );
}
