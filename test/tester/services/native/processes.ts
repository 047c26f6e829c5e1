/** Finds the processes that a test has started. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';

export function readOrEmpty(path: string): string {
  try {
    return readFileSync(path, 'latin1');
  } catch {
    return '';
  }
}

/** Includes zombies. */
function listDescendants(pid: string): readonly string[] {
  const threads = existsSync(`/proc/${pid}`) ? readdirSync(`/proc/${pid}/task`) : [];
  const children = threads
    .flatMap((thread) => readOrEmpty(`/proc/${pid}/task/${thread}/children`).split(' '))
    .filter(Boolean);
  return children.flatMap((child) => [child, ...listDescendants(child)]);
}

/** Other test files run in other threads of this process. */
export function listOwnProcesses(): readonly string[] {
  const children = readOrEmpty('/proc/thread-self/children').split(' ').filter(Boolean);
  return children.flatMap((child) => [child, ...listDescendants(child)]);
}
