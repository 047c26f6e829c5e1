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

/** The options for starting a server on a simulated host. */
export interface ServerStart {
  /** Identifies the host. Pass the same object on every restart to get the same folder. */
  readonly hostKey: object;
  /** Whether to keep the files from the host's previous start. */
  readonly keepsFiles: boolean;
  /** The address of the host, such as `10.0.0.1`. */
  readonly address: string;
  /** The content of the server's `/etc/hosts`. */
  readonly hostsFile: string;
  readonly environment: Readonly<Record<string, string>>;
  readonly seed: number;
}

/** Used to give each folder a unique name. */
let folderCount = 0;

/**
 * Returns an unused folder path. All paths have the same length: a program keeps its path in memory, so a
 * different length would shift its other addresses, which can change the run.
 */
function nextFolderPath(): string {
  folderCount += 1;
  const suffix = `${folderCount}`.padStart(8, '0');
  return join(getLauncher().folder, `host${suffix}`);
}

/** Runs a service's command, such as a database server, on simulated hosts. Each host has its own folder. */
export class ServerRunner {
  readonly #argv: readonly string[];
  readonly #tracerPath: string;
  readonly #preparedFolder: PreparedFolder | undefined;
  /** The folder of each host, by its `hostKey`. */
  readonly #folders = new WeakMap<object, string>();

  /**
   * @param folder the base for relative paths in the commands
   * @param prepare a command that fills the folder of a host before its first start
   * @throws ProgramError if there is no such program, or no tracer for this machine
   */
  constructor(command: string, folder: string, prepare?: string) {
    const [program = '', ...args] = resolveWords(splitCommand(command), folder);
    // Use an absolute path. Some programs print their own path, which must not depend on the host's folder.
    this.#argv = [findProgram(program, command), ...args];
    const tracerPath = findTracer();
    if (tracerPath === undefined)
      throw new ProgramError(
        `${command}: there is no tracer for this machine, which a service with a command needs: use Linux on x86-64`,
      );
    this.#tracerPath = tracerPath;
    if (prepare !== undefined)
      this.#preparedFolder = getPreparedFolder(
        resolveWords(splitCommand(prepare), folder),
        tracerPath,
        nextFolderPath,
      );
  }

  start({ hostKey, keepsFiles, address, hostsFile, environment, seed }: ServerStart): StartedServer {
    const folder = this.#folders.get(hostKey) ?? nextFolderPath();
    this.#folders.set(hostKey, folder);
    if (!keepsFiles) {
      rmSync(folder, { recursive: true, force: true });
      if (this.#preparedFolder === undefined) mkdirSync(folder);
      else this.#preparedFolder.copy(folder);
    }
    const [command = '', ...args] = this.#argv;
    const program = new TracedServer(this.#tracerPath, {
      command,
      args,
      folder,
      environment: serverEnvironment(seed, environment),
      errorFile: getErrorFile(folder),
      seed,
      limits: LIMITS,
      address,
      hostsFile,
    });
    return new StartedServer(program, folder);
  }
}

/** A running server, together with its folder and error log. */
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
