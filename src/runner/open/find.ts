/** Expands command-line arguments to testcase files. */
import { readdirSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { compareText } from '../../base/lib/order.ts';
import { suggestFile } from '../../base/os/missing-file.ts';
import { explainSystemError } from '../../base/os/system-error.ts';
import { badInput } from '../../base/os/user-error.ts';
import { locateTestcase } from './examples.ts';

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

function listFilesBelow(folder: string, extensions: readonly string[]): string[] {
  return explainSystemError(
    () =>
      readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
        const path = join(folder, entry.name);
        // Skip installed packages, which have unrelated YAML files.
        if (entry.isDirectory()) return entry.name === 'node_modules' ? [] : listFilesBelow(path, extensions);
        return extensions.some((extension) => entry.name.endsWith(extension)) ? [path] : [];
      }),
    (reason) => `${folder}: ${reason}; allowed: a folder of ${formatWildcards(extensions)} files`,
  );
}

function formatWildcards(extensions: readonly string[]): string {
  return extensions.map((extension) => `*${extension}`).join(', ');
}
