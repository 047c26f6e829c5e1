import type { Json } from '../../lib/json.ts';
import { isRounded } from '../../lib/long-numbers.ts';
import type { EventTable } from '../history/event-table.ts';
import { findCanonicalName } from './field-names.ts';
import type { FormatReader } from './format-reader.ts';
import { isTruncatedRecord, LineSplitter } from './format-reader.ts';
import { addRecord } from './record.ts';

const DURATIONS = ['duration', 'nanoseconds', 'microseconds', 'milliseconds', 'seconds'] as const;
const DELIMITERS = [',', ';', '\t', '|'] as const;

/** The delimiter of a CSV header line for events or operations; undefined for any other line. */
export function findDelimiter(header: string): string | undefined {
  return DELIMITERS.find((delimiter) => {
    const canonicalNames = splitCells(header, delimiter).map(findCanonicalName);
    const isTimed =
      canonicalNames.includes('callTime') ||
      (canonicalNames.includes('time') && DURATIONS.some((name) => canonicalNames.includes(name)));
    return canonicalNames.includes('operation') && (canonicalNames.includes('type') || isTimed);
  });
}

/** Parses the CSV (RFC 4180) records that follow the header line. */
export class CsvReader implements FormatReader {
  readonly #table: EventTable;
  readonly #lines: LineSplitter;
  #delimiter = '';
  #names: readonly string[] = [];
  /** The buffered lines of an unfinished record, in which a quoted cell spans several lines. */
  #record = '';
  /** The number of its first line. */
  #recordLine = 0;

  constructor(table: EventTable, firstLine: number) {
    this.#table = table;
    this.#lines = new LineSplitter((line, number) => this.#addLine(line, number), firstLine);
  }

  push(chunk: string): void {
    this.#lines.push(chunk);
  }

  finish(): void {
    const { rest } = this.#lines;
    if (rest.trim() !== '' && isTruncatedRecord(this.#table, rest) && !this.#hasLastCell(rest)) {
      this.#table.isTruncated = true;
      return;
    }
    this.#lines.finish();
    if (this.#record !== '') this.#addRecord(this.#record, this.#recordLine);
  }

  #hasLastCell(record: string): boolean {
    const lastCell = splitCells(record, this.#delimiter)[this.#names.length - 1];
    // An operation that never returned has an empty cell there.
    return this.#table.isOrderedByTime ? lastCell !== undefined : (lastCell ?? '') !== '';
  }

  #addLine(line: string, number: number): void {
    const record = this.#record === '' ? line : `${this.#record}\n${line}`;
    if (this.#record === '') this.#recordLine = number;
    // An even number of quotes, which splits the text into an odd number of parts, means that no quoted cell is
    // open.
    const isWhole = record.split('"').length % 2 === 1;
    this.#record = isWhole ? '' : record;
    if (isWhole && record.trim() !== '') this.#addRecord(record, this.#recordLine);
  }

  #addRecord(record: string, line: number): void {
    if (this.#names.length === 0) {
      const delimiter = findDelimiter(record);
      if (delimiter === undefined) return;
      this.#delimiter = delimiter;
      this.#names = splitCells(record, delimiter).map((name) =>
        findCanonicalName(name) === 'type' ? 'type' : name,
      );
      return;
    }
    const members: { [name: string]: Json } = {};
    for (const [i, cell] of splitCells(record, this.#delimiter).entries()) {
      const value = parseCell(cell);
      if (value !== undefined) members[this.#names[i] ?? ''] = value;
    }
    if (Object.keys(members).length > 0) addRecord(this.#table, members, line);
  }
}

function splitCells(record: string, delimiter: string): readonly string[] {
  const cells: string[] = [];
  for (let start = 0; start <= record.length; ) {
    // In a quoted cell, "" stands for one quote: "say ""hi""".
    const quoted = record.charAt(start) === '"' ? /^"((?:[^"]|"")*)"/.exec(record.slice(start)) : null;
    const [cell = '', content = ''] = quoted ?? [];
    const delimiterIndex = record.indexOf(delimiter, start + cell.length);
    const end = delimiterIndex < 0 ? record.length : delimiterIndex;
    cells.push(quoted === null ? record.slice(start, end).trim() : content.replaceAll('""', '"'));
    start = end + 1;
  }
  return cells;
}

/** CSV cells are untyped, so text that looks like a number or a JSON array is parsed as one. */
function parseCell(cell: string): Json | undefined {
  if (cell === '') return undefined;
  if (cell === 'nil') return null;
  if (isRounded(cell)) return cell;
  // Up to 15 digits are exact. `007` and other numbers with leading zeros remain text.
  if (!/^(-?(0|[1-9]\d{0,14})(\.\d+)?|true|false|null|[[{].*)$/s.test(cell)) return cell;
  try {
    return JSON.parse(cell) as Json;
  } catch {
    // Text that only looks like JSON, such as `[draft]`.
    return cell;
  }
}
