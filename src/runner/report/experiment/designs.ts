/** Says which design the rows of an experiment have run. */

import type { Design } from '../../run/simulate.ts';
import { formatStatedValues } from '../../run/variation.ts';
import type { SweptTestcaseReport } from '../sweep-result.ts';

/** Whether the second row has another detector although no flag says so. Its figures then continue no curve. */
export function hasSilentChange(first: SweptTestcaseReport, second: SweptTestcaseReport): boolean {
  return second.set?.['detector'] === undefined && first.design?.detector !== second.design?.detector;
}

/** Returns a note with all values of each field, and a note for each detector that came with the size. */
export function formatDesigns(rows: readonly SweptTestcaseReport[]): readonly string[] {
  const designs = rows.flatMap(({ design }) => design ?? []);
  const fields = Object.keys(designs[0] ?? {}) as readonly (keyof Design)[];
  if (fields.length === 0) return [];
  const texts = fields.map(
    (field) => `${field} = ${[...new Set(designs.map((one) => one[field]))].join(', ')}`,
  );
  const changes = [...Map.groupBy(rows, ({ file }) => file).values()].flatMap((ofFile) =>
    ofFile.flatMap((row, index) => {
      const isFirst = ofFile.findIndex(({ design }) => design?.detector === row.design?.detector) === index;
      return isFirst && row.design && hasSilentChange(ofFile[0] ?? row, row)
        ? `The line breaks at ${formatStatedValues(row.set).join(' ')}, where the detector becomes ${row.design.detector}. To compare sizes, set detector.`
        : [];
    }),
  );
  return [`Design: ${texts.join('; ')}.`, ...new Set(changes)];
}
