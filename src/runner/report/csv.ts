/** The signs that begin a formula in a spreadsheet, also in their full-width forms. */
const SIGN = /[=+\-@\uff1d\uff0b\uff0d\uff20]/.source;
/**
 * Matches where a formula would begin. A spreadsheet that splits only at semicolons or tabs ignores the quotes of our
 * cells, so for it a cell may also begin after one of those, or after a line break.
 */
const FORMULA_START = new RegExp(`^(?=${SIGN}|[\\t\\r])|(?<=[;\\t\\r\\n])(?=[ "]*${SIGN})`, 'g');
const BYTE_ORDER_MARK = '\uFEFF';

export type CsvRow = readonly (string | number)[];

/**
 * Formats rows as CSV (RFC 4180). What a spreadsheet would run as a formula is prefixed with an apostrophe.
 * Non-ASCII output starts with a byte order mark, which Excel needs to detect UTF-8.
 */
export function formatCsv(rows: readonly CsvRow[]): string {
  const text = rows.map(formatCsvRow).join('');
  return chooseByteOrderMark(text) + text;
}

/** For a file that is written row by row. */
export function formatCsvRow(row: CsvRow): string {
  return `${row.map(formatCell).join(',')}\r\n`;
}

/** Returns what must precede a CSV file that contains this text. */
export function chooseByteOrderMark(text: string): string {
  return /^[\0-\x7f]*$/.test(text) ? '' : BYTE_ORDER_MARK;
}

function formatCell(value: string | number): string {
  if (typeof value === 'number') return String(value);
  const text = value.replace(FORMULA_START, "'");
  // By default, LibreOffice splits at semicolons and tabs as well as at commas.
  return /[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
