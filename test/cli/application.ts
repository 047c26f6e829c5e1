import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { compareText } from '../../src/base/lib/order.ts';
import { repositoryRoot } from '../tidy/repository.ts';

export const application = join(repositoryRoot, 'Application');
export const testcases = join(repositoryRoot, 'testcases');
/** All tests share their prepared databases, and leave the user's own cache alone. */
export const ORRERY_CACHE = join(repositoryRoot, 'dist/test-cache');

/** The environment in which a short simulation takes less CPU time. */
export const SHORT_RUNS = {
  NODE_OPTIONS: `--require ${JSON.stringify(join(repositoryRoot, 'test/cli/short-run-flags.cjs'))}`,
};

export interface CommandResult {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs `./Application` in a folder, without the terminal and the environment of the test run. */
export function runApplication(
  args: readonly string[],
  cwd: string,
  environment: Readonly<Record<string, string>> = {},
  timeout = 300_000,
): CommandResult {
  const { PATH = '' } = process.env;
  const { status, stdout, stderr } = spawnSync(application, args, {
    cwd,
    encoding: 'utf8',
    env: { PATH, ORRERY_CACHE, ...SHORT_RUNS, ...environment },
    timeout,
  });
  return { status, stdout, stderr };
}

/** Creates a folder for a test, which is removed after the test. */
export function temporaryFolder(t: ExecutionContext): string {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-'));
  t.teardown(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** Reads all files below a folder, each as Latin-1 text, by relative path. */
export function filesIn(folder: string): Readonly<Record<string, string>> {
  const paths = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .sort(compareText);
  return Object.fromEntries(
    paths.map((path) => [path.slice(folder.length + 1), readFileSync(path, 'latin1')]),
  );
}

/** @returns what a shell command line prints to its standard output */
export function runShell(command: string, cwd: string): string {
  const { PATH = '' } = process.env;
  const { stdout } = spawnSync('/bin/sh', ['-c', command], {
    cwd,
    encoding: 'utf8',
    env: { PATH, APPLICATION: application },
    timeout: 300_000,
  });
  return stdout;
}
