import { mkdirSync, readdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { open } from 'lmdb';
import { DataFolder } from '../../../../src/cluster/server/storage/folder.ts';
import { JsonFileEngine } from '../../../../src/cluster/server/storage/json-file.ts';
import { LmdbEngine } from '../../../../src/cluster/server/storage/lmdb.ts';
import { LogFileEngine } from '../../../../src/cluster/server/storage/log-files.ts';
import { temporaryFolder } from '../../../cli/application.ts';
import { createPut } from './create-put.ts';
import { foldEntries } from './engines.ts';
import { readLog } from './read-log.ts';

const logsIn = (folder: string) => readdirSync(folder).filter((name) => name.endsWith('.log2'));

const OPTIONS = { storage: undefined, cluster: 'orrery', node: 1, replicas: 1 } as const;

test('a corrupt entry in LMDB is reported as lost, and the others are recovered', async (t) => {
  const folder = temporaryFolder(t);
  const engine = new LmdbEngine(folder);
  await engine.recover();
  await engine.write(0, [createPut(0), createPut(1), createPut(2)]);
  await engine.close();
  const root = open({ path: join(folder, 'log.mdb'), noSubdir: true, maxDbs: 4, encoding: 'binary' });
  const log = root.openDB<Buffer, number>({ name: 'log', encoding: 'binary', keyEncoding: 'uint32' });
  const spoilt = Buffer.from(log.get(1) ?? '');
  spoilt[spoilt.length - 3] = (spoilt.at(-3) ?? 0) ^ 1;
  await log.put(1, spoilt);
  await root.close();
  const again = new LmdbEngine(folder);
  const { entries, nextIndex, corruptCount } = await readLog(again);
  await again.close();
  t.deepEqual([nextIndex, corruptCount], [3, 1]);
  t.deepEqual(entries, [createPut(0), { kind: 'lost', key: undefined }, createPut(2)]);
});

test('in log files, corrupt entries are reported as lost, and an incomplete batch at the end is dropped', async (t) => {
  const folder = temporaryFolder(t);
  const engine = new LogFileEngine(folder);
  await engine.recover();
  for (const index of [0, 1, 2, 3]) await engine.write(index, [createPut(index)]);
  await engine.close();
  const path = join(folder, '0.log2');
  const bytes = readFileSync(path);
  const spoil = (text: string): void => void bytes.write('?', bytes.indexOf(text));
  spoil('k1');
  spoil('k3');
  writeFileSync(path, bytes);
  const again = new LogFileEngine(folder);
  t.deepEqual(await readLog(again), {
    entries: [createPut(0), { kind: 'lost', key: undefined }, createPut(2)],
    nextIndex: 3,
    tornCount: 1,
    corruptCount: 1,
  });
  await again.write(3, [createPut(4)]);
  await again.close();
  const third = new LogFileEngine(folder);
  t.deepEqual((await readLog(third)).entries.slice(2), [createPut(2), createPut(4)]);
  await third.close();
});

/** Each letter is a step: `w` writes an entry, `s` takes a snapshot of the first two, and `r` restarts. */
async function playSteps(folder: string, steps: string): Promise<void> {
  let engine = new LogFileEngine(folder);
  let { nextIndex } = await engine.recover();
  for (const step of steps) {
    if (step === 'w') await engine.write(nextIndex, [createPut(nextIndex++)]);
    else if (step === 's') await engine.writeSnapshot(2, [createPut(0), createPut(1)]);
    else {
      await engine.close();
      engine = new LogFileEngine(folder);
      ({ nextIndex } = await engine.recover());
    }
  }
  await engine.close();
}

const countLost = async (folder: string) =>
  (await readLog(new LogFileEngine(folder))).entries.filter(({ kind }) => kind === 'lost').length;

test('the loss of the last log file is reported, also after the node has written again', async (t) => {
  for (const steps of ['wwsw', 'wwws', 'wwsrw', 'wwrw', 'wwwrs']) {
    const folder = temporaryFolder(t);
    await playSteps(folder, steps);
    t.is(await countLost(folder), 0, steps);
    rmSync(join(folder, logsIn(folder).at(-1) ?? ''));
    // The entry that the marker shows, and the record of its loss.
    t.is(await countLost(folder), 2, steps);
    await playSteps(folder, 'w');
    t.is(await countLost(folder), 2, steps);
  }
});

test('a marker that is missing or behind, as after a crash or an earlier release, reports no loss', async (t) => {
  const folder = temporaryFolder(t);
  await playSteps(folder, 'wws');
  t.deepEqual(readdirSync(folder), ['1.written', '2.snapshot2']);
  t.is(await countLost(folder), 0);
  rmSync(join(folder, '1.written'));
  t.is(await countLost(folder), 0);
});

test('a log that begins again is not measured by the marker of the lost one', async (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, '900.written'), '');
  await playSteps(folder, 'w');
  t.is(await countLost(folder), 0);
});

test('the log continues in another file before the first one is too long, and loses nothing', async (t) => {
  const folder = temporaryFolder(t);
  const engine = new LogFileEngine(folder);
  await engine.recover();
  const large = 'x'.repeat(6 * 1024 * 1024);
  const entries = [0, 1, 2, 3, 4, 5].map((index) => createPut(index, large));
  for (const [index, entry] of entries.entries()) await engine.write(index, [entry]);
  await engine.close();
  t.deepEqual(logsIn(folder), ['0.log2', '3.log2']);
  const again = new LogFileEngine(folder);
  t.deepEqual(foldEntries((await readLog(again)).entries), foldEntries(entries));
  await again.close();
});

