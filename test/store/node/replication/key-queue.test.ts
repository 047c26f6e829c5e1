import test from 'ava';
import { key } from '../../../../src/base/model/ids.ts';
import { KeyQueue } from '../../../../src/store/node/replication/key-queue.ts';

test('each key has its own queue in order of arrival, and leaving early holds up nobody', (t) => {
  const turns = new KeyQueue<string>();
  const [a, b] = [key('a'), key('b')];
  t.deepEqual(
    ['one', 'two', 'three', 'one'].map((name) => turns.enter(a, name)),
    [true, false, false, true],
  );
  t.true(turns.enter(b, 'two'));
  t.deepEqual([turns.leave(a, 'two'), turns.leave(a, 'nobody')], [undefined, undefined]);
  t.is(turns.leave(a, 'one'), 'three');
  t.is(turns.leave(a, 'three'), undefined);
  t.true(turns.enter(a, 'two'));
});
