/** The testcases that come with the program. An argument can name one from any working directory. */
import { existsSync, readdirSync } from 'node:fs';
import { basename, extname, join, relative, resolve, sep } from 'node:path';
import { FOLDER_ENDINGS } from '../../scenario/read.ts';
import { homeFolder } from '../home.ts';
import { TESTCASES_FOLDER } from './testcase-name.ts';

/** The folder of the testcases that come with the program. */
export function examplesFolder(): string {
  return join(homeFolder(), TESTCASES_FOLDER);
}

/** Testcases that come with the program, as paths from their folder. */
export function listExamples(): readonly string[] {
  return readdirSync(examplesFolder(), { recursive: true, encoding: 'utf8' })
    .filter((path) => FOLDER_ENDINGS.includes(extname(path)))
    .map((path) => path.split(sep).join('/'))
    .sort();
}

/**
 * Finds the testcase that an argument names: an existing file or folder, or else an example by its path or name, with or
 * without extension.
 * @returns the argument itself if there is neither
 */
export function locateTestcase(argument: string): string {
  if (argument === '' || existsSync(argument)) return argument;
  const name = argument.replace(/^testcases(\/|$)/, '');
  const examplePath = join(examplesFolder(), name);
  const isInside = !relative(examplesFolder(), examplePath).startsWith('..');
  if (isInside && existsSync(examplePath)) return relative('', examplePath) || '.';
  const matches = listExamples().filter((path) =>
    [basename(path), withoutEnding(path), withoutEnding(basename(path))].includes(name),
  );
  const [match, ...otherMatches] = matches;
  const isUnique = match !== undefined && otherMatches.length === 0;
  return isUnique ? relative('', join(examplesFolder(), match)) : argument;
}

/** The shortest argument that names a testcase file: its path, or the name of an example outside the working directory. */
export function shortenPath(file: string): string {
  const name = relative(examplesFolder(), file);
  const isExample = !name.startsWith('..') && join(TESTCASES_FOLDER, name) !== file;
  return isExample && resolve(locateTestcase(name)) === resolve(file) ? name : file;
}

function withoutEnding(path: string): string {
  return path.slice(0, path.length - extname(path).length);
}
