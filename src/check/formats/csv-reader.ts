import { type Json, tryParseJson } from '../../base/lib/json.ts';
import { wouldBeRounded } from '../../base/lib/long-numbers.ts';
import type { EventTable } from '../history/event-table.ts';
import { findCanonicalName } from '../history/field-names.ts';
import { type FormatReader, isTruncatedRecord, LineSplitter } from './format-reader.ts';
import { addRecord } from './record.ts';

const DURATION_FIELDS = ['duration', 'nanoseconds', 'microseconds', 'milliseconds', 'seconds'] as const;
const TIME_FIELDS: readonly (string | undefined)[] = ['time', 'callTime', 'returnTime', ...DURATION_FIELDS];
const DELIMITERS = [',', ';', '\t', '|'] as const;

/**
 * Returns the delimiter if `header` looks like the header row of a CSV history, and undefined otherwise. A
 * header needs an operation column, plus either an event type or the operation's timing.
 */
export function findDelimiter(header: string): string | undefined {
  return DELIMITERS.find((delimiter) => {
    const canonicalNames = splitCells(header, delimiter).map(findCanonicalName);
    const isTimed =
      canonicalNames.includes('callTime') ||
      (canonicalNames.includes('time') && DURATION_FIELDS.some((name) => canonicalNames.includes(name)));
    return canonicalNames.includes('operation') && (canonicalNames.includes('type') || isTimed);
  });
}

/** Reads a history in CSV (RFC 4180) into an `EventTable`. Lines before the header row are skipped. */
export class CsvReader implements FormatReader {
  readonly #table: EventTable;
  readonly #lines: LineSplitter;
  #delimiter = '';
  #columnNames: readonly string[] = [];
  #isTimeColumn: readonly boolean[] = [];
  /** True once the delimiter or a time has shown that a comma in a number is a decimal comma. */
  #hasDecimalComma = false;
  /** The lines buffered so far of a record whose quoted cell spans several lines. */
  #pendingRecord = '';
  /** The line number where the current record starts. */
  #recordLine = 0;

  constructor(table: EventTable, firstLineNumber: number) {
    this.#table = table;
    this.#lines = new LineSplitter((line, lineNumber) => this.#addLine(line, lineNumber), firstLineNumber);
  }

  push(chunk: string): void {
    this.#lines.push(chunk);
  }

  finish(): void {
    const { rest } = this.#lines;
    // A last line without a newline was cut off, unless it is complete.
    if (rest.trim() !== '' && isTruncatedRecord(this.#table, rest) && !this.#hasLastCell(rest)) {
      this.#table.isTruncated = true;
      return;
    }
    this.#lines.finish();
    if (this.#pendingRecord !== '') this.#parseRecord(this.#pendingRecord, this.#recordLine);
  }

  /** Returns true if an unterminated last line reaches the last column, so it was probably not cut off. */
  #hasLastCell(record: string): boolean {
    const lastCell = splitCells(record, this.#delimiter)[this.#columnNames.length - 1];
    // Only files with one row per operation are ordered by time. There, an operation that never returned has
    // an empty last cell.
    return this.#table.isOrderedByTime ? lastCell !== undefined : (lastCell ?? '') !== '';
  }

  #addLine(line: string, lineNumber: number): void {
    const record = this.#pendingRecord === '' ? line : `${this.#pendingRecord}\n${line}`;
    if (this.#pendingRecord === '') this.#recordLine = lineNumber;
    // An odd number of quotes means that a quoted cell continues on the next line.
    const isComplete = record.split('"').length % 2 === 1;
    this.#pendingRecord = isComplete ? '' : record;
    if (isComplete && record.trim() !== '') this.#parseRecord(record, this.#recordLine);
  }

  /** Takes the first record that looks like a header as the column names, and adds all later ones. */
  #parseRecord(record: string, lineNumber: number): void {
    if (this.#columnNames.length === 0) {
      const delimiter = findDelimiter(record);
      if (delimiter === undefined) return;
      this.#delimiter = delimiter;
      // `addRecord` looks up `type` by its exact name. It resolves the spelling of the other columns itself.
      this.#columnNames = splitCells(record, delimiter).map((name) =>
        findCanonicalName(name) === 'type' ? 'type' : name,
      );
      this.#isTimeColumn = this.#columnNames.map((name) => TIME_FIELDS.includes(findCanonicalName(name)));
      this.#hasDecimalComma = delimiter === ';';
      return;
    }
    const fields: { [name: string]: Json } = {};
    for (const [column, cell] of splitCells(record, this.#delimiter).entries()) {
      const value = this.#isTimeColumn[column] ? this.#parseTimeCell(cell) : parseCell(cell);
      if (value !== undefined) fields[this.#columnNames[column] ?? ''] = value;
    }
    if (Object.keys(fields).length > 0) addRecord(this.#table, fields, lineNumber);
  }

  /** Also reads numbers as spreadsheets write them. `1,234` stays a text while its comma may mean either. */
  #parseTimeCell(cell: string): Json | undefined {
    if (/^[1-9]\d{0,2}((,\d{3}){2,}(\.\d+)?|,\d{3}\.\d+)$/.test(cell))
      return parseCell(cell.replaceAll(',', ''));
    if (!/^-?\d+([.,]\d+)?(e[+-]?\d+)?$/i.test(cell)) return parseCell(cell);
    this.#hasDecimalComma ||= cell.includes(',') && !/^-?[1-9]\d{0,2},\d{3}$/.test(cell);
    const text = this.#hasDecimalComma ? cell.replace(',', '.') : cell;
    return /e/i.test(text) ? Number(text) : parseCell(text);
  }
}

function splitCells(record: string, delimiter: string): readonly string[] {
  const cells: string[] = [];
  for (let start = 0; start <= record.length; ) {
    // In a quoted cell, "" is an escaped quote.
    const quoted = record.charAt(start) === '"' ? /^"((?:[^"]|"")*)"/.exec(record.slice(start)) : null;
    const [quotedCell = '', content = ''] = quoted ?? [];
    const delimiterIndex = record.indexOf(delimiter, start + quotedCell.length);
    const end = delimiterIndex < 0 ? record.length : delimiterIndex;
    cells.push(quoted === null ? record.slice(start, end).trim() : content.replaceAll('""', '"'));
    start = end + 1;
  }
  return cells;
}

/** CSV cells are untyped, so this parses any cell that looks like JSON. An empty cell is undefined. */
function parseCell(cell: string): Json | undefined {
  if (cell === '') return undefined;
  // Clojure and Go print null as `nil`. A number that a double would round stays a string.
  if (cell === 'nil') return null;
  if (wouldBeRounded(cell)) return cell;
  // Numbers with more than 15 integer digits or with leading zeros (`007`) stay strings.
  if (!/^(-?(0|[1-9]\d{0,14})(\.\d+)?|true|false|null|[[{].*)$/s.test(cell)) return cell;
  // Text that only looks like JSON, such as `[draft]`, stays a string.
  const value = tryParseJson(cell) as Json | undefined;
  return value === undefined ? cell : value;
}
