import { type Dirent, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { attempt } from '../../base/lib/attempt.ts';
import { compareText } from '../../base/lib/order.ts';
import { explainSystemError } from '../../base/os/system-error.ts';
import { badInput } from '../../base/os/user-error.ts';

/** An input file of `check`. */
export interface InputFile {
  readonly path: string;
  /** A file found by scanning a folder is skipped without an error if it is not a history. */
  readonly isFromFolder: boolean;
}

/** File and folder names to skip when scanning a folder. */
const IGNORED_NAMES =
  /^\.|^(readme|license|node_modules)\b|\.(md|html?|png|svg|jpe?g|gif|pdf|tgz|zip|tar|fressian|jepsen|ts|js|go|py|clj)(\.gz)?$/i;
/** Jepsen writes the same history in several formats. Of these, only the first that exists is read. */
const JEPSEN_HISTORY_NAMES = ['history.edn', 'history.edn.gz', 'history.txt', 'history.txt.gz'];

/** Expands the path arguments of `check` to files. Folders are scanned recursively, in name order. */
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
  // If this fails, the path counts as a file. Reading it will report the error.
  return attempt(() => statSync(path).isDirectory()) ?? false;
}

function listFilesBelow(folder: string): readonly string[] {
  const entries = readEntries(folder);
  const jepsenHistory = JEPSEN_HISTORY_NAMES.find((name) => entries.some((entry) => entry.name === name));
  if (jepsenHistory !== undefined) return [join(folder, jepsenHistory)];
  return entries.flatMap((entry) => {
    const path = join(folder, entry.name);
    if (IGNORED_NAMES.test(entry.name)) return [];
    if (entry.isDirectory()) return listFilesBelow(path);
    // Skip symlinks: Jepsen's `latest` link would make the same run appear twice.
    return entry.isFile() ? [path] : [];
  });
}

function readEntries(folder: string): readonly Dirent[] {
  return explainSystemError(
    () => readdirSync(folder, { withFileTypes: true }).sort((a, b) => compareText(a.name, b.name)),
    (reason) => `${folder}: ${reason}; allowed: a folder that can be read`,
  );
}
