/** Where this program is installed, how it is started, and its version. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { quotePath } from './quote.ts';

/** The folder that holds package.json and the testcases: a checkout, or the installed package. */
export const INSTALL_ROOT = findPackageRoot(dirname(fileURLToPath(import.meta.url)));

/** The script to run in order to spawn another instance of this program. */
export const APPLICATION_FILE = join(INSTALL_ROOT, 'dist', 'application.cjs');

/** Returns the command that starts this program from the working directory, for help and hints. */
export function applicationCommand(): string {
  // A checkout is started by its `Application` script.
  if (!INSTALL_ROOT.includes(`${sep}node_modules${sep}`)) {
    const path = relative(process.cwd(), join(INSTALL_ROOT, 'Application'));
    return path.includes('/') ? quotePath(path) : `./${path}`;
  }
  // A package in npx's cache is not installed in any project, so npx needs the name of the package.
  if (INSTALL_ROOT.includes(`${sep}_npx${sep}`)) return 'npx orrery-sim';
  const project = INSTALL_ROOT.slice(0, INSTALL_ROOT.indexOf(`${sep}node_modules${sep}`));
  const isInProject = relative(project, process.cwd()).split(sep)[0] !== '..';
  // Outside the project that installed it, assume a global installation.
  return isInProject ? 'npx orrery' : 'orrery';
}

/** Returns the nearest folder at or above `folder` that has a package.json. */
function findPackageRoot(folder: string): string {
  if (existsSync(join(folder, 'package.json'))) return folder;
  const parent = dirname(folder);
  if (parent === folder) throw new Error('no package.json above the program');
  return findPackageRoot(parent);
}

/**
 * Node flags for starting `APPLICATION_FILE` as a worker. With one process per core, parallel GC threads only
 * compete with other workers. Heap size flags are avoided, because they would make V8 reject the code cache.
 */
export const WORKER_FLAGS = ['--single-threaded-gc'];

/** The version of the package. */
export const version = readVersion();

function readVersion(): string {
  const text = readFileSync(join(INSTALL_ROOT, 'package.json'), 'utf8');
  return (JSON.parse(text) as { readonly version: string }).version;
}