test('entries that a process wrote after it lost the folder give way to those of its successor', async (t) => {
  const folder = temporaryFolder(t);
  const lost = new LogFileEngine(folder);
  await lost.recover();
  await lost.write(0, [createPut(0)]);
  const owner = new LogFileEngine(folder);
  await owner.recover();
  await owner.write(1, [createPut(1, '"owner"')]);
  await lost.write(1, [createPut(1, '"lost"'), createPut(2)]);
  await owner.write(2, [createPut(2)]);
  await Promise.all([lost.close(), owner.close()]);
  const again = new LogFileEngine(folder);
  const { entries } = await readLog(again);
  await again.close();
  t.deepEqual(entries, [createPut(0), createPut(1, '"owner"'), createPut(2)]);
});

test('retries of a snapshot on a full disk start only one new log file', async (t) => {
  const folder = temporaryFolder(t);
  const engine = new LogFileEngine(folder);
  await engine.recover();
  await engine.write(0, [createPut(0)]);
  // A folder in place of the file makes each snapshot fail.
  mkdirSync(join(folder, '1.snapshot2.partial'));
  for (const index of [1, 2, 3]) {
    await t.throwsAsync(engine.writeSnapshot(1, [createPut(0)]));
    await engine.write(index, [createPut(index)]);
  }
  t.deepEqual(logsIn(folder), ['0.log2', '1.log2']);
  await engine.close();
});

test('missing entries of a snapshot file are always reported, even at its end', async (t) => {
  const folder = temporaryFolder(t);
  const engine = new LogFileEngine(folder);
  await engine.recover();
  const entries = Array.from({ length: 1_200 }, (_, index) => createPut(index));
  await engine.write(0, entries);
  await engine.writeSnapshot(1_200, entries);
  await engine.close();
  const path = join(folder, '1200.snapshot2');
  const whole = readFileSync(path);
  for (const length of [whole.length - 1, whole.length / 2, 0]) {
    truncateSync(path, length);
    const again = new LogFileEngine(folder);
    const found = await readLog(again);
    await again.close();
    t.deepEqual([found.nextIndex, found.corruptCount], [1_200, 1]);
    t.deepEqual(found.entries.at(-1), { kind: 'lost', key: undefined });
  }
});

test('a file that is not LMDB, or a truncated JSON file, is refused with what to do', async (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, 'log.mdb'), 'no database'.repeat(1_000));
  t.throws(() => new LmdbEngine(folder), {
    name: 'StorageError',
    message: /log\.mdb cannot be opened .*restore/,
  });
  const cut = temporaryFolder(t);
  const engine = new LmdbEngine(cut);
  await engine.recover();
  await engine.write(
    0,
    Array.from({ length: 5_000 }, (_, index) => createPut(index)),
  );
  await engine.close();
  truncateSync(join(cut, 'log.mdb'), 5 * 4_096);
  t.throws(() => new LmdbEngine(cut), { message: /log\.mdb cannot be opened .*bytes are missing/ });
  writeFileSync(join(folder, 'data.json'), '{"format":1,');
  await t.throwsAsync(new JsonFileEngine(folder).recover(), {
    message: /data\.json cannot be read .*restore/,
  });
});

test('a format of another version is refused', async (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, 'data.json'), '{"format":99}');
  await t.throwsAsync(new JsonFileEngine(folder).recover(), {
    message: /of format 99; this version .* format 1/,
  });
  const first = await DataFolder.open({ ...OPTIONS, path: folder });
  await first.engine.close();
  first.release();
  const file = join(folder, 'node.json');
  writeFileSync(file, readFileSync(file, 'utf8').replace('"format": 1', '"format": 7'));
  await t.throwsAsync(DataFolder.open({ ...OPTIONS, path: folder }), { message: /of format 7/ });
});

test('log files of another version are refused', async (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, '0.log7'), '');
  await t.throwsAsync(new LogFileEngine(folder).recover(), {
    message: /of format 7; this version .* format 2/,
  });
});

test('each boot of a node has a new incarnation, and fixed settings cannot be changed by a flag', async (t) => {
  const path = temporaryFolder(t);
  for (const boot of [1, 2, 3]) {
    const folder = await DataFolder.open({ ...OPTIONS, path, node: boot });
    t.deepEqual([folder.nodeId, folder.incarnation], [1, boot]);
    await folder.engine.close();
    folder.release();
  }
  await t.throwsAsync(DataFolder.open({ ...OPTIONS, path, cluster: 'other' }), {
    message: /leave --cluster out/,
  });
  await t.throwsAsync(DataFolder.open({ ...OPTIONS, path, replicas: 3 }), {
    message: /leave --replicas out/,
  });
  await t.throwsAsync(DataFolder.open({ ...OPTIONS, path, storage: 'json' }), {
    message: /leave --storage out/,
  });
});

test('the JSON file has keys and values as people write them', async (t) => {
  const folder = temporaryFolder(t);
  const engine = new JsonFileEngine(folder);
  await engine.recover();
  await engine.write(0, [createPut(0)]);
  const file = JSON.parse(readFileSync(join(folder, 'data.json'), 'utf8')) as {
    keys: Record<string, { value: unknown }>;
  };
  t.deepEqual(file.keys['k0']?.value, { index: 0 });
});

test('a first log file that has become zeros is a loss', async (t) => {
  const folder = temporaryFolder(t);
  await playSteps(folder, 'ww');
  writeFileSync(join(folder, '0.log2'), Buffer.alloc(4_096));
  t.is(await countLost(folder), 2);
});

test('a lost log file that is put back after the node has gone on does not hide the loss', async (t) => {
  const folder = temporaryFolder(t);
  await playSteps(folder, 'wwswwww');
  const bytes = readFileSync(join(folder, '2.log2'));
  rmSync(join(folder, '2.log2'));
  await playSteps(folder, 'w');
  writeFileSync(join(folder, '2.log2'), bytes);
  t.is(await countLost(folder), 1);
});
