import type { Dirent } from 'node:fs';
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { compareText } from '../../lib/order.ts';
import { explainSystemError } from '../system-error.ts';
import { badInput } from '../user-error.ts';

/** A file to read. One that was found in a folder may be no history. */
export interface InputFile {
  readonly path: string;
  readonly isFromFolder: boolean;
}

/** Files that are never histories. */
const NEVER_HISTORIES =
  /^\.|^(readme|license|node_modules)\b|\.(md|html?|png|svg|jpe?g|gif|pdf|gz|zip|tar|fressian|jepsen|ts|js|go|py|clj)$/i;
/** Jepsen writes the same history to several files. The first of these that exists is read, and nothing else of the run. */
const JEPSEN_HISTORIES = ['history.edn', 'history.txt'];

/** Lists the files that paths name. A folder stands for all files below it, in order of their names. */
export function findInputs(paths: readonly string[]): readonly InputFile[] {
  return paths.flatMap((path): readonly InputFile[] => {
    if (!isFolder(path)) return [{ path, isFromFolder: false }];
    const foundFiles = listFilesBelow(path);
    if (foundFiles.length === 0) throw badInput(`${path}: no history in this folder`);
    return foundFiles.map((file) => ({ path: file, isFromFolder: true }));
  });
}

function isFolder(path: string): boolean {
  if (path === '-') return false;
  try {
    return statSync(path).isDirectory();
  } catch {
    // Reading the file will fail with the reason.
    return false;
  }
}

function listFilesBelow(folder: string): readonly string[] {
  const entries = readEntries(folder);
  const history = JEPSEN_HISTORIES.find((name) => entries.some((entry) => entry.name === name));
  if (history !== undefined) return [join(folder, history)];
  return entries.flatMap((entry) => {
    const path = join(folder, entry.name);
    if (NEVER_HISTORIES.test(entry.name)) return [];
    if (entry.isDirectory()) return listFilesBelow(path);
    // Links are skipped, since Jepsen links its latest run a second time.
    return entry.isFile() ? [path] : [];
  });
}

function readEntries(folder: string): readonly Dirent[] {
  return explainSystemError(
    () => readdirSync(folder, { withFileTypes: true }).sort((a, b) => compareText(a.name, b.name)),
    (reason) => `${folder}: ${reason}; allowed: a folder that can be read`,
  );
}
