import { LIMITS } from '../lib/limits.ts';
import { readInChunks } from './read-in-chunks.ts';
import { badInput } from './user-error.ts';

/** Far above any real testcase. Guards against a wrong file, or an endless device like /dev/stdin. */
export const MAX_CHARACTERS = LIMITS.textFile;

/** Reads a testcase file. Throws a `UserError` if it is unreadable, too long or not text. */
export function readTestcaseText(file: string): string {
  return readText(file, 'testcase');
}

/** Reads a short text file that a user wrote. `kind` says what it is, for error messages. */
export function readText(file: string, kind: 'testcase' | 'configuration'): string {
  let text = '';
  readInChunks(file, `a ${kind} file that can be read`, (chunk) => {
    text += chunk;
    if (text.length > MAX_CHARACTERS)
      throw badInput(
        `${file}:1:1: longer than ${MAX_CHARACTERS} characters; allowed: a ${kind}, a text file`,
      );
  });
  return text;
}
