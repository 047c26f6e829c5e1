/** Reads the folder of an earlier run, to find the testcase and seed that reproduce it. */
import { existsSync, readFileSync } from 'node:fs';
import { join, relative, resolve, sep } from 'node:path';
import { TESTCASE_ENDINGS } from '../../scenario/read.ts';
import { explainSystemError } from '../system-error.ts';
import { badInput } from '../user-error.ts';
import { examplesFolder } from './examples.ts';
import { readTestcaseText } from './read-text.ts';
import { TESTCASES_FOLDER } from './testcase-name.ts';

/** A run whose files are in a folder. */
export interface SavedRun {
  readonly testcase: string;
  /** Path from the folder; undefined for a testcase that comes with the program. */
  readonly file: string | undefined;
  readonly seed: number;
  readonly digest: string;
  readonly version: string;
}

const ALLOWED = 'the unchanged folder of a run';
/** `explain` writes only a report, which identifies its run in this element; see `formatPage`. */
const RUN_IN_REPORT = /<meta name="orrery-run" content="([^"]*)">/;

/** @returns undefined if the folder is not that of a run. @throws UserError if its files are damaged */
export function readSavedRun(folder: string): SavedRun | undefined {
  const result = join(folder, 'result.json');
  if (existsSync(result)) return parseSavedRun(readTestcaseText(result), result);
  const report = join(folder, 'report.html');
  const [, encodedRun] = existsSync(report) ? (RUN_IN_REPORT.exec(readPage(report)) ?? []) : [];
  return encodedRun === undefined ? undefined : parseSavedRun(decodeURIComponent(encodedRun), report);
}

/** Reads a page, which may be longer than `readTestcaseText` allows. */
function readPage(path: string): string {
  return explainSystemError(
    () => readFileSync(path, 'latin1'),
    (reason) => `${path}: ${reason}; allowed: ${ALLOWED}`,
  );
}

function parseSavedRun(text: string, path: string): SavedRun {
  let content: unknown;
  try {
    content = JSON.parse(text);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
  }
  if (isSavedRun(content)) return content;
  throw badInput(`${path}: not the result of a run; allowed: ${ALLOWED}`);
}

function isSavedRun(content: unknown): content is SavedRun {
  if (typeof content !== 'object' || content === null) return false;
  const { testcase, file, seed, digest, version } = content as Readonly<Record<string, unknown>>;
  const hasTexts = typeof testcase === 'string' && typeof digest === 'string' && typeof version === 'string';
  if (file !== undefined && typeof file !== 'string') return false;
  return hasTexts && typeof seed === 'number' && Number.isSafeInteger(seed) && seed >= 0;
}

/**
 * The path of a testcase as the files of a run hold it: relative to the folder of the run, so that both can be moved
 * together. Undefined for a testcase that comes with the program, which is found by its name.
 */
export function formatPathFromRun(file: string, folder: string): string | undefined {
  const path = resolve(file);
  if (path.startsWith(examplesFolder() + sep)) return undefined;
  return relative(resolve(folder), path).split(sep).join('/');
}

/** Finds the testcase file of the run in a folder. @returns undefined if it no longer exists */
export function findTestcaseOfRun(
  folder: string,
  { testcase, file }: { readonly testcase: string; readonly file: string | undefined },
): string | undefined {
  if (file !== undefined) return [join(folder, file)].find(existsSync);
  // Results without a path name only the testcase, which may also be below the working directory.
  return [examplesFolder(), TESTCASES_FOLDER]
    .flatMap((parent) => TESTCASE_ENDINGS.map((ending) => join(parent, testcase + ending)))
    .find(existsSync);
}
