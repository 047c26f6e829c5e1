/** Loads the scenario passed to a library function (a path, URL or object) as a runnable testcase. */
import { existsSync, writeFileSync } from 'node:fs';
import { isAbsolute, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { makeFolder } from '../cli/make-folder.ts';
import { explainFailedWrite } from '../cli/system-error.ts';
import { suggestFile } from '../cli/testcase/find.ts';
import { formatRunCommand } from '../cli/testcase/open-run.ts';
import type { Testcase } from '../cli/testcase/testcase.ts';
import { loadTestcase, prepareTestcase } from '../cli/testcase/testcase.ts';
import { badInput } from '../cli/user-error.ts';
import { CustomProtocolError } from '../hosted/protocol/custom-protocol-error.ts';
import { stringify } from '../hosted/protocol/json-text.ts';
import { moveCommand } from '../programs/command-words.ts';
import { ScenarioError } from '../scenario/scenario-error.ts';
import type { ExportedProtocol } from './find-export.ts';
import { findExport } from './find-export.ts';
import { createInProcessProgram } from './in-process-protocol.ts';
import type { ProgramCommand, ProtocolClass, ProtocolFunction, Scenario } from './scenario.ts';

/** The path or URL of a testcase file, or a scenario object with the same fields. */
export type ScenarioSource = string | URL | Scenario;

/** A loaded and validated scenario. */
export interface OpenedScenario {
  readonly testcase: Testcase;
  /** True if it was read from a file, false if it was passed as an object. */
  readonly isFile: boolean;
  /** Base folder for relative paths in a scenario object. */
  readonly folder: string;
  /** Set if the protocol is an inline function or class, which cannot be sent to worker processes. */
  readonly inProcessProtocol: ProtocolFunction | ProtocolClass | undefined;
  /** Returns the command that reproduces a run. */
  readonly commandFor: (seed: number) => string;
}

/** Placeholder file name for a scenario object. The extension selects the parser. */
export const DEFAULT_FILE_NAME = 'scenario.json';
const MAX_NAME_LENGTH = 60;

/**
 * Loads and validates a scenario.
 * @param folder base folder for relative paths
 * @throws UserError, ScenarioError
 */
export function openScenario(source: ScenarioSource, folder: string): OpenedScenario {
  if (typeof source === 'string') return openFile(isAbsolute(source) ? source : join(folder, source), folder);
  if (typeof source !== 'object' || source === null)
    throw badInput(`a scenario is ${String(source)}; allowed: the path or URL of a file, or an object`);
  return isUrl(source)
    ? openFile(relative('', fileURLToPath(source.href)), folder)
    : openObject(source, folder);
}

function openFile(file: string, folder: string): OpenedScenario {
  if (!existsSync(file))
    throw badInput(`${file}: no such file${suggestFile(file)}; allowed: a testcase file`);
  return {
    testcase: loadTestcase(file),
    isFile: true,
    folder,
    inProcessProtocol: undefined,
    commandFor: (seed) => formatRunCommand(file, seed),
  };
}

/** Serializes a scenario object to JSON, and loads it like a file with that content. */
function openObject(scenario: Scenario, folder: string): OpenedScenario {
  const { protocol } = scenario;
  const exported = typeof protocol === 'function' ? findExport(protocol) : undefined;
  const inProcessProtocol = typeof protocol === 'function' && exported === undefined ? protocol : undefined;
  const text = stringifyScenario({
    ...scenario,
    protocol: exported ? formatExportPath(exported, folder) : formatProtocol(protocol, folder),
  });
  try {
    // An exported protocol is already bundled, so pass the bundle along.
    const testcaseFile = { file: join(folder, DEFAULT_FILE_NAME), text };
    const testcase = prepareTestcase(
      exported === undefined ? testcaseFile : { ...testcaseFile, program: exported.bundle },
      inProcessProtocol && createInProcessProgram(inProcessProtocol),
    );
    return {
      testcase: { ...testcase, name: createFolderName(scenario.title) },
      isFile: false,
      folder,
      inProcessProtocol,
      commandFor: (seed) => `run(scenario, { seed: ${seed} })`,
    };
  } catch (error) {
    throw error instanceof ScenarioError && error.diagnostics.length > 0
      ? createValidationError(error)
      : error;
  }
}

/** Formats an export as the `protocol` field of a scenario, such as `raft.ts#Replica`. */
function formatExportPath({ file, name }: ExportedProtocol, folder: string): string {
  return `${relative(folder, file)}${name === 'default' ? '' : `#${name}`}`;
}

/** Returns the serializable form of the `protocol` field: a URL becomes a path, a function its name. */
function formatProtocol(protocol: Scenario['protocol'], folder: string): string | ProgramCommand | undefined {
  if (typeof protocol === 'function') return protocol.name === '' ? 'protocol' : protocol.name;
  if (isUrl(protocol)) return relative(folder, fileURLToPath(protocol.href));
  if (typeof protocol === 'object' && 'command' in protocol) return protocol;
  if (typeof protocol === 'object')
    throw badInput(
      'protocol is an object; allowed: a function or class, which starts each node, or the path of its file',
    );
  return protocol;
}

/** @throws UserError if a value is not representable in JSON, such as a Map */
function stringifyScenario(fields: object): string {
  try {
    return stringify(fields);
  } catch (error) {
    throw error instanceof CustomProtocolError
      ? badInput(`this scenario has a value that JSON cannot represent: ${error.message}`)
      : error;
  }
}

/** Lists all validation errors by field path, since a scenario object has no line numbers. */
function createValidationError({ diagnostics }: ScenarioError): Error {
  const lines = diagnostics.map(
    ({ path, problem, allowed }) => `  ${formatFieldPath(path)}: ${problem}; allowed: ${allowed}`,
  );
  return badInput(['this scenario cannot be run:', ...lines].join('\n'));
}

/** Formats a path such as `faults[1].crash`. */
function formatFieldPath(path: readonly (string | number)[]): string {
  const steps = path.map((step) => (/^\d+$/.test(`${step}`) ? `[${step}]` : `.${step}`));
  return steps.join('').replace(/^\./, '') || 'the scenario';
}

/** Turns a title into a slug, used as the name of the output folder. */
function createFolderName(title: string): string {
  const words = `${title}`.toLowerCase().match(/[a-z0-9]+/g) ?? ['scenario'];
  return words.join('-').slice(0, MAX_NAME_LENGTH);
}

/** Duck-typed, because `instanceof` fails for URLs from the `vm` contexts that test runners use. */
function isUrl(value: unknown): value is URL {
  return typeof value === 'object' && value !== null && 'href' in value && 'searchParams' in value;
}

/** A scenario with this name would collide with `result.json` in the run folder. */
const RESULT_NAME = 'result';

/**
 * Saves a scenario object as a file in `runFolder`, so that the `explain`, `replay` and `shrink` commands can
 * read it, and returns the scenario pointing at that file. No-op for a scenario file, and for an inline
 * protocol, which cannot be serialized.
 */
export function saveScenario(opened: OpenedScenario, runFolder: string): OpenedScenario {
  const { testcase, folder, inProcessProtocol, isFile } = opened;
  if (isFile || inProcessProtocol !== undefined) return opened;
  // Named after the title, like the files that other commands write for this scenario.
  const file = join(runFolder, testcase.name === RESULT_NAME ? DEFAULT_FILE_NAME : `${testcase.name}.json`);
  const { protocol, ...fields } = JSON.parse(testcase.source.text) as {
    readonly protocol?: string | ProgramCommand;
  };
  const movedFields = protocol === undefined ? {} : { protocol: rebaseProtocol(folder, runFolder, protocol) };
  explainFailedWrite(file, 'choose another folder with the option out', () => {
    makeFolder(runFolder);
    writeFileSync(file, `${JSON.stringify({ ...fields, ...movedFields }, undefined, 2)}\n`);
  });
  return { ...opened, testcase: { ...testcase, file }, commandFor: (seed) => formatRunCommand(file, seed) };
}

/** Rewrites the paths in `protocol` from relative to `fromFolder` to relative to `toFolder`. */
function rebaseProtocol(
  fromFolder: string,
  toFolder: string,
  protocol: string | ProgramCommand,
): string | ProgramCommand {
  if (typeof protocol === 'string') return relative(toFolder, resolve(fromFolder, protocol));
  return { ...protocol, command: moveCommand(protocol.command, resolve(fromFolder), resolve(toFolder)) };
}
