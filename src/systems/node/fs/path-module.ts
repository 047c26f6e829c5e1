import { posix } from 'node:path';
import { WORKING_DIRECTORY } from './initial-files.ts';

/** Creates the `path` module, which resolves against the service's working directory, not the simulator's. */
export function createPath(): object {
  const resolve = (...parts: readonly string[]): string => posix.resolve(WORKING_DIRECTORY, ...parts);
  const path = {
    ...posix,
    resolve,
    relative: (from: string, to: string) => posix.relative(resolve(from), resolve(to)),
  };
  return Object.assign(path, { posix: path });
}
