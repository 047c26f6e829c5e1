import { join } from 'node:path';
import test from 'ava';
import { key } from '../../../../src/base/model/ids.ts';
import { GroupCommit } from '../../../../src/cluster/server/storage/group-commit.ts';
import type { LogEntry } from '../../../../src/store/node/log-entry.ts';
import { runShell, temporaryFolder } from '../../../cli/application.ts';
import { needs } from '../../../needs.ts';
import { repositoryRoot } from '../../../tidy/repository.ts';
import { measureWaiting } from '../../../waiting-time.ts';
import { InMemoryEngine } from './in-memory-engine.ts';
import { readLog } from './read-log.ts';

/** An engine on a full disk, until there is space. */
class CrowdedEngine extends InMemoryEngine {
  isFull = true;

  override async write(first: number, entries: readonly LogEntry[]): Promise<void> {
    if (this.isFull) throw Object.assign(new Error('no space left on device'), { code: 'ENOSPC' });
    return super.write(first, entries);
  }
}

const entry = (name: string): LogEntry => ({ kind: 'lost', key: key(name) });

test('on a full disk nothing is acknowledged; once there is space, all entries are, in order', async (t) => {
  const engine = new CrowdedEngine();
  const reported: string[] = [];
  let hasRoom: (what: unknown) => void = () => {};
  const room = new Promise((resolve) => (hasRoom = resolve));
  const commit = new GroupCommit(engine, 'here', 0, {
    onAppended: (index) => reported.push(`appended ${index}`),
    onSnapshotted: () => {},
    onSnapshotDelayed: () => {},
    onWritesDelayed: (error) => {
      reported.push(error?.message ?? 'room');
      if (error === undefined) return;
      // While the disk is full, new entries wait behind those that could not be written.
      commit.append(2, entry('c'));
      engine.isFull = false;
    },
    onFailure: (error) => t.fail(error.message),
  });
  commit.append(0, entry('a'));
  commit.append(1, entry('b'));
  const written = setInterval(() => (reported.at(-1) === 'appended 2' ? hasRoom(undefined) : undefined), 10);
  await room;
  clearInterval(written);
  t.deepEqual(reported, ['here is full: free some space there', 'room', 'appended 1', 'appended 2']);
  await commit.close();
  t.deepEqual((await readLog(engine)).entries, [entry('a'), entry('b'), entry('c')]);
});

test('a snapshot for which no file can be opened is written later, and ends no node', async (t) => {
  const engine = new InMemoryEngine();
  let attempts = 0;
  engine.writeSnapshot = async () => {
    attempts += 1;
    if (attempts === 1) throw Object.assign(new Error('too many open files'), { code: 'EMFILE' });
  };
  await new Promise<void>((resolve) => {
    const commit = new GroupCommit(engine, 'here', 0, {
      onAppended: () => {},
      onSnapshotted: () => resolve(),
      onWritesDelayed: () => {},
      onSnapshotDelayed: (error) => {
        if (error !== undefined)
          t.regex(error.message, /^here cannot be written, because too many connections/);
      },
      onFailure: (error) => t.fail(error.message),
    });
    commit.snapshot(0, []);
  });
  t.is(attempts, 2);
});

test('writes continue while there is no space for a snapshot, which is retried less and less often', async (t) => {
  const engine = new InMemoryEngine();
  const attempts: number[] = [];
  engine.writeSnapshot = async () => {
    attempts.push(performance.now());
    throw Object.assign(new Error('no space left on device'), { code: 'ENOSPC' });
  };
  const reports: string[] = [];
  let index = 0;
  const commit = new GroupCommit(engine, 'here', 0, {
    onAppended: () => {},
    onSnapshotted: () => t.fail('there is no space'),
    onWritesDelayed: () => reports.push('writes'),
    onSnapshotDelayed: (error) => reports.push(`snapshot: ${error?.message}`),
    onFailure: (error) => t.fail(error.message),
  });
  commit.snapshot(0, []);
  while (attempts.length < 3) {
    commit.append(index, entry('a'));
    index += 1;
    await new Promise((resolve) => setTimeout(resolve, 20));
  }
  const [, second = 0, third = 0] = attempts;
  t.true(third - second > 900, 'the second pause takes 1 s, the first one half of that');
  t.deepEqual(reports, ['snapshot: here is full: free some space there']);
  t.true((await measureWaiting(() => commit.close())) < 1_000, 'closing does not wait for the next retry');
  t.is((await engine.recover()).nextIndex, index);
});

// Without rows, only the state that makes the snapshot valid is written.
for (const rows of [0, 3])
  needs('prlimit').test(`a snapshot of ${rows} rows in LMDB waits for space on the disk`, (t) => {
    const folder = temporaryFolder(t);
    const program = join(repositoryRoot, 'test/cluster/server/storage/snapshot-on-full-disk.ts');
    const output = runShell(`'${process.execPath}' '${program}' . ${rows}`, folder);
    t.is(output, 'waits for room\nroom\nkept\n');
  });
