import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import type { ExecutionContext } from 'ava';
import { application, ORRERY_CACHE, temporaryFolder } from '../cli/application.ts';

/** Starts the command. @returns its process, and the address that it prints */
export async function play(
  t: ExecutionContext,
  ...words: readonly string[]
): Promise<readonly [ChildProcess, string]> {
  const child = spawn(application, ['play', ...words], {
    cwd: temporaryFolder(t),
    env: { ...process.env, ORRERY_CACHE },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  t.teardown(() => child.kill('SIGKILL'));
  const [line] = (await once(createInterface(child.stdout), 'line')) as [string];
  return [child, line];
}
