/** Where programs are looked up, and the environment variables that they get. */
import { accessSync, constants, existsSync, readdirSync, statSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { ProgramError } from './program-error.ts';

/** Debian keeps the servers of PostgreSQL out of PATH, in a folder for each version. */
const POSTGRESQL = '/usr/lib/postgresql';

/** Returns PATH, extended by the folder of the newest installed PostgreSQL. */
function searchPath(): string {
  const versions = existsSync(POSTGRESQL) ? readdirSync(POSTGRESQL) : [];
  const newest = versions.toSorted((a, b) => Number(b) - Number(a)).slice(0, 1);
  return [process.env['PATH'] ?? '', ...newest.map((version) => join(POSTGRESQL, version, 'bin'))].join(
    delimiter,
  );
}

/** Finds the executable file of a program. @throws ProgramError if there is none */
export function findProgram(program: string, command: string): string {
  const isPath = program.includes('/');
  const folders = isPath ? [''] : searchPath().split(delimiter);
  const candidates = folders.map((folder) => join(folder, program));
  const path = candidates.find(isExecutable);
  if (path !== undefined) return path;
  const isFile = isPath && existsSync(program);
  const advice = isFile ? `it is no executable file; try chmod +x ${program}` : 'there is no such program';
  throw new ProgramError(`${command}: ${advice}`);
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}

/**
 * Creates the environment of a program. It is the same on each machine, except for PATH and HOME, where programs find their toolchains.
 * Other variables of this process are left out, since a run could depend on them.
 * @param own variables that the scenario sets
 */
export function createEnvironment(
  seed: number,
  own: Readonly<Record<string, string>> = {},
): Readonly<Record<string, string>> {
  const { PATH = '', HOME = '/' } = process.env;
  return {
    PATH,
    HOME,
    LANG: 'C.UTF-8',
    TZ: 'UTC',
    PYTHONHASHSEED: `${seed}`,
    // Otherwise the first run would write compiled files, and later runs would skip that work.
    PYTHONDONTWRITEBYTECODE: '1',
    ...own,
  };
}

/**
 * Clears the bits 4 (the cycle counter, RDTSC) and 62 (RDRAND) of the processor features that OpenSSL sees. It would mix both into its
 * random numbers, and not every machine lets a tracer intercept them. Source: OPENSSL_ia32cap(3)
 */
const OPENSSL_ia32cap = '~0x4000000000000010';

/** Creates the environment of a server. @param own variables that the scenario sets */
export function serverEnvironment(
  seed: number,
  own: Readonly<Record<string, string>> = {},
): Readonly<Record<string, string>> {
  return createEnvironment(seed, { PATH: searchPath(), OPENSSL_ia32cap, ...own });
}
