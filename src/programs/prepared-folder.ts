/** The field `prepare` of a service: a command such as `initdb` fills a folder once, and each host gets a copy. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { isAbsolute } from 'node:path';
import type { ToProgram } from '../pace/traced-server.ts';
import { TracedServer } from '../pace/traced-server.ts';
import { findProgram, serverEnvironment } from './environment.ts';
import { ProgramError } from './program-error.ts';
import { LIMITS, lastLines } from './program-runner.ts';

/** All runs share the prepared folder, so its content must not depend on the seed of a run. */
const SEED = 1;
/** The network of the command: it has no other host. */
const NETWORK = { address: '10.0.0.1', names: '127.0.0.1 localhost\n' };
/** Source: errno(3). */
const ECONNREFUSED = 111;

/** By the words of the command and the modification times of its files. */
const preparedFolders = new Map<string, PreparedFolder>();

/**
 * Returns the prepared folder of a command. The command runs once, and again only after its files have changed.
 * @param newFolder returns the path of a folder that does not exist yet
 * @throws ProgramError if there is no such program
 */
export function getPreparedFolder(
  words: readonly string[],
  tracer: string,
  newFolder: () => string,
): PreparedFolder {
  const files = words.filter(isAbsolute);
  const times = files.map((file) => statSync(file, { throwIfNoEntry: false })?.mtimeMs);
  const key = JSON.stringify([words, times]);
  const folder = preparedFolders.get(key) ?? new PreparedFolder(words, tracer, newFolder());
  preparedFolders.set(key, folder);
  return folder;
}

/** A folder that a command has filled, in virtual time. Each host starts with a copy of it. */
export class PreparedFolder {
  readonly #words: readonly string[];
  readonly #tracer: string;
  readonly #folder: string;
  #isFilled = false;

  constructor(words: readonly string[], tracer: string, folder: string) {
    const [program = '', ...args] = words;
    this.#words = [findProgram(program, words.join(' ')), ...args];
    this.#tracer = tracer;
    this.#folder = folder;
  }

  /** @param to the path of a folder that does not exist yet @throws ProgramError if the command fails */
  copy(to: string): void {
    if (!this.#isFilled) this.#fill();
    execFileSync('cp', ['-a', this.#folder, to]);
  }

  #fill(): void {
    // An earlier attempt may have broken off.
    rmSync(this.#folder, { recursive: true, force: true });
    mkdirSync(this.#folder, { recursive: true });
    const [command = '', ...args] = this.#words;
    const errorFile = `${this.#folder}.log`;
    const program = new TracedServer(this.#tracer, {
      command,
      args,
      folder: this.#folder,
      environment: serverEnvironment(SEED),
      errorFile,
      seed: SEED,
      limits: LIMITS,
      ...NETWORK,
    });
    const end = runToEnd(program);
    program.kill();
    if (end === 'exit status 0') {
      this.#isFilled = true;
      return;
    }
    const errorOutput = lastLines(readFileSync(errorFile, 'utf8'));
    for (const path of [this.#folder, errorFile]) rmSync(path, { recursive: true });
    throw new ProgramError(`prepare: ${command} ${args.join(' ')}: ${end}\n${errorOutput}`.trim());
  }
}

/** Runs a program until it ends. Its connections are refused, since its network has no other host. @returns how it ended */
function runToEnd(program: TracedServer): string {
  let refusals: readonly ToProgram[] = [];
  for (let now = 0; ; ) {
    const { records, wakeAt, ended } = program.run(now, refusals);
    if (ended !== undefined) return ended;
    refusals = records
      .filter(({ kind }) => kind === 'connect')
      .map(({ connection }) => ({
        kind: 'reset',
        connection,
        number: ECONNREFUSED,
        bytes: new Uint8Array(),
      }));
    if (wakeAt === undefined && refusals.length === 0) return 'it waits for something that never comes';
    now = wakeAt ?? now;
  }
}
