import test from 'ava';
import { Dice, openStream } from '../../../src/base/lib/random.ts';
import { LastWriteWinsStore } from '../../../src/tester/maelstrom/services/last-write-wins-store.ts';
import {
  LinearizableStore,
  TimestampOracle,
} from '../../../src/tester/maelstrom/services/linearizable-services.ts';
import { SequentialStore } from '../../../src/tester/maelstrom/services/sequential-store.ts';
import type { Service } from '../../../src/tester/maelstrom/services/service.ts';

const SEEDS = Array.from({ length: 100 }, (_, seed) => seed);
const diceOf = (seed: number) => new Dice(openStream(seed, 'service'));
const write = (service: Service, value: number, client = 'n0') =>
  service.handle({ type: 'write', key: 'x', value }, client);
const read = (service: Service, client = 'n0') => service.handle({ type: 'read', key: 'x' }, client)['value'];
const cas = (service: Service, from: number, to: number, client = 'n0') =>
  service.handle({ type: 'cas', key: 'x', from, to }, client)['type'];

test('lin-kv shows each request what all earlier ones did', (t) => {
  const store = new LinearizableStore();
  t.like(store.handle({ type: 'read', key: 'x' }), { type: 'error', code: 20 });
  t.like(store.handle({ type: 'cas', key: 'x', from: 1, to: 2 }), { type: 'error', code: 20 });
  t.is(store.handle({ type: 'cas', key: 'x', from: 1, to: 2, create_if_not_exists: true })['type'], 'cas_ok');
  t.like(store.handle({ type: 'cas', key: 'x', from: 1, to: 3 }), { type: 'error', code: 22 });
  for (const value of [3, 4, 5]) {
    write(store, value, 'n1');
    t.is(read(store, 'n2'), value);
  }
});

test('seq-kv returns old values to a node that did not write them, and never goes back for one node', (t) => {
  let stale = 0;
  for (const seed of SEEDS) {
    const store = new SequentialStore(diceOf(seed));
    let last = 0;
    for (let value = 1; value <= 20; value += 1) {
      write(store, value, 'n0');
      t.is(read(store, 'n0'), value, 'a node reads its own writes');
      const seen = Number(read(store, 'n1') ?? 0);
      t.true(seen >= last, 'its reads are in order');
      if (seen < value) stale += 1;
      last = seen;
    }
  }
  t.true(stale > 0);
});

test('seq-kv lets a write that changes nothing happen in the past', (t) => {
  const hasHappened = SEEDS.some((seed) => {
    const store = new SequentialStore(diceOf(seed));
    write(store, 1, 'n1');
    cas(store, 1, 2, 'n2');
    write(store, 1, 'n1');
    return read(store, 'n2') === 2 && read(store, 'n3') === 2;
  });
  t.true(hasHappened);
});

test('lww-kv loses writes, and lets reads go back', (t) => {
  const isLost = SEEDS.some((seed) => {
    const store = new LastWriteWinsStore(diceOf(seed));
    write(store, 1);
    write(store, 2);
    return Array.from({ length: 20 }, () => read(store))
      .slice(10)
      .every((value) => value === 1);
  });
  const goesBack = SEEDS.some((seed) => {
    const store = new LastWriteWinsStore(diceOf(seed));
    for (let value = 1; value <= 5; value += 1) write(store, value);
    const [first = 0, second = 0] = [read(store), read(store)].map(Number);
    return second < first;
  });
  t.deepEqual({ isLost, goesBack }, { isLost: true, goesBack: true });
});

test('the replicas of lww-kv agree in the end', (t) => {
  for (const seed of SEEDS) {
    const store = new LastWriteWinsStore(diceOf(seed));
    for (let value = 1; value <= 5; value += 1) write(store, value);
    const reads = Array.from({ length: 60 }, () => read(store)).slice(40);
    t.is(new Set(reads).size, 1);
  }
});

test('lin-tso gives each number once and in order', (t) => {
  const oracle = new TimestampOracle();
  t.deepEqual(
    [0, 1, 2].map(() => oracle.handle({ type: 'ts' })['ts']),
    [0, 1, 2],
  );
  t.like(oracle.handle({ type: 'read' }), { type: 'error', code: 10 });
});
