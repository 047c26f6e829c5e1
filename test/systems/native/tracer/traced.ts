import { spawnSync } from 'node:child_process';
import type { ExecutionContext } from 'ava';
import test from 'ava';
import { tracer } from './record-program.ts';

/** A test that needs the tracer, and a shell command that prints its version: without one it is skipped, and its title says so. */
export function traced(
  title: string,
  needs: string,
  run: (t: ExecutionContext) => void | Promise<void>,
): void {
  const [command] = needs.split(' ');
  const missing = tracer === undefined ? 'the tracer is not built' : succeeds(needs) ? '' : `no ${command}`;
  if (missing === '') test(title, run);
  else test(`${title} (SKIPPED, ${missing})`, (t) => t.pass());
}

function succeeds(shellCommand: string): boolean {
  return spawnSync(shellCommand, { shell: true, stdio: 'ignore' }).status === 0;
}
