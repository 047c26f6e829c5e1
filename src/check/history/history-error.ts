import type { Json } from '../../base/lib/json.ts';

/** Thrown for a malformed history. The message gives the line, what was found, and what was expected. */
export class HistoryError extends Error {
  override readonly name = 'HistoryError';
  /** 1-based line number. */
  readonly line: number;
  /** The message without the line prefix. */
  readonly problem: string;

  constructor(line: number, problem: string) {
    super(`history line ${line}: ${problem}`);
    this.line = line;
    this.problem = problem;
  }
}

const MAX_CHARACTERS = 60;

/** Formats a value as truncated JSON, for error messages. */
export function formatShortValue(value: Json | undefined): string {
  return value === undefined ? 'nothing' : shortenText(JSON.stringify(value));
}

export function shortenText(text: string): string {
  return text.length <= MAX_CHARACTERS ? text : `${text.slice(0, MAX_CHARACTERS)}…`;
}
