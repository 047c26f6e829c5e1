/** Finds the testcase files that arguments name. */
import { readdirSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { compareText } from '../../lib/order.ts';
import { findSimilarName } from '../../lib/similar-name.ts';
import { explainSystemError, isSystemError } from '../system-error.ts';
import { badInput } from '../user-error.ts';
import { locateTestcase } from './examples.ts';

/**
 * Lists the testcase files that arguments name, each once. A folder stands for all testcases below it, in byte order of
 * their paths. A path that does not exist is looked up among the examples.
 * @param endings of testcase files in folders
 */
export function findTestcases(paths: readonly string[], endings: readonly string[]): readonly string[] {
  const byPath = new Map<string, string>();
  for (const path of paths.map(locateTestcase)) {
    for (const file of statKind(path, endings) === 'folder' ? listFilesBelow(path, endings) : [path]) {
      if (!byPath.has(resolve(file))) byPath.set(resolve(file), file);
    }
  }
  return [...byPath.values()];
}

/** @param endings for the message if there is no such path */
function statKind(path: string, endings: readonly string[]): 'file' | 'folder' {
  return explainSystemError(
    () => (statSync(path).isDirectory() ? 'folder' : 'file'),
    (reason) =>
      `${path}: ${reason}${suggestFile(path)}; allowed: a testcase file or a folder of ${formatWildcards(endings)} files`,
  );
}

function listFilesBelow(folder: string, endings: readonly string[]): readonly string[] {
  const files = readFilesBelow(folder, endings).sort(compareText);
  if (files.length === 0)
    throw badInput(`${folder}: no testcase in this folder; allowed: ${formatWildcards(endings)} files`);
  return files;
}

function readFilesBelow(folder: string, endings: readonly string[]): string[] {
  return explainSystemError(
    () =>
      readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
        const path = join(folder, entry.name);
        // Installed packages have YAML files of their own.
        if (entry.isDirectory()) return entry.name === 'node_modules' ? [] : readFilesBelow(path, endings);
        return endings.some((ending) => entry.name.endsWith(ending)) ? [path] : [];
      }),
    (reason) => `${folder}: ${reason}; allowed: a folder of ${formatWildcards(endings)} files`,
  );
}

function formatWildcards(endings: readonly string[]): string {
  return endings.map((ending) => `*${ending}`).join(', ');
}

/** Returns ` (did you mean …?)` if the folder of a missing path has a file with a similar name, or else an empty text. */
export function suggestFile(path: string): string {
  const similarName = findSimilarName(basename(path), listNames(dirname(path)));
  return similarName === undefined
    ? ''
    : ` (did you mean ${path.includes('/') ? join(dirname(path), similarName) : similarName}?)`;
}

function listNames(folder: string): readonly string[] {
  try {
    return readdirSync(folder).sort(compareText);
  } catch (error) {
    if (!isSystemError(error)) throw error;
    return [];
  }
}
