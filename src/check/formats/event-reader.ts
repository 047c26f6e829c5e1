import { EventTable } from '../history/event-table.ts';
import { CsvReader, findDelimiter } from './csv-reader.ts';
import { EdnReader } from './edn-reader.ts';
import type { CanonicalName } from './field-names.ts';
import { findCanonicalName } from './field-names.ts';
import type { FormatReader } from './format-reader.ts';
import { JepsenLogReader } from './jepsen-log-reader.ts';
import { JsonReader } from './json-reader.ts';

/** Number of characters from which the format is detected, unless the first line is shorter. */
const DETECTION_CHARACTERS = 4096;
/** Maximum number of lines before the header row of a spreadsheet. */
const MAX_TITLE_LINES = 20;

/** Parses the events of a history in any supported format, which is detected from its beginning. */
export class EventReader implements FormatReader {
  readonly table: EventTable;
  #reader: FormatReader | undefined;
  readonly #line: number;
  /** Whether lines end with a carriage return only, as on classic Mac OS. */
  #hasOldLineEnds = false;
  #beginning = '';

  /** @param line the number of the first line */
  constructor(table = new EventTable(), line = 1) {
    this.table = table;
    this.#line = line;
  }

  push(chunk: string): void {
    if (this.#reader !== undefined) {
      this.#reader.push(this.#hasOldLineEnds ? chunk.replaceAll('\r', '\n') : chunk);
      return;
    }
    this.#beginning += chunk;
    if (this.#beginning.length >= DETECTION_CHARACTERS || hasCompleteRecord(this.#beginning)) this.#begin();
  }

  finish(): void {
    if (this.#reader === undefined) this.#begin();
    this.#reader?.finish();
  }

  #begin(): void {
    this.#hasOldLineEnds = this.#beginning.includes('\r') && !this.#beginning.includes('\n');
    if (this.#hasOldLineEnds) this.#beginning = this.#beginning.replaceAll('\r', '\n');
    this.#reader = createReader(this.#beginning, this.table, this.#line);
    this.#reader.push(this.#beginning);
    this.#beginning = '';
  }
}

/** Whether there is a complete line with more than opening brackets. */
function hasCompleteRecord(beginning: string): boolean {
  return /\S[^\n]*\n\s*\S/.test(beginning) && !/^[\s[({]*$/.test(beginning);
}

function createReader(beginning: string, table: EventTable, line: number): FormatReader {
  // The bracket around the whole history may have a line of its own.
  const inner = beginning.replace(/^[\s[(]+/, '');
  // JSON: `{"type": …`
  if (/^\{\s*"(?:[^"\\]|\\.)*"?\s*(:|$)/.test(inner)) return new JsonReader(table, line);
  // A Python dict, `{'type': …`, which this reader rejects with an explanation.
  if (/^\{\s*'/.test(inner)) return new JepsenLogReader(table, line);
  // EDN: `{:type …`, `#jepsen.history.Op{…`, a discarded value `#_…`, or a comment `; …`
  if (/^(\{|#[\w.]*[{(]|#_|;)/.test(inner)) return new EdnReader(table, line);
  // Spreadsheets may have titles and settings above the header row.
  if (beginning.split('\n', MAX_TITLE_LINES).some((line) => findDelimiter(line) !== undefined))
    return new CsvReader(table, line);
  // Anything else is either a Jepsen log, or is rejected by this reader.
  return new JepsenLogReader(table, line);
}

/** A field name with its separator: `"op":`, `'op': `, `op=`, `:op `. */
const NAMED = /["']?([\p{L}_][\p{L}\p{N}_-]*)["']?\s*[:=]|:([\p{L}_][\p{L}\p{N}_-]*)\s/gu;
const CELLS = /[,;\t|]/;

/**
 * Whether a text in an unknown format contains records of operations by clients. Other files, such as settings
 * or server logs, do not have all of these names in one record.
 */
export function looksLikeHistory(text: string): boolean {
  const isDocument = /^[\s[(]*\{/.test(text);
  return text.split(isDocument ? '}' : '\n').some((record) => {
    const names = [...record.matchAll(NAMED)].map(([, name, keyword]) => name ?? keyword ?? '');
    return (
      hasRequiredFields(names.map(findCanonicalName)) ||
      hasRequiredFields(record.split(CELLS).map(findCanonicalName))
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
