import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { resolveWords, splitCommand } from './command-words.ts';
import { findProgram, serverEnvironment } from './environment.ts';
import { findTracer } from './find-tracer.ts';
import { getLauncher } from './launcher.ts';
import { getPreparedFolder, type PreparedFolder } from './prepared-folder.ts';
import { ProgramError } from './program-error.ts';
import { LIMITS, readLastLines } from './program-runner.ts';
import { type ServerStep, type ToProgramRecord, TracedServer } from './traced-server.ts';

export interface ServerStartOptions {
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
   * @param baseFolder the base for relative paths in the commands
   * @param prepareCommand fills the folder of a host before its first start
   * @throws ProgramError if there is no such program, or no tracer for this machine
   */
  constructor(command: string, baseFolder: string, prepareCommand?: string) {
    const [program = '', ...args] = resolveWords(splitCommand(command), baseFolder);
    // Use an absolute path. Some programs print their own path, which must not depend on the host's folder.
    this.#argv = [findProgram(program, command), ...args];
    const tracerPath = findTracer();
    if (tracerPath === undefined)
      throw new ProgramError(
        `${command}: a service with a command needs the tracer, which runs only on Linux on x86-64`,
      );
    this.#tracerPath = tracerPath;
    if (prepareCommand !== undefined)
      this.#preparedFolder = getPreparedFolder(
        resolveWords(splitCommand(prepareCommand), baseFolder),
        tracerPath,
        nextFolderPath,
      );
  }

  /** Starts the server in its host's folder, which is reset first unless the host keeps its files. */
  start({ hostKey, keepsFiles, address, hostsFile, environment, seed }: ServerStartOptions): StartedServer {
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

  /** See `TracedServer.run`: `now` is in virtual nanoseconds, and `records` are the network events since. */
  run(now: number, records: readonly ToProgramRecord[]): ServerStep {
    return this.#program.run(now, records);
  }

  lastErrorOutput(): string {
    return readLastLines(getErrorFile(this.#folder));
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
