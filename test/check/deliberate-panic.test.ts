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

test('an error of the disk in the log excuses an abort just after it, but no later one and no nil dereference', (t) => {
  const judge = (tick, text) =>
    checkNoPanic(
      { panics: [{ node: 1, tick, diskErrorTick: 5, cause: [text] }] },
      { listHarms: () => ['disk-error'], wording: { name: String, time: String } },
    ).verdict.kind;
  t.deepEqual(
    [judge(18, 'signal 6'), judge(500, 'signal 6'), judge(18, 'nil pointer')],
    ['holds', 'broken', 'broken'],
  );
});
