/** Reads an earlier run's output folder, to find the testcase and seed that reproduce the run. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { tryParseJson } from '../../base/lib/json.ts';
import { readTestcaseText } from '../../base/os/read-text.ts';
import { explainSystemError } from '../../base/os/system-error.ts';
import { badInput } from '../../base/os/user-error.ts';
import type { Variation } from '../run/variation.ts';
import { EXAMPLES_FOLDER, relativeToCwd } from './examples.ts';
import { TESTCASE_EXTENSIONS } from './parse/testcase.ts';
import { TESTCASES_FOLDER } from './testcase-name.ts';

/** The fields of `result.json` that identify a run. */
export interface SavedRun extends Variation {
  /** The testcase's name. */
  readonly testcase: string;
  /** The testcase's path, relative to the output folder. `undefined` for a bundled example. */
  readonly file: string | undefined;
  readonly seed: number;
  readonly digest: string;
  readonly version: string;
}

/** The faults of a run on real processes, as a scenario. Only the folder of such a run has this file. */
export const INJECTED_FAULTS_FILE = 'played.yaml';
const EXPECTED_INPUT = 'the unchanged folder of a run';
/** `explain` writes only report.html, where `formatPage` records the run in this element. */
const RUN_META_TAG = /<meta name="orrery-run" content="([^"]*)">/;

/** Returns `undefined` if this is not the output folder of a run. Throws a `UserError` if it is corrupt. */
export function readSavedRun(folder: string): SavedRun | undefined {
  const resultPath = join(folder, 'result.json');
  if (existsSync(resultPath)) return parseSavedRun(readTestcaseText(resultPath), resultPath);
  const reportPath = join(folder, 'report.html');
  const [, encodedRun] = existsSync(reportPath) ? (RUN_META_TAG.exec(readReport(reportPath)) ?? []) : [];
  return encodedRun === undefined ? undefined : parseSavedRun(decodeURIComponent(encodedRun), reportPath);
}

/** Reads a report, which may exceed the size limit of `readTestcaseText`. */
function readReport(path: string): string {
  return explainSystemError(
    () => readFileSync(path, 'latin1'),
    (reason) => `${path}: ${reason}; allowed: ${EXPECTED_INPUT}`,
  );
}

function parseSavedRun(text: string, path: string): SavedRun {
  const content = tryParseJson(text);
  if (isSavedRun(content))
    return content.protocol === undefined
      ? content
      : { ...content, protocol: relativeToCwd(resolve(dirname(path), content.protocol)) };
  throw badInput(`${path}: not the result of a run; allowed: ${EXPECTED_INPUT}`);
}

function isSavedRun(content: unknown): content is SavedRun {
  if (typeof content !== 'object' || content === null) return false;
  const {
    testcase,
    file,
    loss,
    protocol,
    set = {},
    seed,
    digest,
    version,
  } = content as Readonly<Record<string, unknown>>;
  const hasStringFields =
    typeof testcase === 'string' && typeof digest === 'string' && typeof version === 'string';
  if (typeof set !== 'object' || set === null) return false;
  if (
    [file, loss, protocol, ...Object.values(set)].some(
      (field) => field !== undefined && typeof field !== 'string',
    )
  )
    return false;
  return hasStringFields && typeof seed === 'number' && Number.isSafeInteger(seed) && seed >= 0;
}

/**
 * Returns the testcase path to store in a run's files. It is relative to the output folder, so that both can
 * be moved together. Returns `undefined` for a bundled example, which is found by name.
 */
export function formatPathFromRun(file: string, folder: string): string | undefined {
  const path = resolve(file);
  if (path.startsWith(EXAMPLES_FOLDER + sep)) return undefined;
  return relative(resolve(folder), path).split(sep).join('/');
}

/** The path of an own node is saved relative to the output folder too. */
export function formatProtocolFromRun({ protocol }: Variation, folder: string): string | undefined {
  return protocol && relative(folder, protocol).split(sep).join('/');
}

/** Locates the testcase file of a saved run. Returns `undefined` if it no longer exists. */
export function findTestcaseOfRun(
  folder: string,
  { testcase, file }: { readonly testcase: string; readonly file: string | undefined },
): string | undefined {
  if (file !== undefined) return [join(folder, file)].find(existsSync);
  // Without a path, look the name up among the examples, and then in ./testcases.
  return [EXAMPLES_FOLDER, TESTCASES_FOLDER]
    .flatMap((parent) => TESTCASE_EXTENSIONS.map((ending) => join(parent, testcase + ending)))
    .find(existsSync);
}
