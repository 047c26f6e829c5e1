import type { Place, ScenarioMistake } from '../scenario-error.ts';
import { ScenarioError } from '../scenario-error.ts';

/** One `NAME: value` line of a `.conf` file, with the positions of both. */
export interface ConfLine {
  readonly name: string;
  readonly value: string;
  readonly namePlace: Place;
  readonly valuePlace: Place;
}

const ALLOWED = 'lines of the form NAME: value, blank lines and # comments';
/** Indentation, name, separator and value: `  MAX_NNB: 10`. */
const LINE = /^(\s*)([^:\s]+)(\s*:\s*)(.*?)\s*$/;

/** The lines of a `.conf` file, and the errors of invalid ones. */
interface ConfLines {
  readonly lines: readonly ConfLine[];
  readonly mistakes: readonly ScenarioMistake[];
}

/** Splits a `.conf` file into its settings. @throws ScenarioError if it is not text */
export function readConfLines(text: string, file: string): ConfLines {
  const lines: ConfLine[] = [];
  const mistakes: ScenarioMistake[] = [];
  text
    .replace(/^\uFEFF/, '')
    .split(/\r?\n/)
    .forEach((raw, index) => {
      const getPlace = (column: number): Place => ({ file, line: index + 1, column });
      const controlCharacter = raw.search(/[^\P{Cc}\t]/u);
      if (controlCharacter !== -1)
        throw new ScenarioError(
          getPlace(controlCharacter + 1),
          'not a text file: a control character',
          ALLOWED,
        );
      const line = raw.replace(/(^|\s)#.*$/, '').trimEnd();
      if (line === '') return;
      const match = LINE.exec(line);
      if (match === null) {
        const place = getPlace(line.search(/\S/) + 1);
        mistakes.push({ place, problem: `cannot read “${shorten(line)}”`, allowed: ALLOWED });
        return;
      }
      const [, indent = '', name = '', separator = '', value = ''] = match;
      const nameAt = indent.length + 1;
      lines.push({
        name,
        value,
        namePlace: getPlace(nameAt),
        valuePlace: getPlace(nameAt + name.length + separator.length),
      });
    });
  return { lines, mistakes };
}

function shorten(text: string): string {
  const trimmed = text.trim();
  return trimmed.length <= 40 ? trimmed : `${trimmed.slice(0, 40)}…`;
}
