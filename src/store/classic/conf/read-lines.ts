import { type Diagnostic, type Place, ScenarioError } from '../../../scenario/scenario-error.ts';

/** One `NAME: value` line of a `.conf` file, with the source positions of the name and the value. */
export interface ConfLine {
  readonly name: string;
  readonly value: string;
  readonly namePlace: Place;
  readonly valuePlace: Place;
}

const NOT_TEXT = 'not a text file: a control character';
const ALLOWED_SYNTAX = 'lines of the form NAME: value, blank lines and # comments';
/** Captures the indentation, name, separator and value of a line such as `MAX_NNB: 10`. */
const SETTING_PATTERN = /^(\s*)([^:\s]+)(\s*:\s*)(.*?)\s*$/;
/** Matches any control character except a tab. */
const CONTROL_CHARACTER = /[^\P{Cc}\t]/u;
const BYTE_ORDER_MARK = /^\uFEFF/;
/** A `#` starts a comment at the beginning of a line or after whitespace. */
const COMMENT = /(^|\s)#.*$/;
const MAX_QUOTED_LENGTH = 40;

/**
 * Splits a classic `.conf` testcase into `NAME: value` lines, skipping blank lines and comments. Returns the
 * well-formed lines, and a diagnostic for each malformed one.
 * @throws ScenarioError if the file contains a control character, which suggests that it is binary
 */
export function readConfLines(text: string, file: string) {
  const lines: ConfLine[] = [];
  const diagnostics: Diagnostic[] = [];
  for (const [index, rawLine] of text
    .replace(BYTE_ORDER_MARK, '')
    .split(/\r\n?|\n/)
    .entries()) {
    const getPlace = (column: number): Place => ({ file, line: index + 1, column });
    const controlIndex = rawLine.search(CONTROL_CHARACTER);
    if (controlIndex !== -1) throw new ScenarioError(getPlace(controlIndex + 1), NOT_TEXT, ALLOWED_SYNTAX);
    const line = rawLine.replace(COMMENT, '').trimEnd();
    if (line === '') continue;
    const match = SETTING_PATTERN.exec(line);
    if (match === null) {
      const place = getPlace(line.search(/\S/) + 1);
      diagnostics.push({ place, problem: `cannot read “${truncate(line)}”`, allowed: ALLOWED_SYNTAX });
      continue;
    }
    const [, indent = '', name = '', separator = '', value = ''] = match;
    const nameColumn = indent.length + 1;
    const valueColumn = nameColumn + name.length + separator.length;
    lines.push({ name, value, namePlace: getPlace(nameColumn), valuePlace: getPlace(valueColumn) });
  }
  return { lines, diagnostics };
}

function truncate(text: string): string {
  const trimmed = text.trim();
  return trimmed.length <= MAX_QUOTED_LENGTH ? trimmed : `${trimmed.slice(0, MAX_QUOTED_LENGTH)}…`;
}
