import test from 'ava';
import { key, nodeId } from '../../../../src/base/model/ids.ts';
import { OVERTAKEN_PREFIX } from '../../../../src/base/model/record.ts';
import { ticks } from '../../../../src/base/model/time.ts';
import { getKeysPerStep } from '../../../../src/store/node/core/stabilizer/key-sweep.ts';
import { disguise } from '../../../../src/store/node/durability/disguised-entry.ts';
import { RECORD_BYTES } from '../../../../src/store/node/replication/memory-estimate.ts';
import { Pair } from './pair.ts';

const [MIN_LIFE, LIFE] = [600, 6_000];
/** What a new process waits before it purges. */
const SETTLING = 140;
const SETTINGS = {
  hintLifeTicks: ticks(LIFE),
  minTombstoneTicks: ticks(MIN_LIFE),
  antiEntropyIntervalTicks: ticks(10),
  maxMemoryBytes: 10 * (RECORD_BYTES + 2),
};
const VERSION = { counter: 1, writer: nodeId(9), incarnation: 1 };

const remove = (name: string, fields = {}) => ({
  kind: 'put',
  record: { key: key(name), version: VERSION, value: null, ...fields },
});
const date = (at: number) => disguise({ kind: 'tombstone-date', date: at });

/** Tombstones with the dates 10, 20 and so on, each of which takes a tenth of the memory. */
const listTombstones = (count: number) =>
  Array.from({ length: count }, (_, index) => [remove(`k${index}`), date(10 * (index + 1))]).flat();

function compareAt(pair: Pair, at: number): void {
  pair.pass(at - pair.now);
  for (let count = 0; count < 4; count += 1) for (const number of [1, 2]) pair.round(number);
}

function open(log: readonly unknown[], settings = {}): Pair {
  const pair = new Pair([log, log], { ...SETTINGS, ...settings });
  compareAt(pair, 100);
  return pair;
}

const countKeys = (pair: Pair) => pair.nodes.map((node) => node.countKeys());

test('under memory pressure the oldest tombstones go, none before its shortest life, until half of the memory is free', (t) => {
  const pair = open(listTombstones(9));
  compareAt(pair, MIN_LIFE + 9);
  t.deepEqual(countKeys(pair), [9, 9]);
  compareAt(pair, MIN_LIFE + 20);
  t.deepEqual(countKeys(pair), [7, 7]);
  compareAt(pair, 2 * MIN_LIFE);
  for (const node of pair.nodes) t.deepEqual(node.allKeys(), ['k4', 'k5', 'k6', 'k7', 'k8']);
});

test('without pressure, tombstones have their whole life', (t) => {
  const pair = open(listTombstones(7));
  compareAt(pair, LIFE + 9);
  t.deepEqual(countKeys(pair), [7, 7]);
  compareAt(pair, LIFE + 70);
  t.deepEqual(countKeys(pair), [0, 0]);
});

test('an owner that has room follows the purges of one that has none', (t) => {
  const promise = { kind: 'promise', key: key('x'.repeat(500)), ballot: VERSION };
  const pair = new Pair([[...listTombstones(5), promise], listTombstones(5)], SETTINGS);
  compareAt(pair, 100);
  compareAt(pair, 2 * MIN_LIFE);
  t.deepEqual(countKeys(pair), [1, 1]);
});

test('nothing is purged early beside a node of 0.14.0, whose own purges count toward the horizon', (t) => {
  const pair = open(listTombstones(9));
  pair.hasOldNode = true;
  compareAt(pair, 110);
  compareAt(pair, 2 * MIN_LIFE);
  t.deepEqual(countKeys(pair), [9, 9]);
  compareAt(pair, LIFE + 90);
  t.deepEqual(countKeys(pair), [0, 0]);
  compareAt(pair, 3 * LIFE);
  t.is(pair.node(1).getMaxWatchLag(pair.now), LIFE);
});

test('a tombstone with the mark of a retry has its whole life', (t) => {
  const lineage = { recent: [{ id: `${OVERTAKEN_PREFIX}token`, version: VERSION }] };
  const pair = open([remove('retried', { lineage }), ...listTombstones(7)]);
  compareAt(pair, LIFE);
  t.deepEqual(pair.node(1).allKeys(), ['k4', 'k5', 'k6', 'retried']);
  compareAt(pair, LIFE + 10);
  t.is(pair.node(1).getRecord(key('retried')), undefined);
});

test('after a restart, an old tombstone waits only for the writes that may be in flight', (t) => {
  const pair = new Pair([listTombstones(1), listTombstones(1)], SETTINGS);
  compareAt(pair, 2 * LIFE);
  compareAt(pair, 2 * LIFE + SETTLING - 1);
  t.deepEqual(countKeys(pair), [1, 1]);
  compareAt(pair, 2 * LIFE + SETTLING);
  t.deepEqual(countKeys(pair), [0, 0]);
});

test('a watch may be as far behind as the newest tombstone that an owner has purged', (t) => {
  const pair = open(listTombstones(9));
  const getLags = () => pair.nodes.map((node) => node.getMaxWatchLag(pair.now));
  t.deepEqual(getLags(), [Infinity, Infinity]);
  compareAt(pair, 2 * MIN_LIFE);
  t.deepEqual(getLags(), [2 * MIN_LIFE - 40, 2 * MIN_LIFE - 40]);
  compareAt(pair, 3 * LIFE);
  t.deepEqual(getLags(), [3 * LIFE - 90, 3 * LIFE - 90]);
});

test('one step purges no more tombstones than it may handle, and the next steps purge the rest', (t) => {
  const settings = { offersAtOnce: 4, maxMemoryBytes: undefined };
  const pair = open([...Array.from({ length: 100 }, (_, index) => remove(`k${index}`)), date(10)], settings);
  for (let step = 0; step < 10; step += 1) pair.stabilize();
  compareAt(pair, 2 * LIFE);
  t.deepEqual(countKeys(pair), [0, 0]);
  t.is(pair.maxPurgesPerStep, getKeysPerStep(settings));
});
