/** Finds the executables of external programs. */
import { accessSync, constants, existsSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { delimiter, isAbsolute, join } from 'node:path';
import { attempt } from '../../base/lib/attempt.ts';
import { readStart } from '../../base/os/read-in-chunks.ts';
import { ProgramError } from './program-error.ts';

const SYSTEM_FOLDERS = ['/usr/local/sbin', '/usr/local/bin', '/usr/sbin', '/usr/bin', '/sbin', '/bin'];
/** Debian installs the PostgreSQL servers outside PATH, in one subfolder per version. */
const POSTGRESQL_ROOT = '/usr/lib/postgresql';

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

/** Returns the folders of the user's PATH and then those of the system, without links. */
export function listSearchFolders(): readonly string[] {
  return normalize([...(process.env['PATH'] ?? '').split(delimiter), ...listSystemFolders()]);
}

export function isExecutable(path: string): boolean {
  // Most paths of a search are missing, and an exception costs a stack trace.
  if (!existsSync(path)) return false;
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}

export function listSystemFolders(): readonly string[] {
  const newest = listNames(POSTGRESQL_ROOT)
    .toSorted((a, b) => Number(b) - Number(a))
    .slice(0, 1);
  return normalize([...SYSTEM_FOLDERS, ...newest.map((version) => join(POSTGRESQL_ROOT, version, 'bin'))]);
}

/** Resolves links, and drops folders that are missing or repeated. A relative one stays as it is. */
function normalize(folders: readonly string[]): readonly string[] {
  const resolve = (folder: string): readonly string[] => {
    if (folder === '') return [];
    return isAbsolute(folder) ? (attempt(() => [realpathSync.native(folder)]) ?? []) : [folder];
  };
  return [...new Set(folders.flatMap(resolve))];
}

export function listNames(folder: string): readonly string[] {
  return attempt(() => readdirSync(folder)) ?? [];
}
