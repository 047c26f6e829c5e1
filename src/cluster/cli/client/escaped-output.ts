/** The output of the commands that print what clients have stored: keys, values, and the holders of locks. */
import { toOneLine } from '../../../base/os/secrets.ts';
import { err as plainErr, out as plainOut } from '../../../cli/output.ts';
import { sanitize } from '../../../sim/trace/format/name.ts';

/** Writes control characters, except line breaks and tabs, as JSON escapes them. So JSON keeps its meaning. */
export function escapeControls(text: string): string {
  const toEscape = (unit: string) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return text.replace(/[^\n\t -~]/gu, (char) =>
    sanitize(char) === char ? char : char.split('').map(toEscape).join(''),
  );
}

/** Escapes control characters only on a terminal, since a script needs keys as they are. */
class EscapedOutput {
  readonly #output: typeof plainOut;
  #isTerminal: boolean | undefined;

  constructor(output: typeof plainOut) {
    this.#output = output;
  }

  get isOpen(): boolean {
    return this.#output.isOpen;
  }

  write(text: string): void {
    this.#isTerminal ??= this.#output.isTerminal;
    this.#output.writeVerbatim(this.#isTerminal ? escapeControls(text) : text);
  }

  line(text: string): void {
    this.write(`${text}\n`);
  }

  /** Each entry is one line, also in a pipe: a script would take the rest of a key for another key. */
  lines(lines: Iterable<string>): void {
    for (const line of lines) this.line(toOneLine(line));
  }
}

export const out = new EscapedOutput(plainOut);
export const err = new EscapedOutput(plainErr);
