import { type StdioOptions, spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { application, ORRERY_CACHE, temporaryFolder } from '../cli/application.ts';
import { writeSolution } from './solution-folder.ts';

export const GRADE = ['grade', 'singlefailure.conf', 'mp1', '--seeds', '1'];

interface RunOptions {
  readonly wrapper?: string;
  readonly input?: string;
  readonly stdio?: StdioOptions;
  readonly environment?: Readonly<Record<string, string>>;
}

/** Creates a folder with the solution `mp1`. Each command gets a process of its own, since one probes its compiler once. */
export function createProject(t: ExecutionContext, mistakeFile: string) {
  const folder = temporaryFolder(t);
  const code = join(folder, 'mp1');
  writeSolution(code);
  writeFileSync(join(code, 'Mistake.cpp'), mistakeFile);
  const run = (
    args: readonly string[],
    { wrapper = 'env', input = '', stdio, environment }: RunOptions = {},
  ) =>
    spawnSync(wrapper, [application, ...args], {
      cwd: folder,
      input,
      stdio,
      encoding: 'utf8',
      env: { PATH: process.env['PATH'], ORRERY_CACHE, ...environment },
    });
  return { folder, code, run };
}
