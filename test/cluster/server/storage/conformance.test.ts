import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import test from 'ava';
import * as fc from 'fast-check';
import { STORAGES } from '../../../../src/cluster/server/storage/engine.ts';
import { openEngine } from '../../../../src/cluster/server/storage/engines.ts';
import { disguise } from '../../../../src/store/node/durability/disguised-entry.ts';
import { DurableState } from '../../../../src/store/node/durability/durable-state.ts';
import type { LogEntry } from '../../../../src/store/node/log-entry.ts';
import { temporaryFolder } from '../../../cli/application.ts';
import { anyEntry } from '../../../store/node/durability/any-entry.ts';
import { applyLog } from '../../../store/node/durability/apply-log.ts';
import { repositoryRoot } from '../../../tidy/repository.ts';
import { createPut } from './create-put.ts';
import { ENGINES, foldEntries } from './engines.ts';
import { readLog } from './read-log.ts';

/** Actions on an engine: write entries together, write a snapshot, or reopen it. */
const anyDeed = fc.oneof(
  fc.array(anyEntry, { minLength: 1, maxLength: 4 }),
  fc.constantFrom('keep' as const, 'reopen' as const),
);

for (const [name, open] of ENGINES) {
  test(`${name}: an empty folder holds nothing, and the first entry has index 0`, async (t) => {
    const engine = await open(temporaryFolder(t));
    t.deepEqual(await readLog(engine), { entries: [], nextIndex: 0, tornCount: 0, corruptCount: 0 });
    await engine.close();
  });

  test(`${name}: all entries are recovered, whatever snapshots were written in between`, async (t) => {
    await fc.assert(
      fc.property(fc.array(anyDeed, { maxLength: 8 }), async (deeds) => {
        const folder = mkdtempSync(join(tmpdir(), 'orrery-'));
        const written: LogEntry[] = [];
        let engine = await open(folder);
        await engine.recover();
        for (const deed of deeds) {
          if (deed === 'reopen') {
            await engine.close();
            engine = await open(folder);
            await engine.recover();
          } else if (deed === 'keep') {
            const state = new DurableState();
            for (const entry of written) state.apply(entry);
            await engine.writeSnapshot(written.length, state.toEntries());
          } else {
            await engine.write(written.length, deed);
            written.push(...deed);
          }
        }
        await engine.close();
        const again = await open(folder);
        const { entries, nextIndex, tornCount, corruptCount } = await readLog(again);
        await again.close();
        rmSync(folder, { recursive: true });
        t.deepEqual([nextIndex, tornCount, corruptCount], [written.length, 0, 0]);
        t.deepEqual(foldEntries(entries), foldEntries(written));
      }),
      { seed: 1, numRuns: 25 },
    );
  });

  test(`${name}: the dates of tombstones survive a snapshot and a restart`, async (t) => {
    const folder = temporaryFolder(t);
    const version = { counter: 1, writer: 1, incarnation: 1 };
    const remove = (key) => ({ kind: 'put', record: { key, version, value: null } });
    const date = (at) => disguise({ kind: 'tombstone-date', date: at });
    const first = [remove('b'), remove('2'), date(10), createPut(0), remove('1'), date(20), remove('c')];
    const engine = await open(folder);
    await engine.recover();
    await engine.write(0, first);
    await engine.writeSnapshot(first.length, applyLog(first).toEntries());
    await engine.write(first.length, [remove('b'), date(30), remove('d')]);
    await engine.close();
    const again = await open(folder);
    const { tombstoneAges } = applyLog((await readLog(again)).entries);
    await again.close();
    t.deepEqual(
      [...tombstoneAges.listOldestFirst()].map((tombstone) => `${tombstone.key} ${tombstone.date}`),
      ['2 10', '1 20', 'c 30', 'b 30', 'd Infinity'],
    );
  });

  test(`${name}: a snapshot may be written while entries are appended`, async (t) => {
    const folder = temporaryFolder(t);
    const engine = await open(folder);
    await engine.recover();
    const first = Array.from({ length: 10 }, (_, index) => createPut(index));
    await engine.write(0, first);
    await Promise.all([engine.writeSnapshot(10, first), engine.write(10, [createPut(10)])]);
    await engine.write(11, [createPut(11)]);
    await engine.close();
    const again = await open(folder);
    const { entries, nextIndex } = await readLog(again);
    await again.close();
    t.is(nextIndex, 12);
    t.deepEqual(foldEntries(entries), foldEntries([...first, createPut(10), createPut(11)]));
  });
}

for (const name of STORAGES) {
  test(`${name}: a process that is killed while it writes loses no durable entry`, async (t) => {
    const folder = temporaryFolder(t);
    const program = join(repositoryRoot, 'test/cluster/server/storage/write-until-killed.ts');
    const writer = spawn(process.execPath, [program, name, folder], { stdio: ['ignore', 'pipe', 'inherit'] });
    let durable = -1;
    for await (const line of createInterface({ input: writer.stdout })) {
      durable = Number(line);
      if (durable > 60) writer.kill('SIGKILL');
    }
    const engine = await openEngine(name, folder);
    const recovered = await readLog(engine);
    await engine.close();
    const { entries, nextIndex, corruptCount } = recovered;
    t.true(nextIndex > durable, `${nextIndex} entries of more than ${durable}`);
    t.is(corruptCount, 0);
    t.deepEqual(
      foldEntries(entries),
      foldEntries(Array.from({ length: nextIndex }, (_, index) => createPut(index))),
    );
  });
}
