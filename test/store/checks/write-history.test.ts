import test from 'ava';
import type { Key } from '../../../src/base/model/ids.ts';
import type { RareEvent } from '../../../src/sim/trace/event.ts';
import { WriteHistory } from '../../../src/store/checks/write-history.ts';

/** Returns the values that the key may have after these writes, which are given in the order of their ends. */
function listCurrent(...writes: [value: string | null, from: number, to: number, outcome?: string][]) {
  const history = new WriteHistory();
  for (const [request, [value, from, to, kind = 'ok']] of writes.entries()) {
    const operation = value === null ? { kind: 'delete', key: 'k' } : { kind: 'put', key: 'k', value };
    history.add({ kind: 'requested', request, tick: from, operation } as RareEvent);
    history.add({ kind: 'replied', request, tick: to, outcome: { kind } } as RareEvent);
  }
  return [null, 'a', 'b', 'c'].filter((value) => history.isCurrent('k' as Key, value));
}

test('a later write replaces an earlier one, and either of two overlapping writes may win', (t) => {
  t.deepEqual(listCurrent(['a', 1, 2], ['b', 3, 4]), ['b']);
  t.deepEqual(listCurrent(['a', 1, 2], ['b', 2, 4]), ['a', 'b']);
  t.deepEqual(listCurrent(['a', 2, 3], ['b', 4, 5], ['c', 1, 9]), ['b', 'c']);
  t.deepEqual(listCurrent(['a', 1, 2], [null, 3, 4]), [null]);
  t.deepEqual(listCurrent(['a', 1, 2], ['b', 3, 4], ['a', 5, 6]), ['a']);
});

test('a write of unknown fate may take effect at any time, and a failed one never', (t) => {
  t.deepEqual(listCurrent(['a', 1, 2, 'unknown']), [null, 'a']);
  t.deepEqual(listCurrent(['a', 1, 2, 'unknown'], ['b', 3, 4]), ['a', 'b']);
  t.deepEqual(listCurrent(['a', 1, 2], ['b', 3, 4, 'failed']), ['a']);
});
