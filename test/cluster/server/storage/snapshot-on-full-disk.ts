/** Writes a snapshot in LMDB while files cannot grow, and again once they can; prints what is reported. */
import { execFileSync } from 'node:child_process';
import { GroupCommit } from '../../../../src/cluster/server/storage/group-commit.ts';
import { LmdbEngine } from '../../../../src/cluster/server/storage/lmdb.ts';
import { createPut } from './create-put.ts';

const [, , folder = '', rows = ''] = process.argv;
const limit = (bytes: string) =>
  execFileSync('prlimit', ['--pid', String(process.pid), `--fsize=${bytes}:unlimited`]);

// As in a node: the system also reports the limit by a signal.
process.on('SIGXFSZ', () => {});
const engine = new LmdbEngine(folder);
await engine.recover();
await engine.write(0, [createPut(0)]);
const commit = new GroupCommit(engine, folder, 1, {
  onAppended: () => {},
  onSnapshotted: () => {
    console.log('kept');
    void commit.close();
  },
  onWritesDelayed: () => {},
  onSnapshotDelayed: (error) => {
    console.log(error === undefined ? 'room' : 'waits for room');
    limit('unlimited');
  },
  onFailure: (error) => console.log(`failed: ${error.message}`),
});
limit('4096');
commit.snapshot(
  1,
  Array.from({ length: Number(rows) }, (_, index) => createPut(index)),
);
