import test from 'ava';
import { checkNoPanic } from '../../src/check/recovery/panics.ts';

test('a replica of Redis may stop over a write that fails, but only if its disk has had a fault', (t) => {
  const cause = ['Guru Meditation: Replica was unable to write command to disk. #server.c:3890', 'signal 6'];
  const judge = (harms) =>
    checkNoPanic(
      { panics: [{ node: 1, tick: 5, cause }] },
      { listHarms: () => harms, wording: { name: String, time: String } },
    ).verdict.kind;
  t.deepEqual([judge(['disk-error']), judge([])], ['holds', 'broken']);
});
