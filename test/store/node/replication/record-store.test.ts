import test from 'ava';
import { InvariantError } from '../../../../src/base/lib/assert.ts';
import { key, nodeId } from '../../../../src/base/model/ids.ts';
import { WriteAheadLog } from '../../../../src/store/node/durability/write-ahead-log.ts';
import { DRILL } from '../../../../src/store/node/profiles.ts';
import { RecordStore } from '../../../../src/store/node/replication/record-store.ts';
import { EMPTY_LOG } from '../empty-log.ts';
import { RecordedEffects } from '../recorded-effects.ts';
import { recordAt, SOME_KEY } from './records.ts';

test('keys are listed in order, also while there get to be more than are sorted at once', (t) => {
  const log = new WriteAheadLog(EMPTY_LOG, DRILL);
  const store = new RecordStore(log);
  const effects = new RecordedEffects();
  const count = 200_002;
  let last = -1;
  for (let number = count; number > 0; number -= 1) {
    const version = { counter: 1, writer: nodeId(1), incarnation: 1 };
    store.put({ key: key(`k${1_000_000 + number}`), version, value: 'v' }, effects);
    for (const effect of effects.take()) if (effect.kind === 'append') last = effect.index;
    log.markDurable(last, effects);
  }
  const listed = Array.from(store.recordsFrom('k1000002'), (record) => record.key);
  t.is(listed.length, count - 1);
  t.deepEqual(listed.slice(0, 2), ['k1000002', 'k1000003']);
  t.true(listed.every((name, at) => at === 0 || name > (listed[at - 1] ?? '')));
});

test('a record below the stored one or below a promise is an assertion, and so is a lower promise', (t) => {
  const store = new RecordStore(new WriteAheadLog(EMPTY_LOG, DRILL));
  const effects = new RecordedEffects();
  store.put(recordAt(5), effects);
  t.throws(() => store.put(recordAt(4), effects), { instanceOf: InvariantError, message: /newer one/ });
  store.promise(SOME_KEY, recordAt(9).version, effects);
  t.throws(() => store.put(recordAt(8), effects), { message: /below a promised ballot/ });
  t.throws(() => store.promise(SOME_KEY, recordAt(8).version, effects), { message: /below an earlier one/ });
});
