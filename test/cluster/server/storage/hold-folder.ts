/**
 * Locks a folder until it is killed, and prints the result. With `1` after the folder, it pretends to be
 * process 1.
 */
import { lockFolder } from '../../../../src/cluster/server/storage/lock.ts';
import { StorageError } from '../../../../src/cluster/server/storage/storage-error.ts';

const [, , folder = '', pid] = process.argv;
if (pid !== undefined) Object.defineProperty(process, 'pid', { value: Number(pid) });
try {
  await lockFolder(folder);
  console.log('held');
  setInterval(() => {}, 1_000);
} catch (error) {
  if (!(error instanceof StorageError)) throw error;
  console.log(error.kind);
}
