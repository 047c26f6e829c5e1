import type { Paint } from './paint.ts';

/** A cell of a terminal table. */
export interface Cell {
  readonly text: string;
  /** Applies color. It is separate from `text` so that escape codes do not count toward the width. */
  readonly paint?: (text: string) => string;
  /** Whether the cell is right-aligned. */
  readonly right?: boolean;
}

export type LabeledRow = readonly [label: string, text: string];

/** As the first cell of a row, indents it by one column gap. */
export const INDENT_CELL: Cell = { text: '' };
const COLUMN_GAP = '  ';

/** Returns a check mark or a cross, or a dash if there was nothing to judge. */
export function createStatusCell(hasPassed: boolean | undefined, paint: Paint): Cell {
  if (hasPassed === undefined) return { text: '–', paint: paint.faint };
  return hasPassed ? { text: '✓', paint: paint.good } : { text: '✗', paint: paint.bad };
}

/**
 * Formats rows as aligned columns, each as wide as its widest cell, with no trailing spaces. Width is
 * measured in code points, so the output is the same on every machine.
 */
export function formatTable(rows: readonly (readonly Cell[])[]): readonly string[] {
  const columnCount = rows.reduce((max, row) => Math.max(max, row.length), 0);
  const widths = Array.from({ length: columnCount }, (_, column) =>
    rows.reduce((max, row) => Math.max(max, measureWidth(row[column]?.text ?? '')), 0),
  );
  return rows.map((row) => formatRow(row, widths));
}

/** Formats an indented table of two columns, with faint labels. */
export function formatLabeledRows(rows: readonly LabeledRow[], paint: Paint): readonly string[] {
  return formatTable(
    rows.map(([label, text]) => [INDENT_CELL, { text: label, paint: paint.faint }, { text }]),
  );
}

function formatRow(row: readonly Cell[], widths: readonly number[]): string {
  return row
    .map((cell, column) => {
      const styledText = cell.paint === undefined ? cell.text : cell.paint(cell.text);
      const padding = ' '.repeat((widths[column] ?? 0) - measureWidth(cell.text));
      if (cell.right === true) return padding + styledText;
      return column === row.length - 1 ? styledText : styledText + padding;
    })
    .join(COLUMN_GAP)
    .trimEnd();
}

/** Returns the display width of a text, counting one column per code point. */
export function measureWidth(text: string): number {
  return [...text].length;
}
