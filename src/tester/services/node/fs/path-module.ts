import { posix } from 'node:path';
import type { ModuleContext } from '../modules/module-context.ts';

/** Creates the `path` module, which resolves against the service's working directory, not the simulator's. */
export function createPath({ process }: ModuleContext): object {
  const resolve = (...parts: readonly string[]): string => posix.resolve(process.workingDirectory, ...parts);
  const path = {
    ...posix,
    resolve,
    relative: (from: string, to: string) => posix.relative(resolve(from), resolve(to)),
  };
  return Object.assign(path, { posix: path });
}
