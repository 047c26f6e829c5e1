/**
 * The example testcases bundled with the program, which can be referred to by name from any working
 * directory.
 */
import { existsSync, readdirSync } from 'node:fs';
import { basename, extname, join, relative, resolve, sep } from 'node:path';
import { FOLDER_SCAN_EXTENSIONS } from '../../scenario/read.ts';
import { homeFolder } from '../home.ts';
import { TESTCASES_FOLDER } from './testcase-name.ts';

export function examplesFolder(): string {
  return join(homeFolder(), TESTCASES_FOLDER);
}

/** Lists the example testcases, as sorted paths relative to `examplesFolder`. */
export function listExamples(): readonly string[] {
  return readdirSync(examplesFolder(), { recursive: true, encoding: 'utf8' })
    .filter((path) => FOLDER_SCAN_EXTENSIONS.includes(extname(path)))
    .map((path) => path.split(sep).join('/'))
    .sort();
}

/**
 * Resolves a testcase argument. An existing path is used as is. Otherwise it is looked up among the examples,
 * by relative path or unique file name, with or without extension.
 * @returns the argument unchanged if nothing matches
 */
export function locateTestcase(argument: string): string {
  if (argument === '' || existsSync(argument)) return argument;
  const name = argument.replace(/^testcases(\/|$)/, '');
  const examplePath = join(examplesFolder(), name);
  const isInside = !relative(examplesFolder(), examplePath).startsWith('..');
  if (isInside && existsSync(examplePath)) return relative('', examplePath) || '.';
  const matches = listExamples().filter((path) =>
    [basename(path), withoutExtension(path), withoutExtension(basename(path))].includes(name),
  );
  const [match, ...otherMatches] = matches;
  const isUnique = match !== undefined && otherMatches.length === 0;
  return isUnique ? relative('', join(examplesFolder(), match)) : argument;
}

/**
 * The inverse of `locateTestcase`, for printed commands: returns an example's short name if that resolves to
 * `file`. A path starting with `testcases/`, or any other file, is returned unchanged.
 */
export function shortenPath(file: string): string {
  const name = relative(examplesFolder(), file);
  const isExample = !name.startsWith('..') && join(TESTCASES_FOLDER, name) !== file;
  return isExample && resolve(locateTestcase(name)) === resolve(file) ? name : file;
}

function withoutExtension(path: string): string {
  return path.slice(0, path.length - extname(path).length);
}
