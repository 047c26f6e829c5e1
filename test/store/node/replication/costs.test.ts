import test from 'ava';
import { measureCosts } from './costs.ts';

/**
 * A message takes one tick and a write to disk two. So a round that only reads takes 2 ticks, and a round that
 * writes takes 4. A round has a request to each of three replicas, and a reply from each.
 */
test('on a quiet network each level takes as many rounds as in theory', (t) => {
  const table = measureCosts().map(
    ({ level, verb, ticks, messages }) => `${level} ${verb}: ${ticks} ${messages}`,
  );
  t.deepEqual(table, [
    'one read: 2 2',
    'one put: 4 6',
    'one update: 6 12',
    'quorum read: 2 6',
    'quorum put: 4 6',
    // A conditional write first reads whether the key exists.
    'quorum update: 6 12',
    // Lynch and Shvartsman: two rounds for a write, and one for a read if a majority agrees.
    'linearizable read: 2 6',
    'linearizable put: 6 12',
    'linearizable update: 8 12',
    // Rystsov: both phases write to disk.
    'cas read: 2 6',
    'cas put: 8 12',
    'cas update: 8 12',
    'cas cas: 8 12',
  ]);
});
