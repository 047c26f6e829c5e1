import { spawnSync } from 'node:child_process';
import test, { type ImplementationFn } from 'ava';
import { tryFindProgram } from '../src/systems/process/find-program.ts';

/** Something that a machine may lack. */
export interface Need {
  /** Completes "needs …". */
  readonly name: string;
  readonly isMet: boolean;
}

type Declare = (title: string, body: ImplementationFn<[]>) => void;

export const LINUX: Need = { name: 'Linux', isMet: process.platform === 'linux' };

/** Any one of these programs, in PATH or where distributions put servers. */
export function anyProgram(...names: readonly string[]): Need {
  const paths = names.flatMap((name) => [name, `/usr/libexec/${name}`]);
  return { name: names.join(' or '), isMet: paths.some((path) => tryFindProgram(path) !== undefined) };
}

/** What `use: redis` starts. */
export const REDIS = anyProgram('redis-server', 'valkey-server');

const results = new Map<string, boolean>();

/** What a shell command checks: a version, a library, a permission. */
export function succeeds(command: string, name = `\`${command}\` to succeed`): Need {
  const isMet = results.get(command) ?? spawnSync(command, { shell: true, stdio: 'ignore' }).status === 0;
  results.set(command, isMet);
  return { name, isMet };
}

/**
 * Declares tests that not every machine can run: `needs(LINUX, 'redis-server').test(title, body)`. A string is short for
 * `anyProgram`. If something is missing, the test is skipped and its title says why. With `NO_SKIPS=1`, as in
 * `.ci/run`, it fails instead.
 */
export function needs(...all: readonly (Need | string)[]): { test: Declare; serial: Declare } {
  const missing = all
    .map((need) => (typeof need === 'string' ? anyProgram(need) : need))
    .filter(({ isMet }) => !isMet);
  if (missing.length === 0) return { test, serial: test.serial };
  const reason = `needs ${missing.map(({ name }) => name).join(' and ')}`;
  const { skip } = test;
  const declare: Declare = (title, body) =>
    process.env['NO_SKIPS'] ? test(title, (t) => t.fail(reason)) : skip(`${title} (${reason})`, body);
  return { test: declare, serial: declare };
}
