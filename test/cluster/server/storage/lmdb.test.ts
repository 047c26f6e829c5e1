import { join } from 'node:path';
import test from 'ava';
import { open } from 'lmdb';
import { LmdbEngine } from '../../../../src/cluster/server/storage/lmdb.ts';
import type { LogEntry } from '../../../../src/store/node/log-entry.ts';
import { temporaryFolder } from '../../../cli/application.ts';
import { createPut } from './create-put.ts';
import { readLog } from './read-log.ts';

const KEYS = 2 ** 32;
const ENTRIES = [0, 1, 2, 3, 4, 5].map((index) => createPut(index));

async function recover(folder: string) {
  const engine = new LmdbEngine(folder);
  const found = await readLog(engine);
  await engine.close();
  return found;
}

function openTables(folder: string) {
  const root = open({ path: join(folder, 'log.mdb'), noSubdir: true, maxDbs: 4, encoding: 'binary' });
  return {
    root,
    meta: root.openDB({ name: 'meta', encoding: 'json' }),
    low: root.openDB<Buffer, number>({ name: 'log', encoding: 'binary', keyEncoding: 'uint32' }),
    high: root.openDB<Buffer, number>({ name: 'high', encoding: 'binary' }),
  };
}

/** Writes a snapshot of one entry that replaces all before `upTo`, and entries after it. */
async function fill(folder: string, upTo: number, entries: readonly LogEntry[]): Promise<void> {
  const engine = new LmdbEngine(folder);
  await engine.recover();
  await engine.writeSnapshot(upTo, [createPut(6)]);
  for (const [index, entry] of entries.entries()) await engine.write(upTo + index, [entry]);
  await engine.close();
}

for (const upTo of [KEYS - 3, KEYS, 3 * KEYS - 6])
  test(`a log in LMDB continues after entry ${upTo}`, async (t) => {
    const folder = temporaryFolder(t);
    await fill(folder, upTo, ENTRIES);
    const { entries, nextIndex, corruptCount } = await recover(folder);
    t.deepEqual([entries, nextIndex, corruptCount], [[createPut(6), ...ENTRIES], upTo + ENTRIES.length, 0]);
    t.is((await recover(folder)).nextIndex, upTo + ENTRIES.length);
  });

test('a log in format 2 continues beyond its first table before its next snapshot', async (t) => {
  const folder = temporaryFolder(t);
  await fill(folder, KEYS - 3, ENTRIES.slice(0, 2));
  const { root, meta } = openTables(folder);
  await meta.put('state', { format: 2, upTo: KEYS - 3, rows: 1 });
  await root.close();
  const engine = new LmdbEngine(folder);
  await engine.write((await engine.recover()).nextIndex, ENTRIES.slice(2));
  await engine.close();
  const { entries, nextIndex, corruptCount } = await recover(folder);
  t.deepEqual([entries, nextIndex, corruptCount], [[createPut(6), ...ENTRIES], KEYS + 3, 0]);
});

for (const upTo of [0, 70, KEYS - 3, KEYS, KEYS + 2])
  test(`a folder of version 0.1.0 in LMDB is recovered completely, with a log after entry ${upTo}`, async (t) => {
    const folder = temporaryFolder(t);
    await fill(folder, upTo, ENTRIES);
    const { root, meta, low, high } = openTables(folder);
    for (const { key, value } of high.getRange()) await low.put(key % KEYS, value);
    // Version 0.1.0 left such entries from before the snapshot.
    if (upTo > 0) await low.put((upTo - 1) % KEYS, Buffer.from('outdated'));
    await high.clearAsync();
    await meta.put('state', { format: 2, upTo, rows: 1 });
    await root.close();
    for (const _ of ['the first time', 'again']) {
      const { entries, nextIndex, corruptCount } = await recover(folder);
      t.deepEqual([entries, nextIndex, corruptCount], [[createPut(6), ...ENTRIES], upTo + ENTRIES.length, 0]);
    }
  });

test('a snapshot is kept if entries above the largest index of 0.1.0 are written at any moment of it', async (t) => {
  for (let turns = 0; turns < 30; turns += 1) {
    const folder = temporaryFolder(t);
    await fill(folder, KEYS - 20, ENTRIES);
    const engine = new LmdbEngine(folder);
    await engine.recover();
    const snapshot = engine.writeSnapshot(KEYS - 10, ENTRIES);
    for (let turn = 0; turn < turns; turn += 1) await new Promise((resolve) => setImmediate(resolve));
    const later = Array.from({ length: 11 }, (_, index) => createPut(10 + index));
    await Promise.all([snapshot, engine.write(KEYS - 10, later)]);
    await engine.close();
    const { entries, corruptCount } = await recover(folder);
    t.deepEqual([entries.length, corruptCount], [ENTRIES.length + later.length, 0], `after ${turns} turns`);
  }
});

for (const [count, value] of [
  [5_000, 'small'],
  [30, 'x'.repeat(500_000)],
] as const)
  test(`a snapshot of ${count} entries is read only as fast as it is written, and replaces all before it`, async (t) => {
    const folder = temporaryFolder(t);
    const engine = new LmdbEngine(folder);
    await engine.recover();
    const entries = Array.from({ length: count }, (_, index) => createPut(index, value));
    await engine.write(0, entries);
    for (const upTo of [count, count + 1]) {
      let readCount = 0;
      function* read(): Iterable<LogEntry> {
        for (const entry of entries) {
          readCount += 1;
          yield entry;
        }
      }
      const written = engine.writeSnapshot(upTo, read());
      t.true(readCount < count / 2, `${readCount} were read before the first commit`);
      await written;
    }
    await engine.close();
    const { root, low } = openTables(folder);
    t.deepEqual([low.getCount(), root.openDB({ name: 'snapshot' }).getCount()], [0, count]);
    await root.close();
    t.like(await recover(folder), { nextIndex: count + 1, corruptCount: 0 });
  });

test('a snapshot that is written again, and fails, leaves the current one whole', async (t) => {
  const folder = temporaryFolder(t);
  const engine = new LmdbEngine(folder);
  await engine.recover();
  await engine.writeSnapshot(6, ENTRIES);
  function* readUntilFailure(): Iterable<LogEntry> {
    yield* Array.from({ length: 2_000 }, () => createPut(6));
    throw new Error('interrupted');
  }
  await engine.writeSnapshot(6, readUntilFailure()).catch(() => {});
  await engine.close();
  t.deepEqual((await recover(folder)).entries, ENTRIES);
});
