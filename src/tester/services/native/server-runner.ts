import { devNull } from 'node:os';
import { isAbsolute, relative, resolve } from 'node:path';
import { catchError } from '../../../base/lib/attempt.ts';
import { splitCommand } from '../../../systems/process/command-words.ts';
import { ProgramError } from '../../../systems/process/program-error.ts';
import { areSnapshotsEnabled } from '../../../systems/process/snapshot-switch.ts';
import { listCommands } from '../../plan/actions.ts';
import type { CommandPlan } from '../../plan/services.ts';
import { adviseOnShell } from '../../plan/shell-syntax.ts';
import { lookUpTracer } from './find-tracer.ts';
import type { HostFolder } from './host-folder.ts';
import { addMountPoints, listMountPoints, type MountPoint } from './mount-points.ts';
import { getPreparedFolder, type PreparedFolder } from './prepared-folder.ts';
import { findProject } from './project.ts';
import { ServerCommand } from './server-command.ts';
import { ServerHost } from './server-host.ts';
import type { CommandOptions, ServerOptions, ServerProgram } from './server-program.ts';
import { HostSnapshots } from './snapshot/host-snapshots.ts';

/** Runs a service's command, such as a database server, on simulated hosts. Each host has its own folder. */
export class ServerRunner {
  readonly #command: ServerCommand;
  readonly #createCommand: (words: readonly string[], beside?: ServerCommand) => ServerCommand;
  readonly #files: Readonly<Record<string, string>>;
  readonly #mountPoints: readonly MountPoint[];
  readonly #preparedFolder: PreparedFolder | undefined;
  /** By `hostKey`, so each belongs to one run. */
  readonly #hosts = new WeakMap<object, ServerHost>();
  /** By the name of the host. They belong to this runner, so a scenario that is loaded anew gets today's files. */
  readonly #snapshots = new Map<string, HostSnapshots>();

  /**
   * @param scenarioFolder the real folder from which `cwd` leads to where the commands start
   * @throws ProgramError if there is no such program or folder, or no tracer for this machine
   */
  constructor(plan: CommandPlan, scenarioFolder: string) {
    const {
      command,
      prepare,
      cwd = '.',
      files = {},
      env = {},
      limits,
      date,
      processors,
      isUnbufferedByDefault,
    } = plan;
    const tracer = lookUpTracer();
    if (tracer.kind === 'missing')
      throw new ProgramError(
        `${splitCommand(command)[0]}: a service with a command needs the tracer, which ${tracer.reason}`,
      );
    const words = splitCommand(command);
    const prepareWords = prepare === undefined ? undefined : splitCommand(prepare);
    const workingFolder = resolve(scenarioFolder, cwd);
    const mounted = Object.values(plan.mounts ?? {})
      .filter((source) => !isAbsolute(source))
      .map((source) => relative(workingFolder, resolve(scenarioFolder, source)));
    const project = findProject(workingFolder, [...words, ...(prepareWords ?? []), ...mounted]);
    this.#mountPoints = listMountPoints(plan, project, scenarioFolder);
    const mayBeBuilt = prepare !== undefined || Object.keys(files).length > 0;
    const settings = { mayBeBuilt, limits, date, tracing: { processors, isUnbufferedByDefault } };
    this.#files = files;
    this.#createCommand = (line, beside) =>
      new ServerCommand(line, project, tracer.path, { ...settings, beside });
    const service = plan.role === undefined ? plan.service : undefined;
    this.#command = new ServerCommand(words, project, tracer.path, { ...settings, service });
    const commands = Object.entries({
      actions: Object.values(plan.actions ?? {}).flatMap(listCommands),
      state: [plan.state ?? []].flat(),
    });
    for (const [field, lines] of commands)
      for (const line of lines)
        if (!/^\S*\$\{/.test(line)) this.checkCommand(line, `services.${plan.service}.${field}: `);
    this.#preparedFolder =
      prepareWords && getPreparedFolder(this.#createCommand(prepareWords), words, { files, env });
  }

  /** Starts the server in its host's folder, which is reset first unless the host keeps its files. */
  start(options: ServerOptions): ServerProgram {
    return this.#openHost(options).start(this.#command, getCommandOptions(options));
  }

  /** Starts one of the many short commands of a workload's host, which has no server and no snapshots. */
  startClient(words: readonly string[], options: ServerOptions): ServerProgram {
    const host = this.#openHost({ ...options, hasSharedSetUp: false });
    return host.start(this.#createCommand(words, this.#command), {
      ...getCommandOptions(options),
      errorFile: devNull,
    });
  }

  /** @throws ProgramError if there is no such program */
  checkCommand(command: string, prefix = ''): void {
    const error = catchError(ProgramError, () => this.#createCommand(splitCommand(command)));
    if (error instanceof ProgramError)
      throw new ProgramError([prefix + error.message, adviseOnShell(command) ?? []].flat().join('; '));
  }

  #openHost(options: ServerOptions): ServerHost {
    const host = this.#hosts.getOrInsertComputed(options.hostKey, () => this.#createHost(options));
    if (!options.keepsFiles) host.resetFiles((folder) => this.#fill(folder));
    else
      options.rot?.report(
        host.corruptFiles(
          options.rot,
          Object.keys(this.#files).map((path) => resolve(this.#command.workingFolder, path)),
        ),
      );
    return host;
  }

  /** Starts another command in the folder of a server's host. Its standard error is not kept. */
  startBeside(command: string, options: ServerOptions): ServerProgram {
    const host = this.#openHost(options);
    const commandOptions = { ...getCommandOptions(options), errorFile: devNull };
    return host.start(this.#createCommand(splitCommand(command), this.#command), commandOptions);
  }

  dropSnapshots(): void {
    for (const snapshots of this.#snapshots.values()) snapshots.dropAll();
  }

  #createHost({ hostName, hasSharedSetUp, onDivergence }: ServerOptions): ServerHost {
    if (!hasSharedSetUp || !areSnapshotsEnabled()) return new ServerHost(undefined, onDivergence);
    const snapshots = this.#snapshots.getOrInsertComputed(hostName, () => new HostSnapshots(hostName));
    return new ServerHost(snapshots, onDivergence);
  }

  #fill(folder: HostFolder): void {
    if (this.#preparedFolder === undefined) {
      folder.reset(this.#command.project);
      folder.writeFiles(this.#command.project, this.#files);
    } else folder.resetTo(this.#preparedFolder.fill());
    addMountPoints(folder, this.#mountPoints);
  }
}

/** Leaves out what belongs to one run. */
function getCommandOptions(options: ServerOptions): CommandOptions {
  const {
    hostKey: _key,
    keepsFiles: _keeps,
    rot: _rot,
    hasSharedSetUp: _shared,
    onDivergence: _report,
    ...rest
  } = options;
  return rest;
}
