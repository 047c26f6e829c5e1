import { formatCount } from '../../base/lib/words.ts';
import { formatShortValue } from './history-error.ts';

const DESCRIPTIONS = {
  text: 'text that is no record is skipped',
  cells: 'cells beyond those of the header are skipped',
  quotes: 'text after a closing quote is read as part of the cell',
  rows: 'text that looks like a record is read as part of a quoted value',
};
type Kind = keyof typeof DESCRIPTIONS;

/** The parts of a history's files that have become no events. */
export class UnreadInput {
  readonly #byKind = new Map<Kind, { readonly first: string; count: number; lastLine: number }>();

  add(kind: Kind, text: string, line: number): void {
    const entry = this.#byKind.getOrInsertComputed(kind, () => ({
      first: `${formatShortValue(text.trim())} in line ${line}`,
      count: 1,
      lastLine: line,
    }));
    if (entry.lastLine !== line) entry.count += 1;
    entry.lastLine = line;
  }

  formatNotes(): readonly string[] {
    return Array.from(
      this.#byKind,
      ([kind, { first, count }]) => `${DESCRIPTIONS[kind]} in ${formatCount(count, 'line')}, first ${first}`,
    );
  }
}
