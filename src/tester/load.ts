/** What the tester adds to the loader: services, real programs and baselines. */

import { dirname, resolve } from 'node:path';
import { badInput } from '../base/os/user-error.ts';
import type { ExternalSystem, SystemCode } from '../runner/external-system.ts';
import type { LoaderParts } from '../runner/open/load.ts';
import { createLoader, createTestcase, type HostedCode, loadProtocol } from '../runner/open/load.ts';
import { type ParsedTestcase, readTestcase } from '../runner/open/parse/testcase.ts';
import type { Testcase, TestcaseText } from '../runner/open/testcase.ts';
import { PLAIN } from '../runner/report/terminal/paint.ts';
import type { NewRun } from '../runner/run/system.ts';
import type { ProtocolProgram } from '../scenario/protocol-program.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { ProgramError } from '../systems/process/program-error.ts';
import { withRunner } from './maelstrom/maelstrom-hosting.ts';
import { Interpreter } from './nemesis/interpreter.ts';
import { findScripts } from './plan/scenario.ts';
import { SERVICES, TESTER_EXTENSION } from './scenario/extension.ts';
import { type ParsedScenarioFile, readScenarioFile } from './scenario/read.ts';
import { BASELINE_SEED, measureBaseline } from './services/baseline/measure-baseline.ts';
import { SERVICES_EXPLAINER } from './services/explain/explainer.ts';
import type { ServicesStory } from './services/explain/tell-services.ts';
import { hostServices } from './services/host-services.ts';
import type { KernelNode } from './services/hosting/kernel-node.ts';
import type { ServicesCode } from './services/hosting/services-code.ts';
import { bundleServices, loadServices } from './services/load/load.ts';
import { type UnmeasuredTestcase, withMeasurement } from './services/load/measured-testcase.ts';
import { CommandRunner } from './services/native/program-runner.ts';
import { HostLogFiles } from './services/report/host-log-files.ts';
import { formatLastTraffic, formatTrafficStory } from './services/report/traffic-story.ts';
import { SERVICES_SHRINKING } from './services/shrinking.ts';
import { hashPrograms } from './workers/project-files.ts';

export const TESTER_PARTS: LoaderParts = {
  extension: TESTER_EXTENSION,
  prepareScenario,
  buildMeasured,
};

export const TESTER_LOADER = createLoader(TESTER_PARTS);
export const { loadTestcase, prepareTestcase } = TESTER_LOADER;

function buildMeasured(
  { file, text }: TestcaseText,
  seed: number | undefined,
  attach: HostedCode['attach'],
): Scenario | undefined {
  const { build, baselineNeeds }: ParsedScenarioFile = readTestcase(text, file, readScenarioFile);
  return baselineNeeds && attach(build(seed, measureBaseline(attach(build(BASELINE_SEED)), baselineNeeds)));
}

function prepareScenario(source: TestcaseText, inProcessProtocol?: ProtocolProgram): Testcase {
  const parsed = readScenarioFile(source.text, source.file);
  const code = loadPrograms(parsed, source) ?? loadProtocol(parsed, source, inProcessProtocol);
  const plain = createTestcase(source, parsed, code);
  if (code === undefined) return plain;
  const hashProject =
    (parsed.services ?? parsed.command) ? () => hashPrograms(parsed, plain.source) : undefined;
  const testcase = { ...plain, hashProject };
  const build: UnmeasuredTestcase['build'] = (...values) => code.attach(parsed.build(...values));
  if (parsed.baselineNeeds) return withMeasurement({ ...testcase, build }, parsed.baselineNeeds);
  return { ...testcase, buildWith: (seed, choice) => build(seed, undefined, choice) };
}

function loadPrograms({ services, command }: ParsedTestcase, source: TestcaseText): HostedCode | undefined {
  if (command !== undefined) {
    const runner = openRunner(command, source.file);
    return { attach: (scenario) => withRunner(scenario, command, runner) };
  }
  if (services === undefined) return undefined;
  const bundle = source.program ?? bundleServices(source.file, services);
  const system = loadServicesSystem(bundle);
  return { attach: (scenario) => ({ ...scenario, system }), bundle };
}

/** @param bundle a result of `bundleServices` */
export function loadServicesSystem(bundle: string): ExternalSystem {
  const code: ServicesCode & SystemCode = {
    ...loadServices(bundle),
    // `flow` and `race` run a copy of the code, in which they replace some functions.
    createHosting: (run: NewRun<KernelNode>) => hostServices(run.scenario.system?.code as typeof code, run),
    createImproviser: (scenario, { masks }) => findScripts(scenario) && new Interpreter(scenario, masks),
    openHostLogs: (folder, scenario) => new HostLogFiles(folder, scenario),
    explainer: {
      ...SERVICES_EXPLAINER,
      formatColumns: ({ traffic }: ServicesStory) => traffic && formatTrafficStory(traffic, PLAIN),
      formatLeadUp: (scenario, testError) => formatLastTraffic(scenario, PLAIN, testError),
    },
    shrinking: SERVICES_SHRINKING,
  };
  return { ...SERVICES, code };
}

/** @param file the testcase file; paths in `command` are relative to its folder */
function openRunner(command: string, file: string): CommandRunner {
  try {
    return new CommandRunner(command, resolve(dirname(file)));
  } catch (error) {
    throw error instanceof ProgramError ? badInput(`${file}: ${error.message}`) : error;
  }
}
