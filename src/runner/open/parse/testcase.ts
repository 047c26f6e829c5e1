/** Parses a testcase, choosing the format by file extension: classic (`.conf`) or scenario (YAML or JSON). */

import type { ScenarioFile } from '../../../scenario/file/scenario-fields.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { findSettingOfConfName, parseClassic } from '../../../store/classic/conf/testcase.ts';
import { buildVaried, type ClassicChanges } from '../../../store/classic/conf/vary.ts';

export { findSettingOfConfName };

/** A validated testcase, which can build a scenario for any seed. */
export interface ParsedTestcase {
  /** The file's seed. Undefined for classic testcases, which have none. */
  readonly seed: number | undefined;
  /** The custom protocol's file, relative to the testcase. The caller must load it to run the scenarios. */
  readonly protocol?: string;
  /** The defaults of `--protocol` and `--set`, which the caller must apply. */
  readonly ownNode?: ScenarioFile['ownNode'];
  /** The command of an external program that the hosts run. Its paths are relative to the testcase. */
  readonly command?: string;
  /** Builds the scenario. `seed` defaults to the file's seed, or else `DEFAULT_SEED`. */
  readonly build: (seed?: number) => Scenario;
}

/** Parses one testcase format. Throws a `ScenarioError` if the text is invalid. */
export type TestcaseParser = (text: string, file: string) => ParsedTestcase;

/** Used if neither the caller nor the testcase gives a seed. */
export const DEFAULT_SEED = 1;
const YAML_EXTENSIONS = ['.yaml', '.yml'];
const SCENARIO_EXTENSIONS = [...YAML_EXTENSIONS, '.json'];
export const CLASSIC_EXTENSIONS: readonly string[] = ['.conf'];
export const TESTCASE_EXTENSIONS: readonly string[] = [...CLASSIC_EXTENSIONS, ...SCENARIO_EXTENSIONS];
/** The extensions to look for when scanning a folder. JSON is excluded, because run results are JSON files too. */
export const FOLDER_SCAN_EXTENSIONS: readonly string[] = [...CLASSIC_EXTENSIONS, ...YAML_EXTENSIONS];

/** Returns whether the extension (in any case) is that of a scenario file. All other files count as classic. */
export function isScenarioFile(file: string): boolean {
  const name = file.toLowerCase();
  return SCENARIO_EXTENSIONS.some((ending) => name.endsWith(ending));
}

/**
 * Parses a testcase of either format. The scenario parser (`readScenarioFile`) is passed in so that callers
 * can load it lazily: importing it takes as long as an entire classic run.
 */
export function readTestcase(text: string, file: string, parseScenarioFile: TestcaseParser): ParsedTestcase {
  return isScenarioFile(file) ? parseScenarioFile(text, file) : readClassic(text, file);
}

export function readClassic(text: string, file: string, changes: ClassicChanges = {}): ParsedTestcase {
  const testcase = parseClassic(text, file);
  return { seed: undefined, build: (seed = DEFAULT_SEED) => buildVaried(testcase, changes, seed) };
}
