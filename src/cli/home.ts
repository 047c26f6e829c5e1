/** Where this program is installed, how it is started, and its version. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { quotePath } from './quote.ts';

const home = findHome(dirname(fileURLToPath(import.meta.url)));

/** The folder that holds the program, its testcases and its package.json: a checkout, or the installed package. */
export function homeFolder(): string {
  return home;
}

/** The file to run in a new process to start this program again. */
export function programFile(): string {
  return join(home, 'dist', 'application.cjs');
}

/** The command that starts this program from the working directory, for help and for commands to copy. */
export function applicationCommand(): string {
  if (!home.includes(`${sep}node_modules${sep}`)) {
    const path = relative(process.cwd(), join(home, 'Application'));
    return path.includes('/') ? quotePath(path) : `./${path}`;
  }
  // npx caches packages that no project has installed, and finds them by the name of the package.
  if (home.includes(`${sep}_npx${sep}`)) return 'npx orrery-sim';
  const project = home.slice(0, home.indexOf(`${sep}node_modules${sep}`));
  const isInProject = relative(project, process.cwd()).split(sep)[0] !== '..';
  return isInProject ? 'npx orrery' : 'orrery';
}

function findHome(folder: string): string {
  if (existsSync(join(folder, 'package.json'))) return folder;
  const parent = dirname(folder);
  if (parent === folder) throw new Error('no package.json above the program');
  return findHome(parent);
}

/**
 * Flags of Node for worker processes. With a process on every core, extra threads for garbage collection only compete with
 * the other workers. Flags that change the heap would make V8 refuse its code cache.
 */
export const WORKER_FLAGS = ['--single-threaded-gc'];

/** The version of the package. */
export const version = readVersion();

function readVersion(): string {
  const text = readFileSync(join(homeFolder(), 'package.json'), 'utf8');
  return (JSON.parse(text) as { readonly version: string }).version;
}
