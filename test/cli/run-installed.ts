import { spawnSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { repositoryRoot } from '../tidy/repository.ts';
import { testcases } from './application.ts';

/** Runs `create.conf` from a copy that is no checkout, after a shell command whose `$$` is its process ID. */
export function runInstalled(cwd: string, command: string): void {
  for (const file of ['package.json', 'dist/application.cjs', 'dist/classic.cjs'])
    cpSync(join(repositoryRoot, file), join(cwd, file));
  const script = `${command}; exec "$0" dist/application.cjs "$1"`;
  const args = ['-c', script, process.execPath, join(testcases, 'create.conf')];
  const { status, stderr } = spawnSync('/bin/sh', args, { cwd, env: { PATH: process.env['PATH'] } });
  if (status !== 0) throw new Error(`${stderr}`);
}

export const CACHE = `dist/classic.${process.arch}.cache`;
