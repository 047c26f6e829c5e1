import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import test from 'ava';
import { DataFolder } from '../../../../src/cluster/server/storage/folder.ts';
import { readIdentity } from '../../../../src/cluster/server/storage/identity.ts';
import { LockedEngine, lockFolder } from '../../../../src/cluster/server/storage/lock.ts';
import { readStartTime } from '../../../../src/cluster/server/storage/machine.ts';
import { StorageError } from '../../../../src/cluster/server/storage/storage-error.ts';
import { temporaryFolder } from '../../../cli/application.ts';
import { needs, succeeds } from '../../../needs.ts';
import { repositoryRoot } from '../../../tidy/repository.ts';
import { createPut } from './create-put.ts';
import { InMemoryEngine } from './in-memory-engine.ts';

const program = join(repositoryRoot, 'test/cluster/server/storage/hold-folder.ts');
const UNSHARE = ['unshare', '--map-root-user', '--pid', '--fork', '--kill-child', '--mount-proc'];
const CONTAINERS = succeeds(`${UNSHARE.join(' ')} true`, 'permission to create PID namespaces');

/** Runs a process that locks the folder. @returns it, and what it printed */
async function hold(t: ExecutionContext, args: readonly string[]): Promise<[ChildProcess, string]> {
  const [command = '', ...rest] = args;
  const holder = spawn(command, rest, { stdio: ['ignore', 'pipe', 'inherit'] });
  t.teardown(() => holder.kill('SIGKILL'));
  const [said] = (await once(holder.stdout, 'data')) as [Buffer];
  return [holder, String(said).trim()];
}

for (const [who, needed, inContainer] of [
  ['a process of the same number', [], (folder: string) => [process.execPath, program, folder, '1']],
  [
    'process 1 of another container',
    [CONTAINERS],
    (folder: string) => [...UNSHARE, process.execPath, program, folder],
  ],
] as const)
  needs(...needed).test(`a folder is locked against ${who}, and free once its owner is killed`, async (t) => {
    const folder = temporaryFolder(t);
    const [first, said] = await hold(t, inContainer(folder));
    t.is(said, 'held');
    t.is((await hold(t, inContainer(folder)))[1], 'in-use');
    await t.throwsAsync(lockFolder(folder), { message: /is in use by process 1,.* container/ });
    first.kill('SIGKILL');
    await once(first, 'close');
    t.is((await hold(t, inContainer(folder)))[1], 'held');
  });

test('of several processes that lock a folder at once, at most one succeeds', async (t) => {
  const folder = temporaryFolder(t);
  let held = 0;
  for (let round = 0; round < 5; round += 1) {
    const attempts = await Promise.allSettled([lockFolder(folder), lockFolder(folder), lockFolder(folder)]);
    const locks = attempts.flatMap((attempt) => (attempt.status === 'fulfilled' ? [attempt.value] : []));
    t.true(locks.length <= 1);
    for (const lock of locks) lock.release();
    held += locks.length;
  }
  t.true(held > 0);
  t.deepEqual(readdirSync(folder), []);
});

test('of several machines that lock a shared folder at once, at most one succeeds', async (t) => {
  const machines = ['first', 'second', 'third'].map((kernelId) => ({
    kernelId,
    isFolderShared: () => true,
    leaseMs: 2_500,
  }));
  for (const left of [undefined, '1 1 fourth some-id 7\n']) {
    const folder = temporaryFolder(t);
    if (left !== undefined) writeFileSync(join(folder, 'lock'), left);
    const attempts = await Promise.allSettled(machines.map((machine) => lockFolder(folder, machine)));
    const locks = attempts.flatMap((attempt) => (attempt.status === 'fulfilled' ? [attempt.value] : []));
    t.is(locks.length, 1);
    for (const lock of locks) {
      await lock.check();
      lock.release();
    }
  }
});

test('a folder that is not writable is refused by its name', async (t) => {
  const file = join(temporaryFolder(t), 'file');
  writeFileSync(file, '');
  await t.throwsAsync(lockFolder(file), { instanceOf: StorageError, message: /file cannot be used: / });
});

