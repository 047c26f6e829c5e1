/** Matches text that a spreadsheet would treat as a formula, also with a full-width `=`, `+`, `-` or `@`. */
const FORMULA_START = /^[=+\-@\t\r\uff1d\uff0b\uff0d\uff20]/;
const BYTE_ORDER_MARK = '\uFEFF';

/**
 * Formats rows as CSV (RFC 4180). Cells that a spreadsheet would run as formulas are prefixed with an
 * apostrophe. Non-ASCII output starts with a byte order mark, which Excel needs to detect UTF-8.
 */
export function formatCsv(rows: readonly (readonly (string | number)[])[]): string {
  const text = rows.map((row) => `${row.map(formatCell).join(',')}\r\n`).join('');
  return /^[\0-\x7f]*$/.test(text) ? text : BYTE_ORDER_MARK + text;
}

function formatCell(value: string | number): string {
  if (typeof value === 'number') return String(value);
  const text = FORMULA_START.test(value) ? `'${value}` : value;
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
