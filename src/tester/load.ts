/** The loader of all entries: the runner's own, together with services and real programs. */

import { dirname, resolve } from 'node:path';
import { badInput } from '../base/os/user-error.ts';
import type { ExplainedSystem } from '../runner/explain/explainer.ts';
import { createLoader, type HostedCode } from '../runner/open/load.ts';
import type { ParsedTestcase } from '../runner/open/parse/testcase.ts';
import type { TestcaseText } from '../runner/open/testcase.ts';
import type { NewRun } from '../runner/run/system.ts';
import { SERVICES_PLACEHOLDER } from '../sim/scenario/services.ts';
import { ProgramError } from '../systems/process/program-error.ts';
import { SERVICES_EXPLAINER } from './services/explain/explainer.ts';
import { hostServices } from './services/host-services.ts';
import type { KernelNode } from './services/hosting/kernel-node.ts';
import type { ServicesCode } from './services/hosting/services-code.ts';
import { bundleServices, loadServices } from './services/load/load.ts';
import { withMeasurement } from './services/load/measured-testcase.ts';
import { CommandRunner } from './services/native/program-runner.ts';

export const { loadTestcases, loadTestcase, prepareTestcase } = createLoader({ loadSystem, withMeasurement });

function loadSystem(
  { protocol, services, command }: ParsedTestcase,
  source: TestcaseText,
): HostedCode | undefined {
  if (command !== undefined) return { protocol: { file: command, runner: openRunner(command, source.file) } };
  if (services === undefined) return undefined;
  const bundle = source.program ?? bundleServices(source.file, services);
  // Services have no protocol file, so a placeholder stands in for its name.
  return {
    protocol: { file: protocol ?? SERVICES_PLACEHOLDER, program: loadServicesSystem(bundle) },
    bundle,
  };
}

/** @param bundle a result of `bundleServices` */
export function loadServicesSystem(bundle: string): ServicesCode & ExplainedSystem {
  return {
    ...loadServices(bundle),
    // `flow` and `race` run a copy of this object, in which they replace some functions.
    createHosting(run: NewRun<KernelNode>) {
      return hostServices(this, run);
    },
    explainer: SERVICES_EXPLAINER,
  };
}

/** @param file the testcase file; paths in `command` are relative to its folder */
function openRunner(command: string, file: string): CommandRunner {
  try {
    return new CommandRunner(command, resolve(dirname(file)));
  } catch (error) {
    throw error instanceof ProgramError ? badInput(`${file}: ${error.message}`) : error;
  }
}
