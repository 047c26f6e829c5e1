/** What the real machine may lack. The tracer's checks are in `tracer/shortages.c`. */

import { existsSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { isSystemError } from '../../base/os/system-error.ts';
import { ShortageError } from '../sandbox/tracer-error.ts';

export const OUT_OF_MEMORY = 'this machine has run out of memory; lower --workers';

/** @param code such as `ENOSPC`. `EAGAIN` must come from the start of a process. */
export function describeShortage(code: string): string | undefined {
  if (code === 'ENOSPC' || code === 'EDQUOT')
    return `this machine has no space left in ${tmpdir()}; free some, or set TMPDIR to a larger folder`;
  if (code === 'EMFILE' || code === 'ENFILE')
    return 'this machine has run out of file descriptors; raise ulimit -n';
  if (code === 'EAGAIN')
    return 'this machine cannot start another process or thread; lower --workers, or raise ulimit -u';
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
  const path = '/proc/vmstat';
  return existsSync(path) ? Number(/^oom_kill (\d+)/m.exec(readFileSync(path, 'latin1'))?.[1] ?? 0) : 0;
}
