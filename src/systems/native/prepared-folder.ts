/** The `prepare` field of a service: a command such as `initdb` fills a folder that each host copies. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { isAbsolute } from 'node:path';
import { findProgram, serverEnvironment } from './environment.ts';
import { ProgramError } from './program-error.ts';
import { LIMITS, lastLines } from './program-runner.ts';
import { type ToProgramRecord, TracedServer } from './traced-server.ts';

/** All runs share the prepared folder, so its content must not depend on the seed of a run. */
const SEED = 1;
/** The command runs on a network without other hosts. */
const NETWORK = { address: '10.0.0.1', hostsFile: '127.0.0.1 localhost\n' };
/** Source: errno(3). */
const ECONNREFUSED = 111;

/** Keyed by the command line and the modification times of the files that it names. */
const preparedFolders = new Map<string, PreparedFolder>();

/**
 * Returns the prepared folder of a command. The command runs once, and again only after its files have changed.
 * @param createFolderPath returns the path of a folder that does not exist yet
 * @throws ProgramError if there is no such program
 */
export function getPreparedFolder(
  argv: readonly string[],
  tracerPath: string,
  createFolderPath: () => string,
): PreparedFolder {
  const files = argv.filter(isAbsolute);
  const modificationTimes = files.map((file) => statSync(file, { throwIfNoEntry: false })?.mtimeMs);
  const key = JSON.stringify([argv, modificationTimes]);
  const folder = preparedFolders.get(key) ?? new PreparedFolder(argv, tracerPath, createFolderPath());
  preparedFolders.set(key, folder);
  return folder;
}

/** A template folder, filled once by running a command in virtual time. Each host starts with a copy. */
export class PreparedFolder {
  readonly #argv: readonly string[];
  readonly #tracerPath: string;
  readonly #folder: string;
  #isFilled = false;

  constructor(argv: readonly string[], tracerPath: string, folder: string) {
    const [program = '', ...args] = argv;
    this.#argv = [findProgram(program, argv.join(' ')), ...args];
    this.#tracerPath = tracerPath;
    this.#folder = folder;
  }

  /**
   * Copies the folder, running the command first if necessary.
   * @param destination a path that does not exist yet
   * @throws ProgramError if the command fails
   */
  copy(destination: string): void {
    if (!this.#isFilled) this.#fill();
    execFileSync('cp', ['-a', this.#folder, destination]);
  }

  #fill(): void {
    // Remove what a failed earlier attempt may have left behind.
    rmSync(this.#folder, { recursive: true, force: true });
    mkdirSync(this.#folder, { recursive: true });
    const [command = '', ...args] = this.#argv;
    const errorFile = `${this.#folder}.log`;
    const program = new TracedServer(this.#tracerPath, {
      command,
      args,
      folder: this.#folder,
      environment: serverEnvironment(SEED),
      errorFile,
      seed: SEED,
      limits: LIMITS,
      ...NETWORK,
    });
    const exitReason = runToEnd(program);
    program.kill();
    if (exitReason === 'exit status 0') {
      this.#isFilled = true;
      return;
    }
    const errorOutput = lastLines(readFileSync(errorFile, 'utf8'));
    for (const path of [this.#folder, errorFile]) rmSync(path, { recursive: true });
    throw new ProgramError(`prepare: ${command} ${args.join(' ')}: ${exitReason}\n${errorOutput}`.trim());
  }
}

/**
 * Runs a program until it exits. All its connection attempts are refused, since there are no other hosts.
 * @returns a description of how it ended
 */
function runToEnd(program: TracedServer): string {
  let refusals: readonly ToProgramRecord[] = [];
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
