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

/**
 * Additional time for runs with native programs, which compute in real time and have timeouts of their own.
 */
const COMMAND_TIMEOUT_MS = 60_000;

/**
 * Bundles the programs of all services into one text, which is sent to workers and stored with the testcase.
 * @throws UserError
 */
export function bundleServices(testcase: string, plans: readonly ProcessPlan[]): string {
  const bundled = plans.map((plan) => [getProgramKey(plan), bundleProgram(testcase, plan)]);
  return JSON.stringify(Object.fromEntries(bundled));
}

function bundleProgram(
  testcase: string,
  { file, use, command, prepare }: ProcessPlan,
): BundledService | BundledCommand {
  if (command !== undefined)
    return { command, folder: resolve(dirname(testcase)), ...(prepare === undefined ? {} : { prepare }) };
  return file === undefined ? readServer(use) : bundleService(testcase, file);
}

/** @throws UserError where there is no such program */
function prepareCommand({ command, folder, prepare }: BundledCommand): StartServer {
  try {
    const runner = new ServerRunner(command, folder, prepare);
    return (options) => runner.start(options);
  } catch (error) {
    throw error instanceof ProgramError ? badInput(error.message) : error;
  }
}

/** A program in any language. */
interface BundledCommand {
  readonly command: string;
  /** Paths in the command are relative to this folder. */
  readonly folder: string;
  readonly prepare?: string;
}

/** Creates the program that runs bundled services on the simulated network and clock. */
export function loadServices(text: string): ProtocolProgram {
  const programs = Object.entries(
    JSON.parse(text) as Readonly<Record<string, BundledService | BundledCommand>>,
  );
  const bundled = programs.flatMap(([file, program]) =>
    'command' in program ? [] : [[file, program] as const],
  );
  const commands = programs.flatMap(([name, program]) =>
    'command' in program ? [[name, prepareCommand(program)] as const] : [],
  );
  const places = new SourcePlaces(new Map(bundled.map(([file, { map }]) => [file, map])));
  const servicesProgram = createServicesProgram(
    new Map<string, ServiceBundle | StartServer>([
      ...commands,
      ...bundled.map(([file, { script, path, folder, packages }]) => {
        const serviceFolder =
          folder === undefined ? undefined : new ServiceFolder(folder, { program: path, packages });
        return [file, { evaluate: compile(file, script), serviceFolder }] as const;
      }),
    ]),
    (error) => places.locateCaller(error),
  );
  const assertions = bundled.map(([, { script }]) => findAssertions(script));
  const locateError = (error: unknown): string => places.locateError(error);
  const translate = (stack: string): string => places.translate(stack);
  return {
    ...servicesProgram,
    locateError,
    goals: [...new Set(assertions.flatMap(({ goals }) => goals))],
    hasAlways: assertions.some(({ hasAlways }) => hasAlways),
    locateEndlessLoop: (play) => {
      const place = ServiceProcess.play(() => findBusyPlace(BUNDLE_SUFFIX, play), translate);
      return place === undefined ? undefined : locateError({ stack: ` at ${place}` });
    },
    runWithTimeLimit: (play, limitMs) =>
      ServiceProcess.play(
        () => endsInTime(play, limitMs + (commands.length > 0 ? COMMAND_TIMEOUT_MS : 0)),
        translate,
      ),
  };
}

/**
 * An assignment to a property of the global object. Other code may use it as a global variable then, which
 * takes a `with` statement and slower look-ups.
 */
const GLOBAL_ASSIGNMENT = /\bglobal(?:This)?\.[\w$]+ = /;
/** An indirect `eval`, as the bundler writes it. It must call the simulated `eval` instead of the real one. */
const INDIRECT_EVAL = '(0, eval)(';

function compile(file: string, code: string): ServiceBundle['evaluate'] {
  const script = code.replaceAll(INDIRECT_EVAL, '(0, globalThis.eval)(');
  const names = GLOBAL_ASSIGNMENT.test(script)
    ? 'with (globals)'
    : `const { ${findGlobals(script).join(', ')} } = globals;`;
  const text = `((globals, require) => { const module = { exports: {} }; require.main = module; ${names}
(function (module, exports) { ${script}
}).call(module.exports, module, module.exports); })`;
  return new Script(text, {
    filename: `${file}${BUNDLE_SUFFIX}`,
    // The first line of the text is not one of the bundle.
    lineOffset: -1,
  }).runInThisContext() as ServiceBundle['evaluate'];
}

/** The map of servers that come with this program: traces show positions in the user's own code only. */
const EMPTY_SOURCE_MAP = JSON.stringify({ version: 3, sources: [], names: [], mappings: '' });

/** A server that needs no file of the user, as `make` has bundled it. */
export function readServer(name: ServerName): BundledService {
  const script = readFileSync(join(homeFolder(), 'dist', `${name}.cjs`), 'utf8');
  return { script: `const __filename = '/srv/${name}.cjs'; ${script}`, map: EMPTY_SOURCE_MAP };
}
