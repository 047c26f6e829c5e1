import { existsSync, mkdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { maskText } from './secrets.ts';
import { explainFailedWrite, explainFileError, isSystemError } from './system-error.ts';

/** The permissions of files and folders that hold the values of a store: for their owner alone. */
export const PRIVATE_FILE_MODE = 0o600;
export const PRIVATE_FOLDER_MODE = 0o700;

/**
 * Writes a file, creating its folder if necessary. On failure, throws a `UserError` that gives `advice`.
 * A log or a text file is masked here. A page or a scenario would break, so the caller masks what goes into it.
 */
export function writeFile(path: string, text: string, advice: string, flag: 'w' | 'wx' = 'w'): void {
  explainFailedWrite(path, advice, () => {
    makeFolder(dirname(path));
    writeFileSync(path, /\.(?:log|txt)$/.test(path) ? maskText(text) : text, { flag });
  });
}

/**
 * Like `mkdir -p`. Node's recursive `mkdir` is avoided because it loops forever where creating a folder fails
 * with ENOENT, as it does under /proc.
 * @param mode the permissions of the folder itself if it is new; those above it get the usual ones
 * @throws SystemError
 */
export function makeFolder(path: string, mode?: number): void {
  const missingFolders: string[] = [];
  for (let folder = resolve(path); !existsSync(folder); folder = dirname(folder))
    missingFolders.unshift(folder);
  // If the path exists as a file, let `mkdirSync` throw EEXIST.
  if (missingFolders.length === 0 && !statSync(path).isDirectory()) mkdirSync(path);
  for (const folder of missingFolders) makeOneFolder(folder, folder === resolve(path) ? mode : undefined);
}

/** Creates the data folder of a node or cluster, or throws a `UserError`. */
export function makeDataFolder(path: string): void {
  explainFileError(path, () => makeFolder(path, PRIVATE_FOLDER_MODE));
}

/** Creates one folder, tolerating another process that creates it concurrently. */
function makeOneFolder(folder: string, mode: number | undefined): void {
  try {
    mkdirSync(folder, mode);
  } catch (error) {
    const exists = isSystemError(error) && error.code === 'EEXIST' && existsSync(folder);
    if (!exists || !statSync(folder).isDirectory()) throw error;
  }
}
