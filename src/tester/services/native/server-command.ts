import { existsSync, realpathSync } from 'node:fs';
import { resolve } from 'node:path';
import { checkLineEnds, findProgram } from '../../../systems/process/find-program.ts';
import type { CommandPlan } from '../../plan/services.ts';
import { startCoverage } from './code-coverage/traced-coverage.ts';
import type { HostFolder } from './host-folder.ts';
import { listLinkedPackages } from './linked-packages.ts';
import { getDefaultLimits, type ProgramLimits, type ProgramPlan } from './program-plan.ts';
import { listPossiblePaths, type Project, toMountedPath, toViewPath } from './project.ts';
import { NODE_HOOK } from './runtime-hooks.ts';
import { createSearchPath, SCRIPTS_MOUNT, type SearchPath } from './search-path.ts';
import { serverEnvironment } from './server-environment.ts';
import type { CommandOptions } from './server-program.ts';
import { TracedProgram } from './traced-program.ts';

interface CommandSettings {
  /** Whether a program in the project may be missing, since `prepare` or `files` can create it. */
  readonly mayBeBuilt: boolean;
  readonly limits: CommandPlan['limits'];
  readonly date?: CommandPlan['date'];
  /** What only the tracer applies. */
  readonly tracing?: Pick<ProgramPlan, 'processors' | 'isUnbufferedByDefault'>;
  /** The command whose PATH this one shares, since both run on a host at the same time. */
  readonly beside?: ServerCommand | undefined;
  /** The service for whose code coverage the command counts. */
  readonly service?: string | undefined;
}

/** A command line of a service, which runs in a host's view of a project. Its arguments stay as they are. */
export class ServerCommand {
  readonly words: readonly string[];
  readonly project: Project;
  readonly date: CommandPlan['date'];
  readonly tracing: CommandSettings['tracing'];
  readonly #limits: ProgramLimits;
  readonly #tracerPath: string;
  readonly #service: string | undefined;
  /** The real path of the program. */
  readonly #program: string;
  /** Found at the first start, for all commands of a host. */
  readonly #shared: { searchPath?: SearchPath; linkedPackages?: readonly string[] };

  /**
   * @throws ProgramError if there is no such program
   */
  constructor(
    words: readonly string[],
    project: Project,
    tracerPath: string,
    { mayBeBuilt, limits, date, tracing, beside, service }: CommandSettings,
  ) {
    const [name = ''] = words;
    const program = name.includes('/') ? resolve(project.workingFolder, name) : name;
    this.#program = mayBeBuilt && program !== name ? program : findProgram(program, name);
    if (!mayBeBuilt) checkLineEnds(this.#program, name);
    this.#limits = {
      ...getDefaultLimits(),
      ...(limits?.memoryMb && { memoryBytes: limits.memoryMb * 1024 * 1024 }),
      ...(limits?.cpuSeconds && { stepMs: limits.cpuSeconds * 1000 }),
    };
    this.#shared = beside === undefined ? {} : beside.#shared;
    this.#service = service;
    this.date = date;
    this.tracing = tracing;
    this.words = words;
    this.project = project;
    this.#tracerPath = tracerPath;
  }

  get workingFolder(): string {
    return toMountedPath(this.project.root, this.project.workingFolder);
  }

  start(folder: HostFolder, options: CommandOptions): TracedProgram {
    const { project } = this;
    const args = this.words.slice(1);
    const shared = this.#shared;
    shared.searchPath ??= createSearchPath(this.words, project);
    const { text, scriptsFolder, usedFolders } = shared.searchPath;
    const environment = serverEnvironment(options.seed, options.environment, text);
    const target = existsSync(this.#program) ? realpathSync(this.#program) : '';
    shared.linkedPackages ??= listLinkedPackages(project);
    folder.complete({ ...options, runFiles: { ...NODE_HOOK, ...options.runFiles } }, project, [
      ...shared.linkedPackages,
      ...usedFolders,
      ...listPossiblePaths([this.#program, target, ...args, ...Object.values(options.environment)]),
    ]);
    folder.mount(SCRIPTS_MOUNT, scriptsFolder);
    return new TracedProgram(this.#tracerPath, {
      hostName: options.hostName,
      command: toViewPath(project, this.#program),
      args,
      folder: this.workingFolder,
      environment,
      errorFile: options.errorFile ?? folder.errorFile,
      seed: options.seed,
      date: this.date,
      ...this.tracing,
      limits: { ...this.#limits, outputBytes: options.outputBytes ?? this.#limits.outputBytes },
      hasTerminal: options.hasTerminal,
      coverage: startCoverage(this.#service, project, folder.path),
      address: options.address,
      hostFolder: folder.path,
      projectFolder: project.root,
    });
  }
}
