import { LimitError } from '../../base/lib/limits.ts';
import { EventTable } from '../history/event-table.ts';
import { type CanonicalName, findCanonicalName } from '../history/field-names.ts';
import { HistoryError } from '../history/history-error.ts';
import { CsvReader, findDelimiter } from './csv-reader.ts';
import { EdnReader } from './edn-reader.ts';
import type { FormatReader } from './format-reader.ts';
import { JepsenLogReader } from './jepsen-log-reader.ts';
import { JsonReader } from './json-reader.ts';

/** Format detection buffers text until it has a complete line or this many characters. */
const DETECTION_CHARACTERS = 4096;
const MAX_HEAD_CHARACTERS = 1 << 16;
/** How many lines to search for a CSV header row. */
const MAX_TITLE_LINES = 20;

/**
 * Entry point for parsing a history file. Detects the format (JSON, EDN, CSV or a Jepsen log) from the first
 * chunks, then delegates to that format's reader. After `finish`, the events are in `table`.
 */
export class EventReader implements FormatReader {
  readonly table: EventTable;
  #reader: FormatReader | undefined;
  readonly #firstLineNumber: number;
  /** True if lines end with a bare carriage return, as on classic Mac OS. */
  #hasCrLineEndings = false;
  /** Text buffered until the format is known. */
  #head = '';

  constructor(table = new EventTable(), firstLineNumber = 1) {
    this.table = table;
    this.#firstLineNumber = firstLineNumber;
  }

  push(chunk: string): void {
    explainLimit(() => this.#push(chunk));
  }

  #push(chunk: string): void {
    if (this.#reader !== undefined) {
      this.#reader.push(this.#hasCrLineEndings ? chunk.replaceAll('\r', '\n') : chunk);
      return;
    }
    this.#head += chunk;
    if (this.#head.length >= DETECTION_CHARACTERS || hasCompleteRecord(this.#head)) this.#startReader();
  }

  finish(): void {
    explainLimit(() => {
      if (this.#reader === undefined) this.#startReader();
      this.#reader?.finish();
    });
  }

  #startReader(): void {
    this.#hasCrLineEndings = this.#head.includes('\r') && !this.#head.includes('\n');
    if (this.#hasCrLineEndings) this.#head = this.#head.replaceAll('\r', '\n');
    this.#reader = createReader(this.#head.slice(0, MAX_HEAD_CHARACTERS), this.table, this.#firstLineNumber);
    this.#reader.push(this.#head);
    this.#head = '';
  }
}

function explainLimit(read: () => void): void {
  try {
    read();
  } catch (error) {
    if (!(error instanceof LimitError)) throw error;
    throw new HistoryError(
      error.line ?? 1,
      `${error.message}; look for a quote or bracket that is not closed, or write smaller records`,
    );
  }
}

/** Returns true once `head` has a complete line followed by more text, and is not just opening brackets. */
function hasCompleteRecord(head: string): boolean {
  return /\S[^\n]*\n\s*\S/.test(head) && !/^[\s[({]*$/.test(head);
}

function createReader(head: string, table: EventTable, firstLineNumber: number): FormatReader {
  // Skip the bracket around the whole history, which may be on its own line.
  const inner = head.replace(/^[\s[(]+/, '');
  // JSON: `{"type": …`
  if (/^\{\s*"(?:[^"\\]|\\.)*"?\s*(:|$)/.test(inner)) return new JsonReader(table, firstLineNumber);
  // A Python dict, `{'type': ...`. The log reader rejects it with a helpful message.
  if (/^\{\s*'/.test(inner)) return new JepsenLogReader(table, firstLineNumber);
  // EDN: `{:type …`, `#jepsen.history.Op{…`, a discarded value `#_…`, or a comment `; …`
  if (/^(\{|#[\w.]*[{(]|#_|;)/.test(inner)) return new EdnReader(table, firstLineNumber);
  // Spreadsheets may have titles and settings above the header row.
  if (head.split('\n', MAX_TITLE_LINES).some((row) => findDelimiter(row) !== undefined))
    return new CsvReader(table, firstLineNumber);
  // Anything else is either a Jepsen log or an error, which the log reader reports.
  return new JepsenLogReader(table, firstLineNumber);
}

/** Matches a field name with its separator: `"op":`, `'op': `, `op=` or `:op `. */
const FIELD_NAME = /["']?([\p{L}_][\p{L}\p{N}_-]*)["']?\s*[:=]|:([\p{L}_][\p{L}\p{N}_-]*)\s/gu;
const CELL_DELIMITER = /[,;\t|]/;

/**
 * Guesses whether text in an unsupported format is meant to be a history rather than, say, a config file or
 * server log. True if some record has fields for a process, an operation, and a key or value.
 */
export function looksLikeHistory(text: string): boolean {
  // Records of a JSON-like document end at a closing brace. Other formats have one record per line.
  const isDocument = /^[\s[(]*\{/.test(text);
  return text.split(isDocument ? '}' : '\n').some((record) => {
    const names = [...record.matchAll(FIELD_NAME)].map(([, name, keyword]) => name ?? keyword ?? '');
    return (
      hasRequiredFields(names.map(findCanonicalName)) ||
      hasRequiredFields(record.split(CELL_DELIMITER).map(findCanonicalName))
    );
  });
}

function hasRequiredFields(canonicalNames: readonly (CanonicalName | undefined)[]): boolean {
  return (
    canonicalNames.includes('process') &&
    canonicalNames.includes('operation') &&
    (canonicalNames.includes('key') || canonicalNames.includes('value'))
  );
}
