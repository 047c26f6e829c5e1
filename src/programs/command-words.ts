/** The command line of a program in a scenario: its words, and the paths among them. */
import { existsSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { ProgramError } from './program-error.ts';

/**
 * Splits a command into words as a shell does: at blanks that are neither quoted nor escaped. `run 'a b' c\ d` has three words.
 * @throws ProgramError if it has none, or a quote is not closed
 */
export function splitCommand(command: string): readonly string[] {
  const words = [...command.matchAll(/(?:"(?:[^"\\]|\\.)*"|'[^']*'|\\.|[^\s"'\\])+/g)];
  const unmatched = words.reduce((left, [word]) => left.replace(word, ''), command);
  if (words.length === 0 || /\S/.test(unmatched))
    throw new ProgramError(`${JSON.stringify(command)} is no command; allowed: a program and its arguments`);
  return words.map(([word]) =>
    word.replaceAll(
      /"((?:[^"\\]|\\.)*)"|'([^']*)'|\\(.)/g,
      (_, double?: string, single?: string, escaped?: string) =>
        double !== undefined ? double.replaceAll(/\\(["\\$`])/g, '$1') : (single ?? escaped ?? ''),
    ),
  );
}

/** Makes the words that name files below a folder absolute paths, since the program runs in another folder. */
export function resolveWords(words: readonly string[], folder: string): readonly string[] {
  return words.map((word, index) => {
    const path = resolve(folder, word);
    const isFile =
      index === 0 ? word.includes('/') : existsSync(path) && word !== '' && !word.startsWith('-');
    return isFile ? path : word;
  });
}

/** Rewrites the relative paths of a command for a testcase that moves to another folder. */
export function moveCommand(command: string, from: string, to: string): string {
  const words = splitCommand(command);
  const paths = resolveWords(words, from);
  return words
    .map((word, index) => {
      const path = paths[index] ?? word;
      return quoteWord(path === word ? word : addDot(relative(to, path)));
    })
    .join(' ');
}

/** Without a slash, a shell would search the program in PATH. */
function addDot(path: string): string {
  return path.startsWith('..') ? path : `./${path}`;
}

/** Quotes a word for a shell, if it needs that. */
export function quoteWord(word: string): string {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;
}
