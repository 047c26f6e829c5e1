import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

export interface CountedCommand {
  /** Returns the CPU seconds of the command and all its descendants so far. */
  readonly readSeconds: () => number;
  readonly ended: Promise<unknown>;
  readonly stop: () => void;
}

/** Starts a command under `perf`, since `time` misses traced processes. `onLine` gets the lines of both outputs. */
export function startCounted(
  cwd: string,
  command: readonly string[],
  onLine: (line: string) => void,
): CountedCommand {
  const counts = join(cwd, 'counts.csv');
  writeFileSync(counts, '');
  const perf = ['stat', '-e', 'task-clock', '-x,', '-I', '200', '-o', counts];
  const child = spawn('perf', [...perf, ...command], { cwd, stdio: ['ignore', 'pipe', 'pipe'] });
  for (const output of [child.stdout, child.stderr]) createInterface(output).on('line', onLine);
  return {
    readSeconds: () =>
      [...readFileSync(counts, 'utf8').matchAll(/,([\d.]+),msec,task-clock/g)].reduce(
        (sum, [, ms]) => sum + Number(ms) / 1000,
        0,
      ),
    ended: once(child, 'close'),
    stop: () => {
      const pid = Number(readFileSync(`/proc/${child.pid}/task/${child.pid}/children`, 'utf8'));
      if (pid > 0) process.kill(pid, 'SIGINT');
    },
  };
}