test('a folder whose path is too long for a socket is locked, too', async (t) => {
  const folder = join(temporaryFolder(t), 'x'.repeat(100), 'y'.repeat(100));
  mkdirSync(folder, { recursive: true });
  const { release } = await lockFolder(folder);
  await t.throwsAsync(lockFolder(folder), { message: /is in use/ });
  release();
  (await lockFolder(folder)).release();
});

test('version 0.1.0 keeps its lock while its process runs, and no longer', async (t) => {
  const folder = temporaryFolder(t);
  const lock = join(folder, 'lock');
  writeFileSync(lock, `${process.ppid} ${readStartTime(process.ppid)}\n`);
  await t.throwsAsync(lockFolder(folder), { message: new RegExp(`is in use by process ${process.ppid},`) });
  writeFileSync(lock, `${process.ppid} 1\n`);
  (await lockFolder(folder)).release();
});

// An invalid file name simulates a file system without sockets.
for (const [where, kernelId] of [
  ['on a network file system', 'first'],
  ['where there are no sockets', 'no/socket'],
] as const)
  test(`${where} a lock lasts while it is renewed, and expires some time later`, async (t) => {
    const folder = temporaryFolder(t);
    const shared = { isFolderShared: () => true, leaseMs: 2_500 };
    const first = await lockFolder(folder, { ...shared, kernelId });
    await t.throwsAsync(lockFolder(folder, { ...shared, kernelId: 'second' }), { message: /is in use/ });
    await first.check();
    first.release();
    writeFileSync(join(folder, 'lock'), `1 1 ${kernelId} some-id 7\n`);
    const second = await lockFolder(folder, { ...shared, kernelId: 'second' });
    await second.check();
    await t.throwsAsync(first.check(), { message: /is in use/ });
    second.release();
  });

test('a folder on a local disk is locked against machines that mount it, until its lock is deleted', async (t) => {
  const folder = temporaryFolder(t);
  const owner = { kernelId: 'owner', isFolderShared: () => false, leaseMs: 500 };
  const other = { kernelId: 'other', isFolderShared: () => true, leaseMs: 500 };
  const lock = await lockFolder(folder, owner);
  await t.throwsAsync(lockFolder(folder, other), {
    instanceOf: StorageError,
    message: /on the disk of another machine, and in use by process \d+ there: .* delete .*\/lock$/,
  });
  await lock.check();
  lock.release();
  // As after a power cut.
  writeFileSync(join(folder, 'lock'), '1 1 owner some-id -\n');
  await t.throwsAsync(lockFolder(folder, other), { message: /on the disk of another machine/ });
  const restarted = await lockFolder(folder, { ...owner, kernelId: 'owner-restarted' });
  restarted.release();
  (await lockFolder(folder, other)).release();
});

test('a node that lost its folder to another process acknowledges nothing', async (t) => {
  const folder = temporaryFolder(t);
  const lock = await lockFolder(folder);
  const engine = new LockedEngine(new InMemoryEngine(), lock);
  await engine.write(0, [createPut(0)]);
  // As version 0.1.0 does in another container.
  rmSync(join(folder, 'lock'));
  writeFileSync(join(folder, 'lock'), '1 1\n');
  await t.throwsAsync(engine.write(1, [createPut(1)]), { message: /is in use by process 1,/ });
  await t.throwsAsync(engine.writeSnapshot(1, [createPut(0)]), { message: /is in use by process 1,/ });
  lock.release();
  t.deepEqual(readdirSync(folder), ['lock']);
});

test('a node that lost its folder to another process does not change the identity there', async (t) => {
  const path = temporaryFolder(t);
  const options = { path, storage: undefined, cluster: 'c', node: undefined, replicas: undefined };
  const folder = await DataFolder.open(options);
  folder.updateIdentity({ founder: true });
  writeFileSync(join(path, 'lock'), '1 1\n');
  t.throws(() => folder.updateIdentity({ founder: false }), { message: /is in use by process 1,/ });
  t.true(readIdentity(path)?.founder);
  await folder.engine.close();
  folder.release();
});
