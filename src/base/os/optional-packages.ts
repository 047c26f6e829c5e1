/**
 * Checks the packages that only one feature needs, when it is used. As peer dependencies they would constrain the
 * project under test.
 */
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { formatInstallCommand, INSTALL_ROOT, isCheckout } from './home.ts';
import { quotePath } from './quote.ts';

interface Manifest {
  readonly name?: string;
  readonly version?: string;
}

/** The versions from `oldest` to the end of the series `newest`, such as `6` or `0.303`. The tests run with both ends. */
export interface VersionRange {
  readonly oldest: string;
  readonly newest: string;
}

export const OPTIONAL_PACKAGES = {
  '@opentelemetry/exporter-trace-otlp-http': { oldest: '0.223.1', newest: '0.303' },
  '@opentelemetry/resources': { oldest: '2.12.1', newest: '3' },
  '@opentelemetry/sdk-trace': { oldest: '2.12.1', newest: '3' },
  bullmq: { oldest: '6.7.0', newest: '6' },
  ioredis: { oldest: '6.0.0', newest: '6' },
  lmdb: { oldest: '3.5.6', newest: '3' },
} as const satisfies Record<string, VersionRange>;

export type OptionalPackage = keyof typeof OPTIONAL_PACKAGES;

/**
 * Returns a message with what to install and where, or undefined if all packages are there in fitting versions.
 * @param feature the flag that needs them
 */
export function checkOptionalPackages(
  feature: string,
  names: readonly OptionalPackage[],
): string | undefined {
  const packages = names.map((name) => ({
    name,
    range: OPTIONAL_PACKAGES[name],
    installed: findInstalledVersion(name),
  }));
  const wanted = packages.map(({ name, range }) => `${name}@${range.newest}`).join(' ');
  const conflicts = packages
    .filter(({ installed, range }) => installed !== undefined && !isInRange(installed, range))
    .map(({ name, range, installed }) => `${name} ${range.oldest} to ${range.newest}.x (found ${installed})`);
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

export function isInRange(version: string, { oldest, newest }: VersionRange): boolean {
  const { compare } = new Intl.Collator('en', { numeric: true });
  // A letter comes after all numbers.
  return compare(oldest, version) <= 0 && compare(version, `${newest}.x`) < 0;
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
