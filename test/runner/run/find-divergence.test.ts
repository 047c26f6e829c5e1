import test from 'ava';
import type { DigestedEvent, RunDigests } from '../../../src/runner/run/find-divergence.ts';
import {
  findDigestDivergence,
  findDivergingRange,
  findVisibleDivergence,
} from '../../../src/runner/run/find-divergence.ts';

/** Creates the digests of a run with a checkpoint after every fourth event. Each letter is one digest. */
function run(checkpoints: string, digest: string, events: number): RunDigests {
  const list = [...checkpoints].map((letter, i) => ({ events: (i + 1) * 4, tick: i, digest: letter }));
  return { digest, events, checkpoints: list };
}

const lines = (events: readonly string[], first = 1): DigestedEvent[] =>
  events.map((event, i) => ({ event: first + i, digest: event, text: event.slice(0, 1) }));

test('runs with equal digests have no diverging range', (t) => {
  t.is(findDivergingRange(run('ab', 'z', 9), run('ab', 'z', 9)), undefined);
});

test('the diverging range lies between the last equal checkpoint and the first different one', (t) => {
  t.deepEqual(findDivergingRange(run('abc', 'y', 13), run('abx', 'z', 13)), { from: 8, to: 12 });
  t.deepEqual(findDivergingRange(run('abc', 'y', 13), run('xyz', 'z', 13)), { from: 0, to: 4 });
});

test('after the last common checkpoint, the diverging range ends with the longer run', (t) => {
  t.deepEqual(findDivergingRange(run('ab', 'y', 9), run('ab', 'z', 11)), { from: 8, to: 11 });
  t.deepEqual(findDivergingRange(run('ab', 'y', 9), run('abc', 'z', 13)), { from: 8, to: 13 });
  t.deepEqual(findDivergingRange(run('', 'y', 3), run('', 'z', 3)), { from: 0, to: 3 });
});

test('the first divergence is the first event after which the digests differ', (t) => {
  const here = lines(['a1', 'b1', 'c1'], 5);
  t.is(findDigestDivergence(here, here), undefined);
  t.deepEqual(findDigestDivergence(here, lines(['a1', 'x1', 'c2'], 5)), { event: 6, here: 'b', there: 'x' });
});

test('the first visible divergence may follow the first different digest', (t) => {
  const here = lines(['a1', 'b1', 'c1']);
  const there = lines(['a1', 'b2', 'x2']);
  t.deepEqual(findDigestDivergence(here, there), { event: 2, here: 'b', there: 'b' });
  t.deepEqual(findVisibleDivergence(here, there), { event: 3, here: 'c', there: 'x' });
});

test('a shorter run diverges at its end', (t) => {
  t.deepEqual(findDigestDivergence(lines(['a']), lines(['a', 'b'])), {
    event: 2,
    here: undefined,
    there: 'b',
  });
});
