/** Where this program is installed, how it is started, and its version. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { quotePath } from './quote.ts';

const home = findHome(dirname(fileURLToPath(import.meta.url)));

/**
 * Returns the installation root, which holds package.json and the testcases: a checkout, or the installed
 * package.
 */
export function homeFolder(): string {
  return home;
}

/** Returns the script to run in order to spawn another instance of this program. */
export function programFile(): string {
  return join(home, 'dist', 'application.cjs');
}

/**
 * Returns the command a user would type to start this program from the working directory, for help and hints.
 */
export function applicationCommand(): string {
  // A checkout is started by its `Application` script.
  if (!home.includes(`${sep}node_modules${sep}`)) {
    const path = relative(process.cwd(), join(home, 'Application'));
    return path.includes('/') ? quotePath(path) : `./${path}`;
  }
  // A package in npx's cache is not installed in any project, so npx needs the package name instead of the
  // bin name.
  if (home.includes(`${sep}_npx${sep}`)) return 'npx orrery-sim';
  const project = home.slice(0, home.indexOf(`${sep}node_modules${sep}`));
  const isInProject = relative(project, process.cwd()).split(sep)[0] !== '..';
  // Outside the project that installed it, assume a global installation.
  return isInProject ? 'npx orrery' : 'orrery';
}

/** Returns the nearest folder at or above `folder` that has a package.json. */
function findHome(folder: string): string {
  if (existsSync(join(folder, 'package.json'))) return folder;
  const parent = dirname(folder);
  if (parent === folder) throw new Error('no package.json above the program');
  return findHome(parent);
}

/**
 * Node flags for worker processes. With one process per core, parallel GC threads only compete with other
 * workers. Heap size flags are avoided, because they would make V8 reject the code cache.
 */
export const WORKER_FLAGS = ['--single-threaded-gc'];

/** The version of the package. */
export const version = readVersion();

function readVersion(): string {
  const text = readFileSync(join(homeFolder(), 'package.json'), 'utf8');
  return (JSON.parse(text) as { readonly version: string }).version;
}
