import { type Json, tryParseJson } from '../../base/lib/json.ts';
import { LIMITS, LimitError, requireShallow } from '../../base/lib/limits.ts';
import { LineSplitter } from '../../base/lib/line-splitter.ts';
import { wouldBeRounded } from '../../base/lib/long-numbers.ts';
import type { EventTable } from '../history/event-table.ts';
import { findCanonicalName } from '../history/field-names.ts';
import { HistoryError } from '../history/history-error.ts';
import { CsvRow } from './csv-row.ts';
import type { FormatReader } from './format-reader.ts';
import { addRecord } from './record.ts';

const DURATION_FIELDS = ['duration', 'nanoseconds', 'microseconds', 'milliseconds', 'seconds'] as const;
const TIME_FIELDS: readonly (string | undefined)[] = ['time', 'callTime', 'returnTime', ...DURATION_FIELDS];
const DELIMITERS = [',', ';', '\t', '|'] as const;
const QUOTE_ADVICE = 'put the whole cell in quotes, and double each quote within it';

/**
 * Returns the delimiter if `header` looks like the header row of a CSV history, and undefined otherwise. A
 * header needs an operation column, plus either an event type or the operation's timing.
 */
export function findDelimiter(header: string): string | undefined {
  return DELIMITERS.find((delimiter) => {
    const canonicalNames = new CsvRow(delimiter, header).cells.map(findCanonicalName);
    const isTimed =
      canonicalNames.includes('callTime') ||
      (canonicalNames.includes('time') && DURATION_FIELDS.some((name) => canonicalNames.includes(name)));
    return canonicalNames.includes('operation') && (canonicalNames.includes('type') || isTimed);
  });
}

/** Reads a history in CSV (RFC 4180) into an `EventTable`. Lines before the header row are noted. */
export class CsvReader implements FormatReader {
  readonly #table: EventTable;
  readonly #lines: LineSplitter;
  #delimiter = '';
  #columnNames: readonly string[] = [];
  #isTimeColumn: readonly boolean[] = [];
  /** True once the delimiter or a time has shown that a comma in a number is a decimal comma. */
  #hasDecimalComma = false;
  /** Whether the current line is the last, and has no line end. */
  #isUnterminated = false;
  /** The row that is being read. `swallowed` is a later line of it that looks like a row of its own. */
  #open: { readonly row: CsvRow; readonly line: number; length: number; swallowed?: string } | undefined;

  constructor(table: EventTable, firstLineNumber: number) {
    this.#table = table;
    this.#lines = new LineSplitter((line, lineNumber) => this.#addLine(line, lineNumber), firstLineNumber);
  }

  push(chunk: string): void {
    this.#lines.push(chunk);
  }

  finish(): void {
    this.#isUnterminated = this.#lines.rest.trim() !== '';
    this.#lines.finish();
    if (this.#open === undefined) return;
    if (this.#open.swallowed !== undefined || this.#table.size === 0 || !this.#isUnterminated)
      throw new HistoryError(this.#open.line, `a quote begins a cell, and is never closed; ${QUOTE_ADVICE}`);
    this.#table.isTruncated = true;
  }

  /** Returns true if an unterminated last line reaches the last column, so it was probably not cut off. */
  #hasLastCell(cells: readonly string[]): boolean {
    const lastCell = cells[this.#columnNames.length - 1];
    // Only files with one row per operation are ordered by time. There, an operation that never returned has
    // an empty last cell.
    return this.#table.isOrderedByTime ? lastCell !== undefined : (lastCell ?? '') !== '';
  }

  #addLine(line: string, lineNumber: number): void {
    if (this.#open === undefined) {
      if (line.trim() === '') return;
      this.#delimiter ||= findDelimiter(line) ?? '';
      if (this.#delimiter === '') return this.#table.unread.add('text', line, lineNumber);
      this.#open = { row: new CsvRow(this.#delimiter, line), line: lineNumber, length: 0 };
    } else {
      this.#open.row.addLine(line);
      const { length } = this.#columnNames;
      if (line.split(this.#delimiter, length).length === length) this.#open.swallowed ??= line;
    }
    this.#open.length += line.length + 1;
    const { row, line: firstLine, length, swallowed } = this.#open;
    if (length > LIMITS.record)
      throw new LimitError(`a row of more than ${LIMITS.record} characters`, firstLine);
    if (row.hasStrayQuote) {
      const hasAllCells = [0, row.cells.length].includes(this.#columnNames.length);
      if (lineNumber !== firstLine || !row.isComplete || !hasAllCells)
        throw new HistoryError(firstLine, `text follows the closing quote of a cell; ${QUOTE_ADVICE}`);
      this.#table.unread.add('quotes', line, lineNumber);
    }
    if (!row.isComplete) return;
    this.#open = undefined;
    if (swallowed !== undefined) this.#table.unread.add('rows', swallowed, firstLine);
    if (this.#isUnterminated && this.#table.size > 0 && !this.#hasLastCell(row.cells))
      this.#table.isTruncated = true;
    else this.#addRow(row.cells, firstLine);
  }

  /** Takes the first row as the column names, and adds all later ones. */
  #addRow(cells: readonly string[], lineNumber: number): void {
    if (this.#columnNames.length === 0) {
      // `addRecord` looks up `type` by its exact name. It resolves the spelling of the other columns itself.
      this.#columnNames = cells.map((name) => (findCanonicalName(name) === 'type' ? 'type' : name));
      this.#isTimeColumn = this.#columnNames.map((name) => TIME_FIELDS.includes(findCanonicalName(name)));
      this.#hasDecimalComma = this.#delimiter === ';';
      return;
    }
    const fields: { [name: string]: Json } = {};
    for (const [column, cell] of cells.entries()) {
      const value = this.#isTimeColumn[column] ? this.#parseTimeCell(cell) : parseCell(cell);
      if (value === undefined) continue;
      requireShallow(value, lineNumber);
      if (column >= this.#columnNames.length) this.#table.unread.add('cells', cell, lineNumber);
      fields[this.#columnNames[column] ?? ''] = value;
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
