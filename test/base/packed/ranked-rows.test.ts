import test from 'ava';
import * as fc from 'fast-check';
import { RankedRows } from '../../../src/base/packed/ranked-rows.ts';

const sortRows = (ranks: ReadonlyMap<number, number>) =>
  [...ranks].sort((a, b) => a[1] - b[1] || a[0] - b[0]).map(([row]) => row);

test('rows are yielded by rank and then by row, whatever was added and deleted', async (t) => {
  const step = fc.noBias(fc.tuple(fc.nat(2_500), fc.integer({ min: -10, max: 40 })));
  const [index, ranks] = [new RankedRows(), new Map<number, number>()];
  let mismatchCount = 0;
  for (const [seed, deletedBelow] of [-10, 0, 38, -5].entries()) {
    // Every hundredth row lies in a later chunk of the column.
    for (const [nth, rank] of await fc.sample(step, { seed, numRuns: 5_000 })) {
      const row = nth % 100 === 0 ? 40 * nth : nth;
      if (index.delete(row) !== ranks.delete(row)) mismatchCount += 1;
      if (rank < deletedBelow) continue;
      index.add(row, rank);
      ranks.set(row, rank);
    }
    const sorted = sortRows(ranks);
    t.deepEqual([index.size, index.first, [...index.from()].join()], [ranks.size, sorted[0], sorted.join()]);
    t.deepEqual(
      [...index.from((row) => index.getRank(row) < 20)].join(),
      sorted.filter((row) => (ranks.get(row) ?? 0) >= 20).join(),
    );
  }
  t.is(mismatchCount, 0);
});

test('an iteration goes on after its last row, while rows come and go', (t) => {
  const index = new RankedRows();
  for (let row = 0; row < 2_000; row += 1) index.add(row, row >> 2);
  const seen: number[] = [];
  for (const row of index.from()) {
    seen.push(row);
    index.delete(row);
    index.delete(row + 1);
    if (row === 1_000) index.add(0, 9_999);
  }
  t.deepEqual(seen, [...Array.from({ length: 1_000 }, (_, nth) => 2 * nth), 0]);
});
