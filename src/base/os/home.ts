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
  const project = findInstallingFolder();
  if (project === undefined) {
    const path = relative(process.cwd(), join(INSTALL_ROOT, 'Application'));
    return path.includes('/') ? quotePath(path) : `./${path}`;
  }
  // A package in npx's cache is not installed in any project, and npx would look its name up in the registry.
  if (INSTALL_ROOT.includes(`${sep}_npx${sep}`)) return quotePath(join(project, 'node_modules/.bin/orrery'));
  const isInProject = relative(project, process.cwd()).split(sep)[0] !== '..';
  // Outside the project that installed it, assume a global installation.
  return isInProject ? 'npx orrery' : 'orrery';
}

/** Whether the program runs from a checkout of its repository, which has the sources and tests. */
export function isCheckout(): boolean {
  return existsSync(join(INSTALL_ROOT, 'test'));
}

/** Returns the command that installs packages where this program finds them, from any working directory. */
export function formatInstallCommand(packages: string): string {
  const project = findInstallingFolder();
  if (project === undefined) return `npm ci --workspaces --prefix ${quotePath(INSTALL_ROOT)}`;
  // The folder of global packages has no package.json.
  if (!existsSync(join(project, 'package.json'))) return `npm install --global ${packages}`;
  // npm cannot change a `node_modules` that pnpm has laid out.
  if (INSTALL_ROOT.includes(`${sep}.pnpm${sep}`)) return `pnpm add --dir ${quotePath(project)} ${packages}`;
  return `npm install ${project === process.cwd() ? '' : `--prefix ${quotePath(project)} `}${packages}`;
}

/** Returns the folder in whose `node_modules` the package is, or undefined for a checkout. */
function findInstallingFolder(): string | undefined {
  const end = INSTALL_ROOT.indexOf(`${sep}node_modules${sep}`);
  return end === -1 ? undefined : INSTALL_ROOT.slice(0, end);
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
