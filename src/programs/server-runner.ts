import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { findTracer } from '../pace/find-tracer.ts';
import type { ServerStep, ToProgram } from '../pace/traced-server.ts';
import { TracedServer } from '../pace/traced-server.ts';
import { resolveWords, splitCommand } from './command-words.ts';
import { findProgram, serverEnvironment } from './environment.ts';
import { getLauncher } from './launcher.ts';
import type { PreparedFolder } from './prepared-folder.ts';
import { getPreparedFolder } from './prepared-folder.ts';
import { ProgramError } from './program-error.ts';
import { LIMITS, lastLines } from './program-runner.ts';

/** How to start the server of a host. */
export interface ServerStart {
  /** Identifies the host of a run: the same object at each of its starts. */
  readonly hostKey: object;
  /** Whether the files from before a restart are kept. */
  readonly keepsFiles: boolean;
  /** The address of the host, such as `10.0.0.1`. */
  readonly address: string;
  /** The names of all hosts, in the form of `/etc/hosts`. */
  readonly hostsFile: string;
  readonly environment: Readonly<Record<string, string>>;
  readonly seed: number;
}

/** The number of folders so far, for their names. */
let folderCount = 0;

/**
 * Returns the path of a new folder. All names have the same length: a program stores its path in memory, so another length would move its
 * other data, and with it the addresses on which a run may depend.
 */
function newFolder(): string {
  folderCount += 1;
  return join(getLauncher().folder, `host${`${folderCount}`.padStart(8, '0')}`);
}

/** Starts programs of one command on the simulated network, each in a folder of its host. */
export class ServerRunner {
  readonly #words: readonly string[];
  readonly #tracer: string;
  readonly #prepared: PreparedFolder | undefined;
  /** The folder of each host, by its `hostKey`. */
  readonly #folders = new WeakMap<object, string>();

  /**
   * @param folder the folder to which relative paths in the commands refer
   * @param prepare a command that fills the folder of a host before its first start
   * @throws ProgramError if there is no such program, or no tracer for this machine
   */
  constructor(command: string, folder: string, prepare?: string) {
    const [program = '', ...args] = resolveWords(splitCommand(command), folder);
    // An absolute path, since some programs print their own path. It must not depend on the folder of the host.
    this.#words = [findProgram(program, command), ...args];
    const tracer = findTracer();
    if (tracer === undefined)
      throw new ProgramError(
        `${command}: there is no tracer for this machine, which a service with a command needs: use Linux on x86-64`,
      );
    this.#tracer = tracer;
    if (prepare !== undefined)
      this.#prepared = getPreparedFolder(resolveWords(splitCommand(prepare), folder), tracer, newFolder);
  }

  start({ hostKey, keepsFiles, address, hostsFile, environment, seed }: ServerStart): StartedServer {
    const folder = this.#folders.get(hostKey) ?? newFolder();
    this.#folders.set(hostKey, folder);
    if (!keepsFiles) {
      rmSync(folder, { recursive: true, force: true });
      if (this.#prepared === undefined) mkdirSync(folder);
      else this.#prepared.copy(folder);
    }
    const [command = '', ...args] = this.#words;
    const program = new TracedServer(this.#tracer, {
      command,
      args,
      folder,
      environment: serverEnvironment(seed, environment),
      errorFile: getErrorFile(folder),
      seed,
      limits: LIMITS,
      address,
      names: hostsFile,
    });
    return new StartedServer(program, folder);
  }
}

/** A program that runs on a host, and its files. */
class StartedServer {
  readonly #program: TracedServer;
  readonly #folder: string;

  constructor(program: TracedServer, folder: string) {
    this.#program = program;
    this.#folder = folder;
  }

  run(now: number, records: readonly ToProgram[]): ServerStep {
    return this.#program.run(now, records);
  }

  lastErrorOutput(): string {
    const file = getErrorFile(this.#folder);
    return existsSync(file) ? lastLines(readFileSync(file, 'utf8')) : '';
  }

  kill(): void {
    this.#program.kill();
  }

  removeFiles(): void {
    for (const path of [this.#folder, getErrorFile(this.#folder)])
      rmSync(path, { recursive: true, force: true });
  }
}

function getErrorFile(folder: string): string {
  return `${folder}.log`;
}
