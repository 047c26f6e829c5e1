import {
  appendFileSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
} from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { isErrorLine } from '../../../base/lib/error-cause.ts';
import { resolveWords, splitCommand } from '../../../systems/process/command-words.ts';
import { createEnvironment } from '../../../systems/process/environment.ts';
import { findProgram } from '../../../systems/process/find-program.ts';
import { getLauncher } from '../../../systems/process/launcher.ts';
import type { ProgramOptions, ProgramRunner, SteppedProgram } from '../../maelstrom/stepped-program.ts';
import { findTracer } from './find-tracer.ts';
import { LineProgram } from './line-program.ts';
import { getDefaultLimits, type ProgramPlan } from './program-plan.ts';
import { WatchedProgram } from './watched-program.ts';

/** The number of lines of standard error that an error message quotes. */
const MAX_ERROR_LINES = 12;
/** How many earlier lines it quotes as well, if they look like the cause. */
const MAX_CAUSE_LINES = 3;
/** What Node adds to an error: the frames of its own modules, and its version. */
const NODE_LINE = /^\s+at (?:.* \(|async )?node:.*\d\)?(?: \{)?$|^Node\.js v\d/;
const FRAME = /^\s+at /;
const MAX_MESSAGE_LINES = 20;
const LOG_EXTENSION = '.log';

/** Used to give each runner a unique folder name. */
let runnerCount = 0;

/** Runs an external command as the nodes of a simulation, with a process, folder and log for each. */
export class CommandRunner implements ProgramRunner {
  readonly #argv: readonly string[];
  readonly #spawn: typeof spawnProgram;
  readonly #runFolderName: string;
  readonly #programs: SteppedProgram[] = [];
  #logFolder: string | undefined;

  /**
   * @param baseFolder the base for relative paths in the command
   * @throws ProgramError if there is no such program
   */
  constructor(command: string, baseFolder: string, spawn = spawnProgram) {
    this.#spawn = spawn;
    this.#argv = resolveWords(splitCommand(command), baseFolder);
    // Called only to throw now, and not in the middle of a run.
    findProgram(this.#argv[0] ?? '', command);
    runnerCount += 1;
    this.#runFolderName = `runner${runnerCount}`;
  }

  /** Requests that each node's standard error be copied to `logFolder` when a run ends. */
  saveLogs(logFolder: string): void {
    this.#logFolder = logFolder;
  }

  start({ node, keepsFolder, seed, date, env }: ProgramOptions): SteppedProgram {
    const nodeFolder = join(this.#runFolder, node);
    if (!keepsFolder) rmSync(nodeFolder, { recursive: true, force: true });
    mkdirSync(nodeFolder, { recursive: true });
    const [command = '', ...args] = this.#argv;
    const logFile = this.#logFile(node);
    // Creates the file, also for a node that writes nothing.
    appendFileSync(logFile, '');
    const program = this.#spawn({
      hostName: node,
      command,
      args,
      folder: nodeFolder,
      environment: createEnvironment(seed, env),
      errorFile: logFile,
      seed,
      date,
      limits: getDefaultLimits(),
    });
    this.#programs.push(program);
    return program;
  }

  lastErrorOutput(node: string): string {
    return readLastLines(this.#logFile(node));
  }

  end(): void {
    for (const program of this.#programs.splice(0)) program.kill();
    if (this.#logFolder !== undefined) this.#copyLogs(this.#logFolder);
    rmSync(this.#runFolder, { recursive: true, force: true });
  }

  /** A temporary folder with the working folder and the log of each node, until the run ends. */
  get #runFolder(): string {
    return join(getLauncher().folder, this.#runFolderName);
  }

  #logFile(node: string): string {
    return join(this.#runFolder, `${node}${LOG_EXTENSION}`);
  }

  #copyLogs(destination: string): void {
    if (!existsSync(this.#runFolder)) return;
    mkdirSync(destination, { recursive: true });
    for (const name of readdirSync(this.#runFolder))
      if (name.endsWith(LOG_EXTENSION)) copyFileSync(join(this.#runFolder, name), join(destination, name));
  }
}

/**
 * Returns the tail of a program's error output, for quoting in an error message. A stack trace or a usage text
 * often pushes the error itself out of the tail, so the latest lines before it that name one come first.
 */
export function lastLines(text: string): string {
  const lines = stripVTControlCharacters(text)
    .split('\n')
    .flatMap((line) => (NODE_LINE.test(line) ? (/\{$/.exec(line) ?? []) : line))
    .join('\n')
    .trimEnd()
    .split('\n');
  const head = lines.slice(0, -MAX_ERROR_LINES);
  const causes = head.filter(isErrorLine).slice(-MAX_CAUSE_LINES);
  // The message of the latest error goes on up to its first frame.
  const start = head.findLastIndex(isErrorLine) + 1;
  const end = lines.findIndex((line, index) => index >= start && FRAME.test(line));
  const message = head.slice(start, Math.max(start, end)).slice(0, MAX_MESSAGE_LINES);
  const gap = start + message.length < head.length ? ['…'] : [];
  return [
    ...(causes.length === 0 ? [] : [...causes, ...message, ...gap]),
    ...lines.slice(-MAX_ERROR_LINES),
  ].join('\n');
}

/** Like `lastLines`, for a file that may not exist. */
export function readLastLines(file: string): string {
  return existsSync(file) ? lastLines(readFileSync(file, 'utf8')) : '';
}

/**
 * Starts a program under the tracer, which gives it virtual time and seeded randomness. On machines without a
 * tracer, falls back to running it on the real clock.
 */
function spawnProgram(plan: ProgramPlan): SteppedProgram {
  const tracer = findTracer();
  return tracer === undefined ? new WatchedProgram(plan) : new LineProgram(tracer, plan);
}
