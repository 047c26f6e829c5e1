import test from 'ava';
import { key, nodeId, requestId } from '../../../src/base/model/ids.ts';
import { RESERVED_PREFIX } from '../../../src/base/model/reserved-keys.ts';
import { tick } from '../../../src/base/model/time.ts';
import { CopyDirectory } from '../../../src/store/node/cache/copy-directory.ts';
import { DEFAULT_SEAT } from '../../../src/store/node/core/membership/seat.ts';
import { STABILIZE_TIMER } from '../../../src/store/node/core/timer.ts';
import { WriteAheadLog } from '../../../src/store/node/durability/write-ahead-log.ts';
import type { LogEntry } from '../../../src/store/node/log-entry.ts';
import { DRILL } from '../../../src/store/node/profiles.ts';
import { TIMERS } from '../../../src/store/node/timer.ts';
import { LOCK_CELLS } from '../../../src/store/node/transactions/cell.ts';
import { EMPTY_LOG } from './empty-log.ts';
import { createIntroducer, LoneNode } from './lone-node.ts';
import { RecordedEffects, sends } from './recorded-effects.ts';
import { recordAt } from './replication/records.ts';

const SETTINGS = { ...DRILL, cellPrefix: RESERVED_PREFIX, maxMemoryBytes: 1e9, maxHeapBytes: 16_000 };
const createRecords = (prefix: string, count: number, value: string | null) =>
  Array.from({ length: count }, (_, index) => recordAt(5, value, key(`${prefix}${index}`)));

test('a restarted node counts its held and deleted locks toward the heap, and no other records', (t) => {
  const getState = (prefix: string, value: string | null) => {
    const entries = createRecords(prefix, 30, value).map((record): LogEntry => ({ kind: 'put', record }));
    return new LoneNode(1, 1, SETTINGS, { entries, nextIndex: entries.length }).node.memory.state;
  };
  t.is(getState(RESERVED_PREFIX + LOCK_CELLS, '{}'), 'exhausted');
  t.is(getState(RESERVED_PREFIX + LOCK_CELLS, null), 'exhausted');
  t.is(getState(`${RESERVED_PREFIX}txn/`, '{}'), 'free');
});

test('hints take a sixteenth of the heap, and with a capacity all of it', (t) => {
  const counts = [0, 1_000].map((capacityEntries) => {
    const node = createIntroducer(3, { ...SETTINGS, capacityEntries, hintBytes: 1e6 });
    for (const record of createRecords('k', 100, 'v')) {
      node.receive(3, { kind: 'hint', request: undefined, owner: nodeId(2), record });
      node.syncDisk();
    }
    return node.node.storageSize.hintCount;
  });
  t.deepEqual(counts, [5, 72]);
});

test('with a capacity, tombstones beyond a quarter of the heap are purged at once', (t) => {
  const node = createIntroducer(3, { ...SETTINGS, capacityEntries: 1_000, offersAtOnce: 1_000 });
  node.receive(2, { kind: 'store', request: undefined, records: createRecords('k', 100, null) });
  node.syncDisk();
  node.elapse(TIMERS.tombstones);
  node.syncDisk();
  t.is(node.node.storageSize.keyCount, 17);
});

test('the values in promises that wait for the disk count as its backlog', (t) => {
  const log = new WriteAheadLog(EMPTY_LOG, SETTINGS);
  const effects = new RecordedEffects();
  const record = recordAt(5, 'x'.repeat(100_000));
  const reply = {
    to: nodeId(2),
    message: { kind: 'promised', request: requestId(1), ballot: record.version, record },
  };
  log.sendWhenDurable(reply, effects);
  t.is(log.unsyncedBytes, 0);
  log.append({ kind: 'counter', counter: 1 }, effects);
  log.sendWhenDurable(reply, effects);
  log.sendWhenDurable(reply, effects);
  t.true(log.unsyncedBytes > 200_000);
  log.markDurable(0, effects);
  t.is(log.unsyncedBytes, 0);
});

test('a directory of copies that fills the heap takes new keys only when old ones have expired', (t) => {
  const directory = new CopyDirectory({
    settings: { ...SETTINGS, cacheCoherence: 'invalidate' },
    send: () => {},
  });
  const add = (index: number, now: number) =>
    directory.addHolder(nodeId(2), key(`k${index}`), true, tick(now));
  t.is(Array.from({ length: 20 }, (_, index) => add(index, 0)).indexOf(false), 16);
  t.true(add(0, 1));
  t.true(add(20, SETTINGS.cacheTtlTicks + 1));
});

test('a sweep waits while promises without a record take half of the heap', (t) => {
  const sendsOffers = (promiseCount: number): boolean => {
    const entries: LogEntry[] = [
      ...[2, 3, 4, 5].map((id) => ({
        kind: 'member',
        member: nodeId(id),
        present: true,
        seat: DEFAULT_SEAT,
      })),
      ...createRecords('k', 100, 'v').map((record) => ({ kind: 'put', record })),
      ...createRecords('p', promiseCount, null).map(({ key, version }) => ({
        kind: 'promise',
        key,
        ballot: version,
      })),
    ];
    const node = new LoneNode(1, 1, { ...SETTINGS, offersAtOnce: 4 }, { entries, nextIndex: entries.length });
    node.start();
    node.now += 1_000;
    return sends(node.elapse(STABILIZE_TIMER)).some(({ message }) => message.kind === 'offer');
  };
  t.deepEqual([sendsOffers(20), sendsOffers(30)], [true, false]);
});
