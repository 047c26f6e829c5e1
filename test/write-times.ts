/** Usage: write-times.ts RECORD…, for `make times`. */
import { assert } from '../src/base/lib/assert.ts';
import { readTimes, TIMES_FILE, updateTimes } from './times.ts';

const records = process.argv.slice(2);
const costs = records.flatMap((path) => [...readTimes(path).values()]);
assert(
  costs.length > 0 && costs.every(({ cpu }) => cpu >= 0),
  'tests have run, and on Linux, which tells their CPU time',
);
updateTimes(TIMES_FILE, records);
