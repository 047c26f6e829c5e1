import type { Json } from '../../lib/json.ts';

/** An invalid history. The message says where, what was found and what is allowed. */
export class HistoryError extends Error {
  override readonly name = 'HistoryError';
  /** Counted from 1. */
  readonly line: number;
  /** The message without the line. */
  readonly problem: string;

  constructor(line: number, problem: string) {
    super(`history line ${line}: ${problem}`);
    this.line = line;
    this.problem = problem;
  }
}

const MAX_CHARACTERS = 60;

/** Formats a value of a history as JSON for an error message, and truncates it. */
export function formatShortValue(value: Json | undefined): string {
  return value === undefined ? 'nothing' : shortenText(JSON.stringify(value));
}

export function shortenText(text: string): string {
  return text.length <= MAX_CHARACTERS ? text : `${text.slice(0, MAX_CHARACTERS)}…`;
}
