import { holds, undecided } from '../../verdict.ts';
import { counter, getAmount, getInitialValue, getReadValue } from '../counter.ts';
import type { ModelOptions, ModelVerdict, ObjectHistory, ObjectModel } from '../object-model.ts';
import { createBrokenVerdict, createVacuousVerdict, judgeEach, locateOperation } from '../verdicts.ts';
import { endsWithFinalReads, NO_FINAL_READ } from './broadcast.ts';

/**
 * The model of Maelstrom's counter workloads: each final read must equal the sum of all acknowledged adds, plus
 * any subset of the adds with an unknown outcome. Source: `checker` in maelstrom/workload/pn_counter.clj.
 */
export const pnCounter = {
  name: 'pn-counter',
  claim: 'every final read has the sum of the adds that happened',
  verbs: counter.verbs,
  initialType: 'a number',
  autoDetect: (operations) => endsWithFinalReads(operations) && counter.autoDetect(operations),
  judge: (histories, options) => judgeEach(histories, (operations) => judgeFinalSums(operations, options)),
} as const satisfies ObjectModel;

export const gCounter = {
  ...pnCounter,
  name: 'g-counter',
  autoDetect: () => false,
} as const satisfies ObjectModel;

function judgeFinalSums(operations: ObjectHistory, options: ModelOptions): ModelVerdict {
  const adds = operations.filter(({ f, outcome }) => f !== 'read' && outcome !== 'failed');
  const acknowledgedSum = adds
    .filter(({ outcome }) => outcome === 'ok')
    .reduce((sum, add) => sum + getAmount(add), getInitialValue(options));
  const reads = operations.filter((read) => read.final && getReadValue(read) !== undefined);
  if (reads.length === 0) return undecided(NO_FINAL_READ);
  const ranges = listPossibleSums(adds.filter(({ outcome }) => outcome === 'unknown').map(getAmount));
  if (ranges === undefined) return undecided('the adds with an unknown outcome have too many possible sums');
  for (const read of reads) {
    const value = getReadValue(read) ?? 0;
    const excess = value - acknowledgedSum;
    if (ranges.some(([min, max]) => excess >= min && excess <= max && Number.isInteger(excess - min)))
      continue;
    const [min, max] = [acknowledgedSum + (ranges[0]?.[0] ?? 0), acknowledgedSum + (ranges.at(-1)?.[1] ?? 0)];
    const expected =
      min === max ? `${min}` : `${min} to ${max}, depending on which unacknowledged adds took effect`;
    const { who, when } = locateOperation(read, options);
    // An add of the same size as the error may have been lost or applied twice.
    const suspect = adds.find((add) => Math.abs(getAmount(add)) === Math.abs(excess));
    return createBrokenVerdict(
      'wrong sum',
      `${who} counts ${value} in the end (${when}); expected ${expected}`,
      [suspect, read],
    );
  }
  return adds.length === 0 ? createVacuousVerdict(operations, 'nothing was added to the counter') : holds;
}

/** The numbers from `min` to `max`, in steps of 1. */
type Range = readonly [min: number, max: number];

const MAX_RANGES = 100_000;

/** Returns the sums of all subsets of `amounts` in ascending ranges, or undefined above `MAX_RANGES`. */
function listPossibleSums(amounts: readonly number[]): readonly Range[] | undefined {
  let ranges: Range[] = [[0, 0]];
  for (const amount of amounts) {
    const shifted = ranges.map(([min, max]): Range => [min + amount, max + amount]);
    const sorted = [...ranges, ...shifted].sort((a, b) => a[0] - b[0]);
    ranges = [];
    for (const [min, max] of sorted) {
      const last = ranges.at(-1);
      if (last === undefined || min > last[1] + 1 || !Number.isInteger(min - last[0]))
        ranges.push([min, max]);
      else ranges[ranges.length - 1] = [last[0], Math.max(last[1], max)];
    }
    if (ranges.length > MAX_RANGES) return undefined;
  }
  return ranges;
}
