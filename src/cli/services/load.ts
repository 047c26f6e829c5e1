/** Bundles and loads a scenario's services: ordinary programs that run on the simulated network and clock. */
import { readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { Script } from 'node:vm';
import { ProgramError } from '../../programs/program-error.ts';
import { ServerRunner } from '../../programs/server-runner.ts';
import type { ProtocolProgram } from '../../scenario/protocol-program.ts';
import type { ProcessPlan, ServerName } from '../../scenario/services.ts';
import { getProgramKey } from '../../scenario/services.ts';
import type { StartServer } from '../../services/command/server-program.ts';
import type { ServiceBundle } from '../../services/create-program.ts';
import { createServicesProgram } from '../../services/create-program.ts';
import { ServiceFolder } from '../../services/fs/service-folder.ts';
import { findGlobals } from '../../services/process/globals.ts';
import { ServiceProcess } from '../../services/process/service-process.ts';
import { BUNDLE_SUFFIX } from '../../services/process/stack.ts';
import { homeFolder } from '../home.ts';
import { findAssertions } from '../protocol/find-assertions.ts';
import { endsInTime, findBusyPlace } from '../protocol/watchdog.ts';
import { badInput } from '../user-error.ts';
import type { BundledService } from './bundle.ts';
import { bundleService } from './bundle.ts';
import { SourcePlaces } from './source-places.ts';

/** Extra time for runs with external programs, which compute in real time and have their own timeouts. */
const COMMAND_TIMEOUT_MS = 60_000;

/**
 * Bundles all services into one JSON string, which is stored with the testcase and sent to sweep workers.
 * @throws UserError
 */
export function bundleServices(scenarioFile: string, plans: readonly ProcessPlan[]): string {
  const entries = plans.map((plan) => [getProgramKey(plan), bundleProgram(scenarioFile, plan)]);
  return JSON.stringify(Object.fromEntries(entries));
}

function bundleProgram(
  scenarioFile: string,
  { file, use, command, prepare }: ProcessPlan,
): BundledService | BundledCommand {
  if (command !== undefined)
    return { command, folder: resolve(dirname(scenarioFile)), ...(prepare === undefined ? {} : { prepare }) };
  return file === undefined ? readServer(use) : bundleService(scenarioFile, file);
}

/**
 * Returns a function that starts an external program.
 * @throws UserError if the program does not exist
 */
function prepareCommand({ command, folder, prepare }: BundledCommand): StartServer {
  try {
    const runner = new ServerRunner(command, folder, prepare);
    return (options) => runner.start(options);
  } catch (error) {
    throw error instanceof ProgramError ? badInput(error.message) : error;
  }
}

/** A service that is an external program, in any language. */
interface BundledCommand {
  readonly command: string;
  /** Paths in the command are relative to this folder. */
  readonly folder: string;
  /** A setup command that populates the host's folder. Each run gets a copy of that folder. */
  readonly prepare?: string;
}

/** Compiles the output of `bundleServices` into a program for the simulator. */
export function loadServices(bundlesJson: string): ProtocolProgram {
  const programs = Object.entries(
    JSON.parse(bundlesJson) as Readonly<Record<string, BundledService | BundledCommand>>,
  );
  const nodeServices = programs.flatMap(([programKey, program]) =>
    'command' in program ? [] : [[programKey, program] as const],
  );
  const commands = programs.flatMap(([programKey, program]) =>
    'command' in program ? [[programKey, prepareCommand(program)] as const] : [],
  );
  const places = new SourcePlaces(new Map(nodeServices.map(([programKey, { map }]) => [programKey, map])));
  const servicesProgram = createServicesProgram(
    new Map<string, ServiceBundle | StartServer>([
      ...commands,
      ...nodeServices.map(([programKey, { script, path, folder, packages }]) => {
        const serviceFolder =
          folder === undefined ? undefined : new ServiceFolder(folder, { program: path, packages });
        return [programKey, { evaluate: compile(programKey, script), serviceFolder }] as const;
      }),
    ]),
    (error) => places.locateCaller(error),
  );
  const assertions = nodeServices.map(([, { script }]) => findAssertions(script));
  const locateError = (error: unknown): string => places.locateError(error);
  const translate = (stack: string): string => places.translate(stack);
  return {
    ...servicesProgram,
    locateError,
    goals: [...new Set(assertions.flatMap(({ goals }) => goals))],
    hasAlways: assertions.some(({ hasAlways }) => hasAlways),
    locateEndlessLoop: (work) => {
      const position = ServiceProcess.runWithServiceSettings(
        () => findBusyPlace(BUNDLE_SUFFIX, work),
        translate,
      );
      // `locateError` expects a stack trace, so format the position as a frame.
      return position === undefined ? undefined : locateError({ stack: ` at ${position}` });
    },
    runWithTimeLimit: (work, limitMs) =>
      ServiceProcess.runWithServiceSettings(
        () => endsInTime(work, limitMs + (commands.length > 0 ? COMMAND_TIMEOUT_MS : 0)),
        translate,
      ),
  };
}

/**
 * Matches an assignment to a property of the global object. Other code may then read it as a global variable,
 * which requires a slower `with` statement.
 */
const GLOBAL_ASSIGNMENT = /\bglobal(?:This)?\.[\w$]+ = /;
/** An indirect `eval` as esbuild writes it. It has to be redirected to the simulated `eval`. */
const INDIRECT_EVAL = '(0, eval)(';

/** Wraps a bundle in a function that takes the simulated globals and `require`, and compiles it. */
function compile(file: string, code: string): ServiceBundle['evaluate'] {
  const script = code.replaceAll(INDIRECT_EVAL, '(0, globalThis.eval)(');
  const globalsBinding = GLOBAL_ASSIGNMENT.test(script)
    ? 'with (globals)'
    : `const { ${findGlobals(script).join(', ')} } = globals;`;
  // The wrapper mimics Node's CommonJS loader, with the service as the main module.
  const text = `((globals, require) => { const module = { exports: {} }; require.main = module; ${globalsBinding}
(function (module, exports) { ${script}
}).call(module.exports, module, module.exports); })`;
  return new Script(text, {
    filename: `${file}${BUNDLE_SUFFIX}`,
    // Do not count the wrapper's first line.
    lineOffset: -1,
  }).runInThisContext() as ServiceBundle['evaluate'];
}

/** Built-in servers get an empty source map, so that traces only show positions in the user's code. */
const EMPTY_SOURCE_MAP = JSON.stringify({ version: 3, sources: [], names: [], mappings: '' });

/** Reads the prebuilt bundle of a built-in server. */
export function readServer(name: ServerName): BundledService {
  const script = readFileSync(join(homeFolder(), 'dist', `${name}.cjs`), 'utf8');
  return { script: `const __filename = '/srv/${name}.cjs'; ${script}`, map: EMPTY_SOURCE_MAP };
}
