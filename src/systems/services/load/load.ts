/**
 * Bundles and loads a scenario's services: ordinary server code that runs on the simulated network and clock.
 * A service is either JavaScript, which is bundled, or an external command, which runs as a real process.
 */
import { readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { must } from '../../../base/lib/assert.ts';
import { INSTALL_ROOT } from '../../../base/os/home.ts';
import { badInput } from '../../../base/os/user-error.ts';
import type { LoadedCode } from '../../../sim/scenario/protocol-program.ts';
import { getProgramKey, type ProcessPlan, type ServerName } from '../../../sim/scenario/services.ts';
import { CommandProcess } from '../../native/command-process.ts';
import { ProgramError } from '../../native/program-error.ts';
import type { StartServer } from '../../native/server-program.ts';
import { ServerRunner } from '../../native/server-runner.ts';
import { type BundledService, bundleService } from '../../node/load/bundle.ts';
import { loadBundle } from '../../node/load/compile.ts';
import { SourceLocator } from '../../node/load/source-locator.ts';
import { ServiceProcess } from '../../node/process/service-process.ts';
import { BUNDLE_SUFFIX } from '../../node/process/stack.ts';
import { type ServiceBundle, startGateway, startNodeProcess } from '../../node/start-process.ts';
import { findAssertions } from '../../sandbox/load/find-assertions.ts';
import { findStuckLine, runWithTimeLimit } from '../../sandbox/load/watchdog.ts';
import type { ServicesCode } from '../services-code.ts';

/** Extra time for runs with external commands, which compute in real time and have their own timeouts. */
const COMMAND_TIMEOUT_MS = 60_000;

/** Bundles all services into one JSON string, which is stored with the testcase and sent to sweep workers. */
export function bundleServices(scenarioFile: string, plans: readonly ProcessPlan[]): string {
  const entries = plans.map((plan) => [getProgramKey(plan), bundlePlan(scenarioFile, plan)]);
  return JSON.stringify(Object.fromEntries(entries));
}

interface ExternalCommand {
  readonly command: string;
  /** Paths in the command are relative to this folder. */
  readonly folder: string;
  /** A setup command that populates the host's folder. Each run gets a copy of that folder. */
  readonly prepare: string | undefined;
}

function bundlePlan(scenarioFile: string, plan: ProcessPlan): BundledService | ExternalCommand {
  const { file, use, command, prepare } = plan;
  if (command !== undefined) return { command, folder: resolve(dirname(scenarioFile)), prepare };
  return file === undefined ? readBuiltInServer(use) : bundleService(scenarioFile, file);
}

/** Compiles the output of `bundleServices` into the plug-in through which the simulator runs the hosts. */
export function loadServices(bundlesJson: string): ServicesCode {
  const servicesByKey = JSON.parse(bundlesJson) as Record<string, BundledService | ExternalCommand>;
  const starters = new Map<string, ServiceBundle | StartServer>();
  const bundles = new Map<string, BundledService>();
  for (const [key, service] of Object.entries(servicesByKey)) {
    starters.set(key, 'command' in service ? createCommandStarter(service) : loadBundle(key, service));
    if (!('command' in service)) bundles.set(key, service);
  }
  const locator = new SourceLocator(bundles);
  const assertions = [...bundles.values()].map(({ script }) => findAssertions(script));
  const hasCommands = starters.size > bundles.size;
  return {
    startProgram: (kernel, process, hostKey) => {
      const starter = must(starters.get(getProgramKey(kernel.plan)), 'code of', kernel.hostName);
      return typeof starter === 'function'
        ? new CommandProcess(kernel, process, starter, hostKey)
        : startNodeProcess(kernel, process, starter, (error) => locator.locateCaller(error));
    },
    startGateway,
    ...createWatchdog(locator, hasCommands ? COMMAND_TIMEOUT_MS : 0),
    locateError: (error) => locator.locateError(error),
    // What the `sometimes` and `always` assertions in the services' code ask for.
    goals: [...new Set(assertions.flatMap(({ goals }) => goals))],
    hasAlways: assertions.some(({ hasAlways }) => hasAlways),
  };
}

/** @throws UserError if the executable does not exist */
function createCommandStarter({ command, folder, prepare }: ExternalCommand): StartServer {
  try {
    const runner = new ServerRunner(command, folder, prepare);
    return (options) => runner.start(options);
  } catch (error) {
    throw error instanceof ProgramError ? badInput(error.message) : error;
  }
}

/** Creates the hooks that interrupt a service in an endless loop, and find the loop in its source. */
function createWatchdog(
  locator: SourceLocator,
  extraTimeMs: number,
): Pick<LoadedCode, 'runWithTimeLimit' | 'locateEndlessLoop'> {
  const runAsService = <T>(work: () => T): T => ServiceProcess.runWithServiceSettings(work, locator);
  return {
    runWithTimeLimit: (work, limitMs) => runAsService(() => runWithTimeLimit(work, limitMs + extraTimeMs)),
    locateEndlessLoop: (work) => {
      const position = runAsService(() => findStuckLine(BUNDLE_SUFFIX, work));
      // `locateError` expects a stack trace, so format the position as a frame.
      return position === undefined ? undefined : locator.locateError({ stack: ` at ${position}` });
    },
  };
}

/** Built-in servers get an empty source map, so that traces only show positions in the user's code. */
const EMPTY_SOURCE_MAP = JSON.stringify({ version: 3, sources: [], names: [], mappings: '' });

/** Reads the prebuilt bundle of a built-in server. */
function readBuiltInServer(name: ServerName): BundledService {
  const script = readFileSync(join(INSTALL_ROOT, 'dist', `${name}.cjs`), 'utf8');
  return { script: `const __filename = '/srv/${name}.cjs'; ${script}`, map: EMPTY_SOURCE_MAP };
}
