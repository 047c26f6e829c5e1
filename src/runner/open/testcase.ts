/** Loads testcase files, together with the code of their custom protocols, services and programs. */
import { existsSync } from 'node:fs';
import { dirname, extname, resolve } from 'node:path';
import { must } from '../../base/lib/assert.ts';
import { applicationCommand } from '../../base/os/home.ts';
import { quotePath } from '../../base/os/quote.ts';
import { readTestcaseText } from '../../base/os/read-text.ts';
import { badInput, badUsage } from '../../base/os/user-error.ts';
import type { ProtocolProgram } from '../../sim/scenario/protocol-program.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { SERVICES_PLACEHOLDER } from '../../sim/scenario/services.ts';
import { ProgramError } from '../../systems/native/program-error.ts';
import { CommandRunner } from '../../systems/native/program-runner.ts';
import { bundleServices, loadServices } from '../../systems/node/load/load.ts';
import { bundleProtocol } from '../../systems/protocol/load/bundle.ts';
import { loadProgram } from '../../systems/protocol/load/load.ts';
import { findTestcases } from './find.ts';
import { isUserError } from './internal-error.ts';
import { readScenarioFile } from './parse/scenario-file.ts';
import { DEFAULT_SEED, FOLDER_SCAN_EXTENSIONS, isScenarioFile, readTestcase } from './parse/testcase.ts';
import { testcaseName } from './testcase-name.ts';

/** A testcase as sent to workers: a snapshot of its file from when the sweep began. */
export interface TestcaseText {
  readonly file: string;
  readonly text: string;
  /** The bundled code of its custom protocol or services, if any. */
  readonly program?: string;
}

/** A loaded and validated testcase. */
export interface Testcase {
  /** The path as given by the user. */
  readonly file: string;
  /** The name, which is also its subfolder in the output folder. */
  readonly name: string;
  /** `classic`: a `*.conf` file, graded in points by its logs. `scenario`: judged by its checkers. */
  readonly kind: 'classic' | 'scenario';
  /** The default seed. */
  readonly seed: number;
  /** Builds the scenario for one seed. */
  readonly build: (seed: number) => Scenario;
  /** What a worker process needs to load it: the file's text, and any bundled code (as `program`). */
  readonly source: TestcaseText;
}

/**
 * Loads all testcases in `paths` up front, so that errors are reported before anything runs.
 * @throws UserError listing the first error of each invalid file
 */
export function loadTestcases(
  paths: readonly string[],
  extensions: readonly string[] = FOLDER_SCAN_EXTENSIONS,
): readonly Testcase[] {
  const byName = new Map<string, Testcase>();
  const errors: string[] = [];
  for (const file of findTestcases(paths, extensions)) {
    const testcase = loadOrCollectError(file, errors);
    if (testcase === undefined) continue;
    const conflicting = byName.get(testcase.name);
    if (conflicting !== undefined) {
      const files = `${conflicting.file} and ${file}`;
      throw badUsage(
        `${files} would write their results to the same folder, ${testcase.name}; run them separately, each with another --out DIR`,
      );
    }
    byName.set(testcase.name, testcase);
  }
  if (errors.length > 0) throw badInput(errors.join('\n'));
  return [...byName.values()];
}

function loadOrCollectError(file: string, errors: string[]): Testcase | undefined {
  try {
    return loadTestcase(file);
  } catch (error) {
    if (!isUserError(error)) throw error;
    errors.push(error.message);
    return undefined;
  }
}

/** Files that other commands read, and that may be mistaken for testcases. */
const OTHER_INPUTS = [
  { extensions: ['.log'], kind: 'log', command: 'grade --log' },
  { extensions: ['.csv', '.edn', '.jsonl', '.ndjson'], kind: 'history', command: 'check' },
  { extensions: ['.rec'], kind: 'flight record', command: 'replay' },
];

/** Reads and parses one testcase file, or throws a `UserError` or `ScenarioError`. */
export function loadTestcase(file: string): Testcase {
  try {
    return prepareTestcase({ file, text: readTestcaseText(file) });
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
  const kind = isScenarioFile(file) ? 'scenario' : 'classic';
  const { seed = DEFAULT_SEED, build, ...code } = readTestcase(text, file, readScenarioFile);
  const { protocol, services, command } = code;
  const testcase = { file, name: testcaseName(file), kind, seed, build, source } as const;
  if (command !== undefined) return { ...testcase, build: addProgramRunner(build, command, file) };
  if (services !== undefined) {
    const bundle = source.program ?? bundleServices(file, services);
    // Services have no protocol file, so a placeholder stands in for its name.
    return addHostedCode(testcase, protocol ?? SERVICES_PLACEHOLDER, loadServices(bundle), bundle);
  }
  // Without a protocol of their own, the nodes run the built-in store.
  if (protocol === undefined) return testcase;
  if (inProcessProtocol !== undefined) return addHostedCode(testcase, protocol, inProcessProtocol);
  const bundle = source.program ?? bundleProtocol(file, protocol);
  return addHostedCode(testcase, protocol, loadProgram(bundle, protocol), bundle);
}

/** Makes the hosts run `program`, and adds the bundle that it was loaded from to the testcase's source. */
function addHostedCode(
  testcase: Testcase,
  file: string,
  program: ProtocolProgram,
  bundle?: string,
): Testcase {
  const source = bundle === undefined ? testcase.source : { ...testcase.source, program: bundle };
  const build = (seed: number): Scenario => {
    const scenario = testcase.build(seed);
    return { ...scenario, protocol: { file, ...scenario.protocol, program } };
  };
  return { ...testcase, source, build };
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
