/**
 * Checks the packages that only one feature needs, when it is used. As peer dependencies they would constrain the
 * project under test. The accepted versions are those of `devDependencies`, with which the tests run.
 */
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { must } from '../lib/assert.ts';
import { formatInstallCommand, INSTALL_ROOT, isCheckout } from './home.ts';
import { quotePath } from './quote.ts';

interface Manifest {
  readonly name?: string;
  readonly version?: string;
  readonly devDependencies?: Readonly<Record<string, string>>;
}

/**
 * Returns a message with what to install and where, or undefined if all packages are there in fitting versions.
 * @param feature the flag that needs them
 */
export function checkOptionalPackages(feature: string, names: readonly string[]): string | undefined {
  const { devDependencies = {} } = readManifest(INSTALL_ROOT);
  const packages = names.map((name) => ({
    name,
    range: must(devDependencies[name], 'the version of', name),
    installed: findInstalledVersion(name),
  }));
  const wanted = packages.map(({ name, range }) => `${name}@${getSeries(range)}`).join(' ');
  const conflicts = packages
    .filter(({ installed, range }) => installed !== undefined && !isInCaretRange(installed, range))
    .map(({ name, range, installed }) => `${name} ${range} (found ${installed})`);
  if (conflicts.length > 0) {
    // Node looks beside the bundles first, and the project's own code never does.
    const command = isCheckout()
      ? formatInstallCommand(wanted)
      : `npm install --no-save --prefix ${quotePath(join(INSTALL_ROOT, 'dist'))} ${wanted}`;
    return `${feature} needs ${conflicts.join(', ')}; install copies for Orrery alone: ${command}`;
  }
  if (packages.every(({ installed }) => installed !== undefined)) return undefined;
  return `${feature} needs packages that are not installed: ${formatInstallCommand(wanted)}`;
}

/** @param range such as `^6.7.0` */
export function isInCaretRange(version: string, range: string): boolean {
  return (
    version.startsWith(`${getSeries(range)}.`) &&
    version.localeCompare(range.slice(1), 'en', { numeric: true }) >= 0
  );
}

/** Returns what all versions of a caret range share: `6` for `^6.7.0`, and `0.223` for `^0.223.1`. */
function getSeries(range: string): string {
  return must(/^\^((?:0\.)?\d+)/.exec(range)?.[1], 'a caret in', range);
}

/** Looks above the package's entry file, since its `exports` may hide its package.json. */
function findInstalledVersion(name: string): string | undefined {
  let path: string;
  try {
    path = createRequire(import.meta.url).resolve(name);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'MODULE_NOT_FOUND') return undefined;
    throw error;
  }
  for (; path !== dirname(path); path = dirname(path)) {
    const manifest = readManifest(path);
    if (manifest.name === name) return manifest.version;
  }
  return undefined;
}

function readManifest(folder: string): Manifest {
  const file = join(folder, 'package.json');
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Manifest) : {};
}
