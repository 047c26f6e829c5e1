/** What the real machine may lack. The tracer's checks are in `tracer/shortages.c`. */

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { isSystemError } from '../../base/os/system-error.ts';
import { ShortageError } from '../sandbox/tracer-error.ts';

export const OUT_OF_MEMORY = 'this machine has run out of memory; lower --workers, or raise ulimit -d and -v';

export const OUT_OF_PROCESS_IDS =
  'this machine cannot start another process or thread; lower --workers, or raise ulimit -u';
/** More than the threads of a worker, which has just given them back. */
const SPARE_PROCESS_IDS = 32;
/** How runtimes report that an allocation was refused. */
const REFUSED_ALLOCATION =
  /out ?of ?memory|(?:cannot|failed to) (?:allocate|reserve)|allocation (?:of \d+ bytes )?failed|memory exhausted|MemoryError|bad_alloc/i;

/** @param code such as `ENOSPC`. `EAGAIN` must come from the start of a process. */
export function describeShortage(code: string): string | undefined {
  if (code === 'ENOSPC' || code === 'EDQUOT')
    return `this machine has no space left in ${tmpdir()}; free some, or set TMPDIR to a larger folder`;
  if (code === 'EMFILE' || code === 'ENFILE')
    return 'this machine has run out of file descriptors; raise ulimit -n';
  if (code === 'EAGAIN') return OUT_OF_PROCESS_IDS;
  return code === 'ENOMEM' ? OUT_OF_MEMORY : undefined;
}

/** Converts the error of a real system call if it shows a shortage, and returns any other error as it is. */
export function toShortage(error: unknown): unknown {
  if (!isSystemError(error) || (error.code === 'EAGAIN' && !error.syscall?.startsWith('spawn'))) return error;
  const text = describeShortage(error.code);
  return text === undefined ? error : new ShortageError(text);
}

/** Returns how many processes Linux has killed for lack of memory. Such a kill looks like any other SIGKILL. */
export function countOomKills(): number {
  return Number(/^oom_kill (\d+)/m.exec(readProcFile('/proc/vmstat'))?.[1] ?? 0);
}

/** Whether `ulimit -d` or `ulimit -v` binds this process, and so all that it starts. */
export function hasMemoryLimit(): boolean {
  return /^Max (?:data size|address space) +\d/m.test(readProcFile('/proc/self/limits'));
}

/** A refused system call proves no shortage, since programs try how much they can map. Only a program's end does. */
export function checkCrashForShortage(cause: readonly string[]): void {
  if (REFUSED_ALLOCATION.test(cause.join('\n')) && hasMemoryLimit()) throw new ShortageError(OUT_OF_MEMORY);
}

/** Node aborts or hangs if it cannot start a thread, and does not say why. Many limits apply, so this tries it out. */
export function checkSpareProcessIds(): void {
  const { status, error } = spawnSync('/bin/sh', ['-c', `${'sleep 0.1 & '.repeat(SPARE_PROCESS_IDS)}wait`]);
  if (toShortage(error) !== error) throw toShortage(error);
  if (status !== null && status !== 0) throw new ShortageError(OUT_OF_PROCESS_IDS);
}

function readProcFile(path: string): string {
  return existsSync(path) ? readFileSync(path, 'latin1') : '';
}
