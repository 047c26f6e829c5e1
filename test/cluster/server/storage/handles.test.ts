import { type FileHandle, open } from 'node:fs/promises';
import type { ExecutionContext } from 'ava';
import test from 'ava';
import { lockFolder } from '../../../../src/cluster/server/storage/lock.ts';
import { LogFileEngine } from '../../../../src/cluster/server/storage/log-files.ts';
import { syncFolder } from '../../../../src/cluster/server/storage/replace-file.ts';
import { temporaryFolder } from '../../../cli/application.ts';
import { createPut } from './create-put.ts';

const CLOSED_FD = -1;

/** Makes a method of all file handles fail until the test ends. Returns the handles on which it was called. */
async function breakMethod(t: ExecutionContext, method: 'sync' | 'write'): Promise<readonly FileHandle[]> {
  const sample = await open(temporaryFolder(t));
  await sample.close();
  const prototype = Object.getPrototypeOf(sample) as FileHandle;
  const original = prototype[method];
  const handles: FileHandle[] = [];
  Reflect.set(prototype, method, function (this: FileHandle) {
    handles.push(this);
    return Promise.reject(Object.assign(new Error('i/o error'), { code: 'EIO' }));
  });
  t.teardown(() => Reflect.set(prototype, method, original));
  return handles;
}

test.serial('a folder that cannot be synced is closed', async (t) => {
  const handles = await breakMethod(t, 'sync');
  await t.throwsAsync(syncFolder(temporaryFolder(t)));
  t.is(handles[0]?.fd, CLOSED_FD);
});

test.serial('a log file that cannot be rewritten at recovery is closed', async (t) => {
  const folder = temporaryFolder(t);
  const engine = new LogFileEngine(folder);
  await engine.recover();
  await engine.write(0, [createPut(0)]);
  await engine.close();
  const handles = await breakMethod(t, 'write');
  await t.throwsAsync(new LogFileEngine(folder).recover());
  t.is(handles[0]?.fd, CLOSED_FD);
});

test.serial('a lock file that cannot be written is closed', async (t) => {
  const handles = await breakMethod(t, 'write');
  await t.throwsAsync(lockFolder(temporaryFolder(t)));
  t.is(handles[0]?.fd, CLOSED_FD);
});
