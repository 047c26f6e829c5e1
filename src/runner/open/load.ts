/** Loads testcase files, together with the code of their custom protocols, services and programs. */

import { existsSync } from 'node:fs';
import { dirname, extname, resolve } from 'node:path';
import { must } from '../../base/lib/assert.ts';
import { applicationCommand } from '../../base/os/home.ts';
import { quotePath } from '../../base/os/quote.ts';
import { readTestcaseText } from '../../base/os/read-text.ts';
import { badInput, badUsage } from '../../base/os/user-error.ts';
import type { RoundChoice } from '../../sim/nemesis/plan/expand.ts';
import type { Baseline } from '../../sim/scenario/baseline.ts';
import type { LoadedCode, ProtocolProgram } from '../../sim/scenario/protocol-program.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { SERVICES_PLACEHOLDER } from '../../sim/scenario/services.ts';
import { ProgramError } from '../../systems/native/program-error.ts';
import { CommandRunner } from '../../systems/native/program-runner.ts';
import { bundleProtocol } from '../../systems/protocol/load/bundle.ts';
import { loadProgram } from '../../systems/protocol/load/load.ts';
import { bundleServices, loadServices } from '../../systems/services/load/load.ts';
import { getVariation, isVaried, type Variation } from '../run/variation.ts';
import { warnOfEarlierRelease } from './earlier-release.ts';
import { findTestcases } from './find.ts';
import { isUserError } from './internal-error.ts';
import { withMeasurement } from './measured-testcase.ts';
import { prepareOwnNodeTestcase } from './own-node-testcase.ts';
import { readScenarioFile } from './parse/scenario-file.ts';
import { DEFAULT_SEED, FOLDER_SCAN_EXTENSIONS, isScenarioFile, readTestcase } from './parse/testcase.ts';
import { loadAll, type Testcase, type TestcaseText } from './testcase.ts';
import { testcaseName } from './testcase-name.ts';
import { prepareVariedTestcase } from './varied-testcase.ts';

/** Loads all testcases in `paths`, or throws a `UserError` that lists the first error of each invalid file. */
export function loadTestcases(
  paths: readonly string[],
  extensions: readonly string[] = FOLDER_SCAN_EXTENSIONS,
  flags: Variation = {},
): readonly Testcase[] {
  return loadAll(findTestcases(paths, extensions), (file) => loadTestcase(file, flags));
}

/** Files that other commands read, and that may be mistaken for testcases. */
const OTHER_INPUTS = [
  { extensions: ['.log'], kind: 'log', command: 'grade --log' },
  { extensions: ['.csv', '.edn', '.jsonl', '.ndjson'], kind: 'history', command: 'check' },
  { extensions: ['.rec'], kind: 'flight record', command: 'replay' },
];

/** Reads and parses one testcase file, or throws a `UserError` or `ScenarioError`. */
export function loadTestcase(file: string, flags: Variation = {}): Testcase {
  try {
    const text = readTestcaseText(file);
    const testcase = prepareTestcase({ file, text, ...getVariation(flags) });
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

/**
 * Parses a testcase from its text, and loads the code it refers to, bundling it unless `source` already has a
 * bundle.
 * @param inProcessProtocol a protocol to run instead of the file named in the text
 * @throws UserError, ScenarioError
 */
export function prepareTestcase(source: TestcaseText, inProcessProtocol?: ProtocolProgram): Testcase {
  const { file, text } = source;
  if (source.allowLostKeys && isScenarioFile(file))
    throw badUsage(
      `${file}: --allow-lost-keys is for classic testcases, *.conf; in a scenario, add expect: { acknowledged-writes: unchecked }`,
    );
  if (source.protocol !== undefined) return withLossRule(prepareOwnNodeTestcase(source, source.protocol));
  if (isVaried(source)) return withLossRule(prepareVariedTestcase(source));
  const kind = isScenarioFile(file) ? 'scenario' : 'classic';
  const { seed = DEFAULT_SEED, build, ...code } = readTestcase(text, file, readScenarioFile);
  const { protocol, services, command } = code;
  const testcase = {
    file,
    ...getVariation(source),
    name: testcaseName(file),
    kind,
    seed,
    build: (runSeed: number) => build(runSeed),
    source,
  } as const;
  /** Makes the hosts run `program`, and adds the bundle that it was loaded from to the testcase's source. */
  const addHostedCode = (name: string, program: LoadedCode, bundle?: string): Testcase => {
    const hosted = {
      ...testcase,
      source: bundle === undefined ? source : { ...source, program: bundle },
      build: (runSeed: number, baseline?: Baseline, choice?: RoundChoice): Scenario => {
        const scenario = build(runSeed, baseline, choice);
        return { ...scenario, protocol: { file: name, ...scenario.protocol, program } };
      },
    };
    return code.baselineNeeds
      ? withMeasurement(hosted, code.baselineNeeds)
      : {
          ...hosted,
          build: (runSeed) => hosted.build(runSeed),
          buildWith: (runSeed, choice) => hosted.build(runSeed, undefined, choice),
        };
  };
  if (command !== undefined) return { ...testcase, build: addProgramRunner(build, command, file) };
  if (services !== undefined) {
    const bundle = source.program ?? bundleServices(file, services);
    // Services have no protocol file, so a placeholder stands in for its name.
    return addHostedCode(protocol ?? SERVICES_PLACEHOLDER, loadServices(bundle), bundle);
  }
  // Without a protocol of their own, the nodes run the built-in store.
  if (protocol === undefined) return testcase;
  if (inProcessProtocol !== undefined) return addHostedCode(protocol, inProcessProtocol);
  const bundle = source.program ?? bundleProtocol(file, protocol);
  return addHostedCode(protocol, loadProgram(bundle, protocol), bundle);
}

/** A classic testcase may lose keys as it is written. With `--loss` or `--set`, the command line must allow that. */
function withLossRule(testcase: Testcase): Testcase {
  const { file, loss, set, allowLostKeys = false } = testcase;
  if (isScenarioFile(file) || !isVaried({ loss, set })) return testcase;
  return { ...testcase, build: (seed) => ({ ...testcase.build(seed), allowsLostKeys: allowLostKeys }) };
}

/**
 * Wraps `build` for a testcase whose nodes are external programs, adding the runner that starts them.
 * @param file the testcase file; paths in `command` are relative to its folder
 * @throws UserError if the program does not exist
 */
function addProgramRunner(
  build: (seed: number) => Scenario,
  command: string,
  file: string,
): (seed: number) => Scenario {
  const runner = openRunner(command, file);
  return (seed) => {
    const scenario = build(seed);
    return { ...scenario, protocol: { ...must(scenario.protocol, 'protocol'), runner } };
  };
}

function openRunner(command: string, file: string): CommandRunner {
  try {
    return new CommandRunner(command, resolve(dirname(file)));
  } catch (error) {
    throw error instanceof ProgramError ? badInput(`${file}: ${error.message}`) : error;
  }
}
