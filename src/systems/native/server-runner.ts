import { splitCommand } from './command-words.ts';
import { findTracer } from './find-tracer.ts';
import { HostFolder } from './host-folder.ts';
import { getPreparedFolder, type PreparedFolder } from './prepared-folder.ts';
import { ProgramError } from './program-error.ts';
import { readLastLines } from './program-runner.ts';
import { findProject } from './project.ts';
import { ServerCommand } from './server-command.ts';
import type { ServerOptions, ServerProgram } from './server-program.ts';

/** Runs a service's command, such as a database server, on simulated hosts. Each host has its own folder. */
export class ServerRunner {
  readonly #command: ServerCommand;
  readonly #preparedFolder: PreparedFolder | undefined;
  /** The folder of each host, by its `hostKey`. */
  readonly #folders = new WeakMap<object, HostFolder>();

  /**
   * @param workingFolder the real folder in whose private view the commands start
   * @param prepareCommand changes the files of a host before its first start
   * @throws ProgramError if there is no such program or folder, or no tracer for this machine
   */
  constructor(command: string, workingFolder: string, prepareCommand?: string) {
    const tracerPath = findTracer();
    if (tracerPath === undefined)
      throw new ProgramError(
        `${command}: a service with a command needs the tracer, which runs only on Linux on x86-64`,
      );
    const words = splitCommand(command);
    const prepareWords = prepareCommand === undefined ? undefined : splitCommand(prepareCommand);
    const project = findProject(workingFolder, [...words, ...(prepareWords ?? [])]);
    this.#command = new ServerCommand(words, project, tracerPath, prepareWords !== undefined);
    this.#preparedFolder =
      prepareWords && getPreparedFolder(new ServerCommand(prepareWords, project, tracerPath), words);
  }

  /** Starts the server in its host's folder, which is reset first unless the host keeps its files. */
  start(options: ServerOptions): ServerProgram {
    const folder = this.#folders.get(options.hostKey) ?? new HostFolder();
    this.#folders.set(options.hostKey, folder);
    if (!options.keepsFiles) {
      if (this.#preparedFolder === undefined) folder.reset(this.#command.project);
      else folder.resetTo(this.#preparedFolder.fill());
    }
    const program = this.#command.start(folder, options);
    return {
      folder,
      run: (now, records) => program.run(now, records),
      lastErrorOutput: () => readLastLines(folder.errorFile),
      kill: () => program.kill(),
    };
  }
}
