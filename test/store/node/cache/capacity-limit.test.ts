import test from 'ava';
import { key, nodeId } from '../../../../src/base/model/ids.ts';
import { CapacityLimit } from '../../../../src/store/node/cache/capacity-limit.ts';
import { WriteAheadLog } from '../../../../src/store/node/durability/write-ahead-log.ts';
import { DRILL } from '../../../../src/store/node/profiles.ts';
import { RECORD_BYTES } from '../../../../src/store/node/replication/memory-estimate.ts';
import { RecordStore } from '../../../../src/store/node/replication/record-store.ts';
import { EMPTY_LOG } from '../empty-log.ts';
import { RecordedEffects } from '../recorded-effects.ts';

class FullReplica {
  readonly effects = new RecordedEffects();
  readonly log = new WriteAheadLog(EMPTY_LOG, DRILL);
  readonly store = new RecordStore(this.log);
  readonly capacity: CapacityLimit;
  #counter = 0;
  #index = -1;

  constructor(limits: object = { capacityEntries: 2, capacityBytes: 20 }) {
    this.capacity = new CapacityLimit({ ...DRILL, ...limits }, this.store);
  }

  /** @returns the keys that are evicted for it */
  put(name: string, value: string | null): readonly string[] {
    this.#counter += 1;
    const version = { counter: this.#counter, writer: nodeId(1), incarnation: 1 };
    this.store.put({ key: key(name), version, value }, this.effects);
    this.#sync();
    this.capacity.evict(this.effects);
    const notes = this.#sync();
    return notes;
  }

  #sync(): readonly string[] {
    const effects = this.effects.take();
    for (const effect of effects) if (effect.kind === 'append') this.#index = effect.index;
    this.log.markDurable(this.#index, this.effects);
    return effects.flatMap((effect) =>
      effect.kind === 'note' && effect.note.kind === 'record-evicted' ? [effect.note.key] : [],
    );
  }
}

test('the least recently used value is evicted, without a tombstone', (t) => {
  const replica = new FullReplica();
  replica.put('a', '1');
  replica.put('b', '1');
  replica.capacity.recordUse(key('a'));
  t.deepEqual(replica.put('c', '1'), ['b']);
  t.deepEqual(replica.store.keys(), ['a', 'c']);
  t.is(replica.store.getDurable(key('b')), undefined);
});

test('bytes count too, and a value larger than the limit is evicted alone', (t) => {
  const replica = new FullReplica();
  replica.put('a', '123456789');
  t.deepEqual(replica.put('b', '123456789012'), ['a']);
  t.deepEqual(replica.put('c', 'x'.repeat(30)), ['c']);
});

test('tombstones are never evicted and do not count', (t) => {
  const replica = new FullReplica();
  for (const name of ['a', 'b', 'c', 'd']) t.deepEqual(replica.put(name, null), []);
  t.deepEqual(replica.put('e', '1'), []);
  t.is(replica.store.keys().length, 5);
});

test('an eviction spares a key whose deletion is not durable yet', (t) => {
  const { store, log, capacity, effects } = new FullReplica();
  for (const [counter, name] of ['a', 'b', 'c', 'a'].entries()) {
    const version = { counter, writer: nodeId(1), incarnation: 1 };
    store.put({ key: key(name), version, value: counter === 3 ? null : 'v' }, effects);
  }
  log.markDurable(2, effects);
  capacity.evict(effects);
  log.markDurable(4, effects);
  t.is(store.getDurable(key('a'))?.value, null);
});

test('values are evicted at the memory limit, far below the capacity', (t) => {
  const replica = new FullReplica({ capacityEntries: 1_000, maxMemoryBytes: 2.5 * RECORD_BYTES });
  t.deepEqual(
    ['a', 'b', 'c', 'd'].map((name) => replica.put(name, '1')),
    [[], [], ['a'], ['b']],
  );
});

test('after a restart the earlier writes are evicted first, and the floor is still there', (t) => {
  const replica = new FullReplica({ capacityEntries: 2 });
  for (const name of ['z', 'y', 'x']) replica.put(name, '1');
  const store = new RecordStore(
    new WriteAheadLog({ entries: replica.log.state.toEntries(), nextIndex: 9 }, DRILL),
  );
  t.like(store.evictionFloor.getTombstone(key('z')), { value: null, version: { counter: 1, expired: true } });
  new CapacityLimit({ ...DRILL, capacityEntries: 1 }, store).evict(replica.effects);
  t.deepEqual(store.keys(), ['x']);
});
