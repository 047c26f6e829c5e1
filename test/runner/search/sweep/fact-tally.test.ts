import test from 'ava';
import { type FactName, FactTally, type FactValue } from '../../../../src/runner/search/sweep/fact-tally.ts';

function summarize(name: FactName, values: readonly FactValue[]) {
  const [batch, total] = [new FactTally(), new FactTally()];
  for (const value of values)
    batch.add({ runsWithLostKeys: 0, runsWithSplitGroup: 0, values: [[name, value, 1]] });
  total.add(JSON.parse(JSON.stringify(batch.getCounts())));
  return total.summarize()?.facts?.[name];
}

test('a crash that was never noticed counts for the median', (t) => {
  t.deepEqual(summarize('detectionTicks', [9, 'never', 30, 'never', 20]), {
    runs: 5,
    never: 2,
    median: 30,
    worst: 'never',
  });
  t.like(summarize('detectionTicks', [9, 'never']), { median: 'never' });
});

test('the worst share of successes is the lowest', (t) => {
  t.like(summarize('successShare', [1, 0.5, 0.9, 1]), { median: 0.9, worst: 0.5 });
});

test('the smallest seed with lost keys is kept, in whichever order the batches arrive', (t) => {
  const tally = new FactTally();
  for (const seed of [7, undefined, 3, 9])
    tally.add({ runsWithLostKeys: seed ? 1 : 0, runsWithSplitGroup: 0, seedWithLostKeys: seed });
  t.deepEqual(tally.summarize(), { runsWithLostKeys: 3, runsWithSplitGroup: 0, seedWithLostKeys: 3 });
});
