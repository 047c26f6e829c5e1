import test from 'ava';
import { checkNoPanic } from '../../../src/check/recovery/panics.ts';
import { WORDING } from './made-up-run.ts';

const panic = (text, more) => ({ node: 1, tick: 500, cause: [text], ...more });

function judge(panics, harms = [], down = [], checksRecovery = true) {
  const trace = {
    panics,
    deliberateExits: [],
    lastEnds: new Map([
      [1, 500],
      [2, 500],
    ]),
    recoveryEnded: { event: { down } },
  };
  return checkNoPanic(trace, {
    listHarms: () => harms,
    identify: ({ cause }) => `${cause}`,
    checksRecovery,
    wording: WORDING,
  });
}

const passes = (...values) => judge(...values).verdict.kind === 'holds';
const EXCUSES = {
  'disk-error':
    'EIO, ENOSPC, No space left, disk full, disk is full, Input/output error, I/O error, cannot write to disk',
  'disk-stall':
    'disk full, disk is full, cannot write to disk, fsync timeout, fdatasync hangs, stalled disk, WAL sync exceeded 800 ms, Watchdog',
  'damaged-data':
    'corrupt, checksum, CRC, damaged, truncated, torn, data loss, already been bootstrapped, bad magic',
  'torn-write': 'checksum, CRC, torn',
  'wrong-clock': 'clock, time went back, time moved back, time has gone back',
};
const BUGS =
  'runtime error: x, nil pointer, NullPointerException, NoneType, NilClass, `None` value, TypeError, ReferenceError, IndexError, Cannot read properties, Cannot set property, is not a function, is not defined, out of bounds, negative WaitGroup counter, unlock of unlocked mutex, SIGSEGV';

for (const [harm, own] of Object.entries(EXCUSES))
  test(`the harm ${harm} excuses exactly the messages that name it`, (t) => {
    for (const text of [
      ...Object.values(EXCUSES),
      'fatal error, assertion failed, timed out, async task failed',
    ]
      .join(', ')
      .split(', '))
      t.is(passes([panic(text)], [harm]), own.split(', ').includes(text), text);
  });

test('no fault excuses a programming error', (t) => {
  for (const text of BUGS.split(', '))
    t.false(passes([panic(`checksum: ${text}`)], Object.keys(EXCUSES)), text);
});

test('a logged error of the disk excuses a crash for 100 ms, and only after a fault of the disk', (t) => {
  const after = (diskErrorTick, harm) => passes([panic('abort', { diskErrorTick })], [harm]);
  t.deepEqual(
    [after(400, 'disk-error'), after(399, 'disk-error'), after(400, 'torn-write')],
    [true, false, false],
  );
});

test('only the panic that keeps a host down is left to recovery, if that is checked', (t) => {
  t.true(passes([panic('a', { tick: 9 }), panic('a')], [], [1]));
  t.false(passes([panic('a')], [], [1], false));
  t.false(passes([panic('a')], [], [2]));
  t.false(passes([panic('b', { tick: 9 }), panic('a')], [], [1]));
});

test('an excused panic hides no other, and each cause is a failure of its own', (t) => {
  const first = judge(
    ['clock', 'a', 'a', 'b'].map((text) => panic(text)),
    ['wrong-clock'],
  );
  t.deepEqual(
    [first, ...first.others].map(({ verdict }) => verdict.witness.cause),
    [['a'], ['b']],
  );
  t.like(first.caveats, [{ kind: 'excused' }]);
});
