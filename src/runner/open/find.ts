/** Expands command-line arguments to testcase files. */
import { type Dirent, readdirSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { compareText } from '../../base/lib/order.ts';
import { suggestFile } from '../../base/os/missing-file.ts';
import { explainSystemError, unlessSystemError } from '../../base/os/system-error.ts';
import { badInput } from '../../base/os/user-error.ts';
import { locateTestcase } from './examples.ts';

/** Installed packages have unrelated YAML files, and archives from macOS have a binary twin of each file. */
const IGNORED_NAME = /^(node_modules$|__MACOSX$|\._)/;

/**
 * Expands paths to a list of testcase files without duplicates. Folders are scanned recursively, in sorted
 * order. A path that does not exist is looked up among the bundled examples.
 * @param extensions the file extensions to look for in folders
 */
export function findTestcases(paths: readonly string[], extensions: readonly string[]): readonly string[] {
  const filesByAbsolutePath = new Map<string, string>();
  for (const path of paths.map(locateTestcase)) {
    const files = statKind(path, extensions) === 'folder' ? requireFilesBelow(path, extensions) : [path];
    for (const file of files) {
      if (!filesByAbsolutePath.has(resolve(file))) filesByAbsolutePath.set(resolve(file), file);
    }
  }
  return [...filesByAbsolutePath.values()];
}

/** @param extensions only used in the error message if the path does not exist */
function statKind(path: string, extensions: readonly string[]): 'file' | 'folder' {
  return explainSystemError(
    () => (statSync(path).isDirectory() ? 'folder' : 'file'),
    (reason) =>
      `${path}: ${reason}${suggestFile(path)}; allowed: a testcase file or a folder of ${formatWildcards(extensions)} files`,
  );
}

function requireFilesBelow(folder: string, extensions: readonly string[]): readonly string[] {
  const files = listFilesBelow(folder, extensions).sort(compareText);
  if (files.length === 0)
    throw badInput(`${folder}: no testcase in this folder; allowed: ${formatWildcards(extensions)} files`);
  return files;
}

/** A subfolder that cannot be read is listed like a file, so that loading it reports the error. */
export function listFilesBelow(folder: string, extensions: readonly string[]): string[] {
  return listEntries(folder, extensions).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (!entry.isDirectory()) return extensions.some((extension) => path.endsWith(extension)) ? [path] : [];
    return unlessSystemError(() => readdirSync(path)) ? listFilesBelow(path, extensions) : [path];
  });
}

export function listEntries(folder: string, extensions: readonly string[]): readonly Dirent[] {
  return explainSystemError(
    () =>
      readdirSync(folder, { withFileTypes: true }).filter(
        (entry) => !IGNORED_NAME.test(entry.name) && !mayBlock(join(folder, entry.name)),
      ),
    (reason) => `${folder}: ${reason}; allowed: a folder of ${formatWildcards(extensions)} files`,
  );
}

/** Reading a pipe or a device may never end. */
function mayBlock(path: string): boolean {
  const stats = unlessSystemError(() => statSync(path));
  return stats !== undefined && !stats.isFile() && !stats.isDirectory();
}

function formatWildcards(extensions: readonly string[]): string {
  return extensions.map((extension) => `*${extension}`).join(', ');
}
