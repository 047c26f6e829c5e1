import test from 'ava';
import {
  FACT_NAMES,
  type FactName,
  FactTally,
  type FactValue,
} from '../../../../src/runner/search/sweep/fact-tally.ts';

function summarize(name: FactName, values: readonly FactValue[]) {
  const [batch, total] = [new FactTally(), new FactTally()];
  for (const [seed, value] of values.entries()) {
    const seedFacts = [{ seed, values: FACT_NAMES.map((other) => (other === name ? value : null)) }];
    batch.add({ runsWithLostKeys: 0, runsWithSplitGroup: 0, seedFacts });
  }
  total.add(JSON.parse(JSON.stringify(batch.getCounts())));
  return total.summarize()?.facts?.[name];
}

test('a crash that was never noticed counts for the median', (t) => {
  t.deepEqual(summarize('detectionTicks', [9, 'never', 30, 'never', 20]), {
    runs: 5,
    never: 2,
    median: 30,
    worst: 'never',
    best: 9,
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

test('a part of the design that differs between the seeds is said to vary', (t) => {
  const tally = new FactTally();
  for (const tokensPerNode of [4, 9, 4])
    tally.add({ runsWithLostKeys: 0, runsWithSplitGroup: 0, design: { replicas: 3, tokensPerNode } });
  t.deepEqual(tally.summarize().design, { replicas: 3, tokensPerNode: 'varies' });
});
