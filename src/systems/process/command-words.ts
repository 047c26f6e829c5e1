/** Splits, resolves and quotes the command lines that scenarios give for external programs. */
import { existsSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { ProgramError } from './program-error.ts';

/** A run of double-quoted strings, single-quoted strings, escaped characters and ordinary characters. */
const SHELL_WORD = /(?:"(?:[^"\\]|\\.)*"|'[^']*'|\\.|[^\s"'\\])+/g;

/**
 * Splits a command into words like a shell, honoring quotes and backslashes: `run 'a b' c\ d` has three
 * words.
 * @throws ProgramError if the command is empty or has an unclosed quote
 */
export function splitCommand(command: string): readonly string[] {
  const words = [...command.matchAll(SHELL_WORD)];
  const unmatched = words.reduce((rest, [word]) => rest.replace(word, ''), command);
  if (words.length === 0 || /\S/.test(unmatched))
    throw new ProgramError(`${JSON.stringify(command)} is no command; allowed: a program and its arguments`);
  return words.map(([word]) => unquoteWord(word));
}

function unquoteWord(word: string): string {
  return word.replaceAll(
    /"((?:[^"\\]|\\.)*)"|'([^']*)'|\\(.)/g,
    (_, doubleQuoted?: string, singleQuoted?: string, escaped?: string) =>
      // As in a shell, a backslash within double quotes escapes only these four characters.
      doubleQuoted?.replaceAll(/\\(["\\$`])/g, '$1') ?? singleQuoted ?? escaped ?? '',
  );
}

/**
 * Resolves the words that are paths against `folder`, because the program runs in a different directory. The
 * first word is a path if it contains a slash, and an argument is a path if that file exists.
 */
export function resolveWords(words: readonly string[], folder: string): readonly string[] {
  return words.map((word, index) => {
    const path = resolve(folder, word);
    // An empty word would resolve to `folder` itself, and a word with a leading dash is a flag.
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
      return quoteWord(path === word ? word : addDotSlash(relative(to, path)));
    })
    .join(' ');
}

/** Prefixes `./`, since a program name without a slash would be looked up in PATH. */
function addDotSlash(path: string): string {
  return path.startsWith('..') ? path : `./${path}`;
}

/** Quotes a word for the shell, unless it has only safe characters. */
export function quoteWord(word: string): string {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;
}
