import test from 'ava';
import { assert, InvariantError, must, unreachable } from '../../../src/base/lib/assert.ts';

test('a true assertion does nothing, and a false one throws', (t) => {
  t.notThrows(() => assert(true, 'fine'));
  t.throws(() => assert(false, 'the ring is empty'), {
    instanceOf: InvariantError,
    message: 'the ring is empty',
  });
});

test('must returns any defined value, and names a missing one', (t) => {
  t.is(must(0, 'counter'), 0);
  t.is(must(null, 'gap'), null);
  t.throws(() => must(undefined, 'replica'), { instanceOf: InvariantError, message: 'missing replica' });
});

test('unreachable shows the variant in its message', (t) => {
  const variant = { kind: 'surprise' } as never;
  t.throws(() => unreachable(variant), { instanceOf: InvariantError, message: /surprise/ });
});
