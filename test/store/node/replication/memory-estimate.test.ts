import test from 'ava';
import { key as toKey } from '../../../../src/base/model/ids.ts';
import { RESERVED_PREFIX } from '../../../../src/base/model/reserved-keys.ts';
import { IndexedState } from '../../../../src/store/node/durability/indexed-state.ts';
import { RETIRED_COUNTER } from '../../../../src/store/node/replication/ballot-floor.ts';
import { recordAt } from './records.ts';

test('the key of a cell counts once, as long as a record or a promise has it', (t) => {
  const key = toKey(`${RESERVED_PREFIX}key/a`);
  const record = { ...recordAt(1), key };
  const put = { kind: 'put', record } as const;
  const drop = { kind: 'drop', key } as const;
  const promise = { kind: 'promise', key, ballot: record.version } as const;
  const retire = { ...promise, ballot: { ...record.version, counter: RETIRED_COUNTER } };
  for (const entries of [
    [promise, put, put, drop, retire],
    [put, promise, promise, retire, drop],
  ]) {
    const state = new IndexedState(RESERVED_PREFIX);
    const keyCounts = entries.map((entry) => {
      state.apply(entry);
      return Math.floor(state.getMemoryBytes() / (2 * key.length));
    });
    t.deepEqual(keyCounts, [1, 1, 1, 1, 0]);
    t.is(state.getMemoryBytes(), 0);
  }
});
