/** Chooses the parser for a testcase by the ending of its file: classic (`.conf`) or scenario (YAML, JSON). */
import { buildClassic } from './classic/build.ts';
import { parseClassic } from './classic/testcase.ts';
import type { Scenario } from './scenario.ts';
import type { ProcessPlan } from './services.ts';

/** A valid testcase, from which a seed makes a scenario. */
export interface ParsedTestcase {
  /** The seed in the file; undefined for a classic testcase, which has none. */
  readonly seed: number | undefined;
  /**
   * A file with a custom protocol, relative to the folder of the testcase. Its scenarios can run only with its
   * program.
   */
  readonly protocol?: string;
  /** Services with different programs, one entry for each program. Their scenarios need them, too. */
  readonly services?: readonly ProcessPlan[];
  /** The command that the hosts run, whose paths are relative to the folder of the testcase. */
  readonly command?: string;
  /** @param seed by default that of the file, or else 1 */
  readonly build: (seed?: number) => Scenario;
}

/** Parses one kind of testcase. @throws ScenarioError */
export type TestcaseParser = (text: string, file: string) => ParsedTestcase;

/** The seed of a run if neither the caller nor the testcase has one. */
export const DEFAULT_SEED = 1;
const YAML_ENDINGS = ['.yaml', '.yml'];
const SCENARIO_ENDINGS = [...YAML_ENDINGS, '.json'];
export const CLASSIC_ENDINGS: readonly string[] = ['.conf'];
export const TESTCASE_ENDINGS: readonly string[] = [...CLASSIC_ENDINGS, ...SCENARIO_ENDINGS];
/**
 * Endings of the files in a folder that count as testcases. JSON files have to be named, since results of runs
 * are JSON, too.
 */
export const FOLDER_ENDINGS: readonly string[] = [...CLASSIC_ENDINGS, ...YAML_ENDINGS];

/**
 * Whether a file is a scenario, which needs the scenario parser; all others are classic. Case does not matter.
 */
export function isScenarioFile(file: string): boolean {
  const name = file.toLowerCase();
  return SCENARIO_ENDINGS.some((ending) => name.endsWith(ending));
}

/**
 * Parses a testcase by the ending of its name. The parser of scenario files, `readScenarioFile` in
 * file/read.ts, is passed in, since loading it takes as long as a whole classic run.
 */
export function readTestcase(text: string, file: string, parseScenarioFile: TestcaseParser): ParsedTestcase {
  return isScenarioFile(file) ? parseScenarioFile(text, file) : readClassic(text, file);
}

function readClassic(text: string, file: string): ParsedTestcase {
  const testcase = parseClassic(text, file);
  return { seed: undefined, build: (seed = DEFAULT_SEED) => buildClassic(testcase, seed) };
}
