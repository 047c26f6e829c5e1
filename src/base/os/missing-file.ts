import { readdirSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { compareText } from '../lib/order.ts';
import { findSimilarName } from '../lib/similar-name.ts';
import { unlessSystemError } from './system-error.ts';
import { badInput, type UserError } from './user-error.ts';

/** @param allowed describes the expected file */
export function missingFileError(path: string, allowed: string): UserError {
  const relativePath = relative('', path);
  return badInput(`${relativePath}: no such file${suggestFile(relativePath)}; allowed: ${allowed}`);
}

/** Returns ` (did you mean …?)` if a similar name is next to the missing `path`, and '' otherwise. */
export function suggestFile(path: string): string {
  const similarName = findSimilarName(basename(path), listNames(dirname(path)));
  return similarName === undefined
    ? ''
    : ` (did you mean ${path.includes('/') ? join(dirname(path), similarName) : similarName}?)`;
}

function listNames(folder: string): readonly string[] {
  return unlessSystemError(() => readdirSync(folder).sort(compareText)) ?? [];
}
