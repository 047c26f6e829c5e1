import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { repositoryRoot } from '../tidy/repository.ts';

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
      if (child.exitCode !== null || child.signalCode !== null) return;
      const pid = Number(readFileSync(`/proc/${child.pid}/task/${child.pid}/children`, 'utf8'));
      if (pid > 0) process.kill(pid, 'SIGINT');
    },
  };
}

/** Returns the CPU seconds until a search with one worker prints a finding, or Infinity if nothing is found within the cap. */
export async function timeFirstFinding(
  cwd: string,
  words: readonly string[],
  finding: RegExp,
  capSeconds: number,
): Promise<number> {
  const lines: string[] = [];
  let seconds: number | undefined;
  const finish = (result: number): void => {
    if (seconds === undefined) stop();
    seconds ??= result;
  };
  const command = [join(repositoryRoot, 'Application'), ...words, '--workers', '1'];
  const { readSeconds, ended, stop } = startCounted(cwd, command, (line) => {
    lines.push(line);
    if (finding.test(line)) finish(readSeconds());
  });
  const timer = setInterval(() => readSeconds() > capSeconds && finish(Infinity), 1000);
  await ended.finally(() => clearInterval(timer));
  if (seconds === undefined) throw new Error(`the search has ended early:\n${lines.join('\n')}`);
  return seconds;
}
