/** Turns what a caller passes as a scenario, a path, a URL or an object, into a testcase that can be run and saved. */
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

/** A testcase file by its path or URL, or the content of such a file as an object. */
export type ScenarioSource = string | URL | Scenario;

/** A valid scenario. */
export interface OpenedScenario {
  readonly testcase: Testcase;
  /** Whether it was read from a file, and not from an object. */
  readonly isFile: boolean;
  /** For an object, the folder to which paths are relative. */
  readonly folder: string;
  /** A protocol that is a function of this process, and cannot be sent to other processes. */
  readonly inProcessProtocol: ProtocolFunction | ProtocolClass | undefined;
  /** Returns the command that reproduces a run. */
  readonly commandFor: (seed: number) => string;
}

/** The file name of scenarios that are objects. Its extension determines how their text is parsed. */
export const DEFAULT_FILE_NAME = 'scenario.json';
const MAX_NAME_LENGTH = 60;

/** @param folder to which paths are relative @throws UserError, ScenarioError */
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

function openObject(scenario: Scenario, folder: string): OpenedScenario {
  const { protocol } = scenario;
  const exported = typeof protocol === 'function' ? findExport(protocol) : undefined;
  const inProcessProtocol = typeof protocol === 'function' && exported === undefined ? protocol : undefined;
  const text = stringifyScenario({
    ...scenario,
    protocol: exported ? formatExportPath(exported, folder) : formatProtocol(protocol, folder),
  });
  try {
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
    throw error instanceof ScenarioError && error.mistakes.length > 0 ? createMistakesError(error) : error;
  }
}

function formatExportPath({ file, name }: ExportedProtocol, folder: string): string {
  return `${relative(folder, file)}${name === 'default' ? '' : `#${name}`}`;
}

/** The protocol as a scenario file contains it: the path of its file, or the name of the function. */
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

/** @throws UserError if a value cannot be in a file, such as a Map */
function stringifyScenario(fields: object): string {
  try {
    return stringify(fields);
  } catch (error) {
    throw error instanceof CustomProtocolError
      ? badInput(`this scenario has a value that JSON cannot represent: ${error.message}`)
      : error;
  }
}

/** Objects have no lines, so all errors are reported at once with their fields. */
function createMistakesError({ mistakes }: ScenarioError): Error {
  const lines = mistakes.map(
    ({ path, problem, allowed }) => `  ${formatFieldPath(path)}: ${problem}; allowed: ${allowed}`,
  );
  return badInput(['this scenario cannot be run:', ...lines].join('\n'));
}

/** `faults[1].crash` */
function formatFieldPath(path: readonly (string | number)[]): string {
  const steps = path.map((step) => (/^\d+$/.test(`${step}`) ? `[${step}]` : `.${step}`));
  return steps.join('').replace(/^\./, '') || 'the scenario';
}

/** The name of the folder for results. */
function createFolderName(title: string): string {
  const words = `${title}`.toLowerCase().match(/[a-z0-9]+/g) ?? ['scenario'];
  return words.join('-').slice(0, MAX_NAME_LENGTH);
}

/** Also recognizes URLs of other realms, which test runners use. */
function isUrl(value: unknown): value is URL {
  return typeof value === 'object' && value !== null && 'href' in value && 'searchParams' in value;
}

/** `result.json` in the same folder has this name. */
const RESULT_NAME = 'result';

/**
 * Saves a scenario that is an object to the folder of its run, so that the commands `explain`, `replay` and
 * `shrink` can read it. A scenario whose protocol is a function is not saved, since it would be incomplete.
 */
export function saveScenario(opened: OpenedScenario, runFolder: string): OpenedScenario {
  const { testcase, folder, inProcessProtocol, isFile } = opened;
  if (isFile || inProcessProtocol !== undefined) return opened;
  // Named after the title, as the files that other commands write for it.
  const file = join(runFolder, testcase.name === RESULT_NAME ? DEFAULT_FILE_NAME : `${testcase.name}.json`);
  const { protocol, ...fields } = JSON.parse(testcase.source.text) as {
    readonly protocol?: string | ProgramCommand;
  };
  const movedFields = protocol === undefined ? {} : { protocol: moveProtocol(folder, runFolder, protocol) };
  explainFailedWrite(file, 'out names another folder', () => {
    makeFolder(runFolder);
    writeFileSync(file, `${JSON.stringify({ ...fields, ...movedFields }, undefined, 2)}\n`);
  });
  return { ...opened, testcase: { ...testcase, file }, commandFor: (seed) => formatRunCommand(file, seed) };
}

/** The protocol with its path relative to another folder. */
function moveProtocol(
  folder: string,
  to: string,
  protocol: string | ProgramCommand,
): string | ProgramCommand {
  if (typeof protocol === 'string') return relative(to, resolve(folder, protocol));
  return { ...protocol, command: moveCommand(protocol.command, resolve(folder), resolve(to)) };
}
