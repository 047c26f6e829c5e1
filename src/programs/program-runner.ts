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
import { findTracer } from '../pace/find-tracer.ts';
import type { ProgramLimits, ProgramPlan } from '../pace/program-plan.ts';
import { TracedProgram } from '../pace/traced-program.ts';
import type { ProgramOptions, ProgramRunner, SteppedProgram } from '../scenario/stepped-program.ts';
import { resolveWords, splitCommand } from './command-words.ts';
import { createEnvironment, findProgram } from './environment.ts';
import { getLauncher } from './launcher.ts';
import { WatchedProgram } from './watched-program.ts';

const MIB = 1024 * 1024;
/** The limits of every program. One that exceeds them is killed. */
export const LIMITS: ProgramLimits = { memoryBytes: 1024 * MIB, outputBytes: 256 * MIB, stepMs: 20_000 };
/** The number of lines of standard error that an error message quotes. */
const MAX_ERROR_LINES = 12;
const LOG_EXTENSION = '.log';

/** Starts a program. It may already run before the first call of `run`. @throws ProgramError if it cannot be started */
type StartProgram = (plan: ProgramPlan) => SteppedProgram;

/** The number of runners so far, for the names of their folders. */
let runnerCount = 0;

/** Starts the nodes of a run from one command. */
export class CommandRunner implements ProgramRunner {
  readonly #words: readonly string[];
  readonly #start: StartProgram;
  readonly #folder: string;
  readonly #running: SteppedProgram[] = [];
  #logFolder: string | undefined;

  /**
   * @param folder the folder to which relative paths in the command refer
   * @throws ProgramError if there is no such program
   */
  constructor(command: string, folder: string, start: StartProgram = startProgram) {
    this.#words = resolveWords(splitCommand(command), folder);
    this.#start = start;
    findProgram(this.#words[0] ?? '', command);
    runnerCount += 1;
    this.#folder = `runner${runnerCount}`;
  }

  /** Copies the standard error of each node to a folder when a run ends. */
  saveLogs(folder: string): void {
    this.#logFolder = folder;
  }

  start({ node, keepsFolder, seed, env }: ProgramOptions): SteppedProgram {
    const folder = join(this.#runFolder, node);
    if (!keepsFolder) rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
    const [command = '', ...args] = this.#words;
    const errorFile = this.#errorFile(node);
    // Creates the file, also for a node that writes nothing.
    appendFileSync(errorFile, '');
    const program = this.#start({
      command,
      args,
      folder,
      environment: createEnvironment(seed, env),
      errorFile,
      seed,
      limits: LIMITS,
    });
    this.#running.push(program);
    return program;
  }

  lastErrorOutput(node: string): string {
    const file = this.#errorFile(node);
    if (!existsSync(file)) return '';
    return lastLines(readFileSync(file, 'utf8'));
  }

  end(): void {
    for (const program of this.#running.splice(0)) program.kill();
    if (this.#logFolder !== undefined) this.#saveLogs(this.#logFolder);
    rmSync(this.#runFolder, { recursive: true, force: true });
  }

  get #runFolder(): string {
    return join(getLauncher().folder, this.#folder);
  }

  #errorFile(node: string): string {
    return join(this.#runFolder, `${node}${LOG_EXTENSION}`);
  }

  #saveLogs(to: string): void {
    if (!existsSync(this.#runFolder)) return;
    mkdirSync(to, { recursive: true });
    for (const name of readdirSync(this.#runFolder))
      if (name.endsWith(LOG_EXTENSION)) copyFileSync(join(this.#runFolder, name), join(to, name));
  }
}

/** Returns the last lines of a standard error, for an error message. */
export function lastLines(text: string): string {
  return text.trimEnd().split('\n').slice(-MAX_ERROR_LINES).join('\n');
}

/**
 * Starts a program with the tracer, if there is one for this machine. The simulation then controls its clock, sleeps, randomness and
 * threads. Without a tracer the program is only watched.
 */
const startProgram: StartProgram = (plan) => {
  const tracer = findTracer();
  return tracer === undefined ? new WatchedProgram(plan) : new TracedProgram(tracer, plan);
};
