import { measureNoise } from '../../../../src/tester/race/check/noise.ts';
import type { DataRules } from '../../../../src/tester/race/check/normalize.ts';
import { type TableChange, toRow } from '../../../../src/tester/services/traffic/stored-data.ts';

export function change(
  name: string,
  added: readonly object[],
  removed: readonly object[] = [],
  fields: Partial<TableChange> = {},
): TableChange {
  return {
    name,
    added: added.map(toRow),
    removed: removed.map(toRow),
    earlierCount: removed.length,
    ...fields,
  };
}

/** Returns the rules that follow from a run and its control. */
export function measure(
  run: readonly TableChange[] = [],
  control = run,
  given: readonly string[] = [],
): DataRules {
  const isGiven = (text: string) => given.includes(text);
  return { noise: measureNoise(run, control, 'all', isGiven), ignored: [], logs: [], isGiven };
}
