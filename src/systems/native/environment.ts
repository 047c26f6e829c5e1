/** Finds the executables of external programs, and builds their environment variables. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { attempt } from '../../base/lib/attempt.ts';
import { readStart } from '../../base/os/read-in-chunks.ts';
import { HOME } from './host-folder.ts';
import { ProgramError } from './program-error.ts';
import { isExecutable, listSearchFolders } from './search-path.ts';

/**
 * Returns the path of a program's executable.
 * @param command the full command line, for the error message
 * @throws ProgramError if the program is missing or not executable
 */
export function findProgram(program: string, command: string): string {
  const path = tryFindProgram(program);
  if (path !== undefined) return path;
  const isFile = program.includes('/') && existsSync(program);
  const advice = isFile ? `it is no executable file; try chmod +x ${program}` : 'there is no such program';
  throw new ProgramError(`${command}: ${advice}`);
}

/** Linux reads only so much of the first line of a script. Source: execve(2). */
export const SHEBANG_BYTES = 256;

/** @throws ProgramError for a script whose interpreter would not be found, since its name ends in a carriage return */
export function checkLineEnds(path: string, name: string): void {
  const start = attempt(() => readStart(path, SHEBANG_BYTES).toString()) ?? '';
  if (/^#! *(?:\S*\/env +)?\S+\r\n/.test(start))
    throw new ProgramError(
      `${name} has the line ends of Windows (CRLF), so Linux cannot start it; convert it with dos2unix`,
    );
}

export function tryFindProgram(program: string): string | undefined {
  const folders = program.includes('/') ? [''] : listSearchFolders();
  return folders.map((folder) => join(folder, program)).find(isExecutable);
}

/**
 * A runtime copies its environment to its heap, so the lengths of variables decide when it collects garbage, and with
 * that the order of its threads. Inherited ones are therefore padded with slashes, to these lengths.
 */
const PATH_LENGTH = 4000;
const HOME_LENGTH = 64;

/**
 * Builds a program's environment. Only PATH and HOME are inherited, so that programs can find their
 * toolchains. Any other inherited variable could make a run differ between machines.
 * @param overrides variables set by the scenario
 */
export function createEnvironment(
  seed: number,
  overrides: Readonly<Record<string, string>> = {},
): Readonly<Record<string, string>> {
  const { PATH = '', HOME = '/' } = process.env;
  return {
    // With a name appended, the added folder still fits into PATH_MAX, so a search there fails with ENOENT.
    PATH: `${PATH}:/nonexistent`.padEnd(PATH_LENGTH, '/'),
    HOME: HOME.padEnd(HOME_LENGTH, '/'),
    LANG: 'C.UTF-8',
    TZ: 'UTC',
    // Python would otherwise randomize string hashes, and with them the order of sets.
    PYTHONHASHSEED: `${seed}`,
    // Otherwise the first run would write compiled files, and later runs would skip that work.
    PYTHONDONTWRITEBYTECODE: '1',
    ...overrides,
  };
}

/**
 * Hides the CPU features RDTSC (bit 4) and RDRAND (bit 62) from OpenSSL. It would mix both into its random
 * numbers, and the tracer cannot intercept them on every machine. Source: OPENSSL_ia32cap(3).
 */
const OPENSSL_ia32cap = '~0x4000000000000010';

/** The file to which programs write their assertions. Must match `tracer/fs/writes.c`. */
const ANTITHESIS_SDK_LOCAL_OUTPUT = '/run/assertions.jsonl';

/** Like `createEnvironment`, with the host's own PATH and HOME, and deterministic OpenSSL. */
export function serverEnvironment(
  seed: number,
  overrides: Readonly<Record<string, string>>,
  PATH: string,
): Readonly<Record<string, string>> {
  return createEnvironment(seed, {
    PATH,
    HOME,
    OPENSSL_ia32cap,
    ANTITHESIS_SDK_LOCAL_OUTPUT,
    // `npm start` would look for a newer npm, and the run would warn of a name that no service has.
    npm_config_update_notifier: 'false',
    ...overrides,
  });
}
