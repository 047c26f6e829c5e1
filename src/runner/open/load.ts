/** Loads testcase files, together with the code that their hosts run. */

import { existsSync } from 'node:fs';
import { extname } from 'node:path';
import { applicationCommand } from '../../base/os/home.ts';
import { quotePath } from '../../base/os/quote.ts';
import { readTestcaseText } from '../../base/os/read-text.ts';
import { badInput, badUsage } from '../../base/os/user-error.ts';
import type { RoundChoice } from '../../sim/nemesis/plan/expand.ts';
import type { Baseline } from '../../sim/scenario/baseline.ts';
import type { BaselineNeeds } from '../../sim/scenario/expand/baseline.ts';
import type { CustomProtocol, ProtocolProgram } from '../../sim/scenario/protocol-program.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { bundleProtocol } from '../../systems/protocol/load/bundle.ts';
import { loadProgram } from '../../systems/protocol/load/load.ts';
import { getVariation, isVaried, type Variation } from '../run/variation.ts';
import { warnOfEarlierRelease } from './earlier-release.ts';
import { findTestcases } from './find.ts';
import { isUserError } from './internal-error.ts';
import { prepareOwnNodeTestcase } from './own-node-testcase.ts';
import { readScenarioFile } from './parse/scenario-file.ts';
import {
  DEFAULT_SEED,
  FOLDER_SCAN_EXTENSIONS,
  isScenarioFile,
  type ParsedTestcase,
  readTestcase,
} from './parse/testcase.ts';
import { loadAll, type Testcase, type TestcaseText } from './testcase.ts';
import { testcaseName } from './testcase-name.ts';
import { prepareVariedTestcase } from './varied-testcase.ts';

/** What the hosts of a scenario run, ready to be attached to it. */
export interface HostedCode {
  readonly protocol: CustomProtocol;
  /** What a worker needs to load the same code. */
  readonly bundle?: string;
}

export type UnmeasuredTestcase = Omit<Testcase, 'build'> & {
  readonly build: (seed: number, baseline?: Baseline, choice?: RoundChoice) => Scenario;
};

/** What the runner cannot do by itself when it loads a scenario. */
export interface LoadHooks {
  /** Returns undefined unless the scenario names a system that these hooks know. */
  readonly loadSystem: (parsed: ParsedTestcase, source: TestcaseText) => HostedCode | undefined;
  /** Makes a testcase measure its baseline when that is first needed. */
  readonly withMeasurement: (testcase: UnmeasuredTestcase, needs: BaselineNeeds) => Testcase;
}

/** Its functions throw a `UserError` or a `ScenarioError`. */
export interface Loader {
  /** Loads all testcases in `paths`. The error lists the first mistake of each invalid file. */
  readonly loadTestcases: (
    paths: readonly string[],
    extensions?: readonly string[],
    flags?: Variation,
  ) => readonly Testcase[];
  readonly loadTestcase: (file: string, flags?: Variation) => Testcase;
  /**
   * Parses a testcase from its text, and loads the code it refers to, bundling it unless `source` already has a bundle.
   * @param inProcessProtocol a protocol to run instead of the file named in the text
   */
  readonly prepareTestcase: (source: TestcaseText, inProcessProtocol?: ProtocolProgram) => Testcase;
}

export function createLoader(hooks: LoadHooks): Loader {
  return {
    loadTestcases: (paths, extensions = FOLDER_SCAN_EXTENSIONS, flags = {}) =>
      loadAll(findTestcases(paths, extensions), (file) => loadFile(hooks, file, flags)),
    loadTestcase: (file, flags = {}) => loadFile(hooks, file, flags),
    prepareTestcase: (source, inProcessProtocol) => prepare(hooks, source, inProcessProtocol),
  };
}

/** Files that other commands read, and that may be mistaken for testcases. */
const OTHER_INPUTS = [
  { extensions: ['.log'], kind: 'log', command: 'grade --log' },
  { extensions: ['.csv', '.edn', '.jsonl', '.ndjson'], kind: 'history', command: 'check' },
  { extensions: ['.rec'], kind: 'flight record', command: 'replay' },
];

function loadFile(hooks: LoadHooks, file: string, flags: Variation): Testcase {
  try {
    const text = readTestcaseText(file);
    const testcase = prepare(hooks, { file, text, ...getVariation(flags) });
    warnOfEarlierRelease(file, text);
    return testcase;
  } catch (error) {
    // A classic testcase may have any extension, so the extension only counts once parsing has failed.
    const input = OTHER_INPUTS.find(({ extensions }) => extensions.includes(extname(file).toLowerCase()));
    if (input === undefined || !isUserError(error) || !existsSync(file)) throw error;
    const command = `${applicationCommand()} ${input.command} ${quotePath(file)}`;
    throw badInput(`${file}: not a testcase; if it is a ${input.kind}, use: ${command}`);
  }
}

function prepare(hooks: LoadHooks, source: TestcaseText, inProcessProtocol?: ProtocolProgram): Testcase {
  const { file, text } = source;
  if (source.allowLostKeys && isScenarioFile(file))
    throw badUsage(
      `${file}: --allow-lost-keys is for classic testcases, *.conf; in a scenario, add expect: { acknowledged-writes: unchecked }`,
    );
  if (source.protocol !== undefined) return withLossRule(prepareOwnNodeTestcase(source, source.protocol));
  if (isVaried(source)) return withLossRule(prepareVariedTestcase(source));
  const kind = isScenarioFile(file) ? 'scenario' : 'classic';
  const parsed = readTestcase(text, file, readScenarioFile);
  const { seed = DEFAULT_SEED, build, baselineNeeds } = parsed;
  const testcase = {
    file,
    ...getVariation(source),
    name: testcaseName(file),
    kind,
    seed,
    build: (runSeed: number) => build(runSeed),
    source,
  } as const;
  const code = hooks.loadSystem(parsed, source) ?? loadProtocol(parsed, source, inProcessProtocol);
  // Without code of their own, the nodes run the built-in store.
  if (code === undefined) return testcase;
  const hosted: UnmeasuredTestcase = {
    ...testcase,
    source: code.bundle === undefined ? source : { ...source, program: code.bundle },
    build: (runSeed, baseline, choice) => {
      const scenario = build(runSeed, baseline, choice);
      return { ...scenario, protocol: { ...code.protocol, ...scenario.protocol } };
    },
  };
  if (baselineNeeds) return hooks.withMeasurement(hosted, baselineNeeds);
  return {
    ...hosted,
    build: (runSeed) => hosted.build(runSeed),
    buildWith: (runSeed, choice) => hosted.build(runSeed, undefined, choice),
  };
}

function loadProtocol(
  { protocol: file }: ParsedTestcase,
  source: TestcaseText,
  inProcess: ProtocolProgram | undefined,
): HostedCode | undefined {
  if (file === undefined) return undefined;
  if (inProcess !== undefined) return { protocol: { file, program: inProcess } };
  const bundle = source.program ?? bundleProtocol(source.file, file);
  return { protocol: { file, program: loadProgram(bundle, file) }, bundle };
}

/** A classic testcase may lose keys as it is written. With `--loss` or `--set`, the command line must allow that. */
function withLossRule(testcase: Testcase): Testcase {
  const { file, loss, set, allowLostKeys = false } = testcase;
  if (isScenarioFile(file) || !isVaried({ loss, set })) return testcase;
  return { ...testcase, build: (seed) => ({ ...testcase.build(seed), allowsLostKeys: allowLostKeys }) };
}
