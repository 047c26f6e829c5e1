/**
 * Where programs are found. A server does not get the user's PATH, since its length alone moves addresses, on which
 * a run may depend. It gets a fixed one, whose first folder has a script for each name that would otherwise lead to
 * another program than it does for the user. A link would not do: Python and many scripts find their files by the
 * path that they were started with.
 */
import {
  accessSync,
  constants,
  existsSync,
  mkdtempSync,
  readdirSync,
  realpathSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { delimiter, isAbsolute, join } from 'node:path';
import { attempt } from '../../base/lib/attempt.ts';
import { quoteWord } from './command-words.ts';
import { getLauncher } from './launcher.ts';
import { listPossiblePaths, type Project, toViewPath } from './project.ts';

/** Where a program sees the folder of scripts. */
export const SCRIPTS_MOUNT = '/run/bin';
const SYSTEM_FOLDERS = ['/usr/local/sbin', '/usr/local/bin', '/usr/sbin', '/usr/bin', '/sbin', '/bin'];
/** Debian installs the PostgreSQL servers outside PATH, in one subfolder per version. */
const POSTGRESQL_ROOT = '/usr/lib/postgresql';

export interface SearchPath {
  /** The value of PATH in the view. */
  readonly text: string;
  /** The real folder behind `SCRIPTS_MOUNT`. */
  readonly scriptsFolder: string;
  /** The real folders that PATH and the scripts lead to. */
  readonly usedFolders: readonly string[];
}

/** Returns the folders of the user's PATH and then those of the system, without links. */
export function listSearchFolders(): readonly string[] {
  return normalize([...(process.env['PATH'] ?? '').split(delimiter), ...listSystemFolders()]);
}

/** Returns the PATH for a command line. It keeps the folders of the programs that the line names. */
export function createSearchPath(words: readonly string[], project: Project): SearchPath {
  const userFolders = listSearchFolders();
  const systemFolders = normalize(listSystemFolders());
  const names = listPossiblePaths(words).filter((word) => !word.includes('/'));
  const named = new Set(names.map((name) => findFolder(name, userFolders)));
  const keptFolders = userFolders.filter(
    (folder) => !isAbsolute(folder) || (named.has(folder) && !systemFolders.includes(folder)),
  );
  const folders = [...keptFolders, ...systemFolders];
  const scriptsFolder = mkdtempSync(join(getLauncher().folder, 'bin'));
  const usedFolders = new Set(keptFolders);
  const found = mapNames(folders);
  for (const [name, first] of mapNames(userFolders)) {
    const folder = first === found.get(name) ? undefined : findFolder(name, userFolders);
    if (folder === undefined || !isAbsolute(folder)) continue;
    const script = `#!/bin/sh\nexec ${quoteWord(toViewPath(project, join(folder, name)))} "$@"\n`;
    writeFileSync(join(scriptsFolder, name), script, { mode: 0o755 });
    usedFolders.add(folder);
  }
  const text = [SCRIPTS_MOUNT, ...folders.map((folder) => toViewPath(project, folder))].join(delimiter);
  return { text, scriptsFolder, usedFolders: [...usedFolders] };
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

function listSystemFolders(): readonly string[] {
  const newest = listNames(POSTGRESQL_ROOT)
    .toSorted((a, b) => Number(b) - Number(a))
    .slice(0, 1);
  return [...SYSTEM_FOLDERS, ...newest.map((version) => join(POSTGRESQL_ROOT, version, 'bin'))];
}

/** Resolves links, and drops folders that are missing or repeated. A relative one stays as it is. */
function normalize(folders: readonly string[]): readonly string[] {
  const resolve = (folder: string): readonly string[] => {
    if (folder === '') return [];
    return isAbsolute(folder) ? (attempt(() => [realpathSync.native(folder)]) ?? []) : [folder];
  };
  return [...new Set(folders.flatMap(resolve))];
}

function findFolder(name: string, folders: readonly string[]): string | undefined {
  return folders.find((folder) => isExecutable(join(folder, name)));
}

/** Returns the first of the folders for each name in them. */
function mapNames(folders: readonly string[]): ReadonlyMap<string, string> {
  const entries = folders
    .filter(isAbsolute)
    .flatMap((folder) => listNames(folder).map((name) => [name, folder] as const));
  return new Map(entries.toReversed());
}

function listNames(folder: string): readonly string[] {
  return attempt(() => readdirSync(folder)) ?? [];
}
