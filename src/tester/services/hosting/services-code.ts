import type { Answer, ClientRequest } from '../../../scenario/protocol.ts';
import type { LoadedCode } from '../../../scenario/protocol-program.ts';
import type { ProcessPlan } from '../../plan/services.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { KernelProcess } from '../kernel/process.ts';
import type { RunningProgram } from '../kernel/program.ts';
import type { StreamFilter } from '../kernel/stream-filter.ts';

/** Sends an operation of a test or a workload to the service of a host. `reply` may be called more than once. */
export type Gateway = (operation: ClientRequest, reply: (answer: Answer) => void) => void;

/** A command that checks whether a service is ready. */
export interface Probe {
  readonly command: string;
  /** Called with why the command has failed, or with undefined if it has succeeded. */
  readonly onEnd: (failure: string | undefined) => void;
  /** Gets what it prints, with one byte in each character. */
  readonly onOutput?: (bytes: string, isError: boolean) => void;
  /** Called when it receives data from another host. */
  readonly onRead?: (host: number) => void;
}

/** A long step calls this now and then. It may print a line, and never changes the run. */
export type NoteProgress = (describe: () => string) => void;

/** The loaded programs of a scenario's services. `load/load.ts` creates it. */
export interface ServicesCode extends LoadedCode {
  /** Returns what a host really runs: a database as a command, and the variables of `envFile` in `env`. */
  resolvePlan(plan: ProcessPlan): ProcessPlan;
  /** @param firstMs the real time until the first line */
  createProgressNotes(firstMs: number): NoteProgress;
  /** Throws a `ShortageError` if the real machine is to blame for a crash with this cause. */
  checkCrashForShortage(cause: readonly string[]): void;
  /** Hides the secrets of the services. */
  readonly maskText: (text: string) => string;
  /** Returns what gives TLS to a connection from the kernel's host, if it goes to a database. */
  readonly createFilter: (kernel: Kernel, to: number, port: number) => StreamFilter | undefined;
  /**
   * Starts the program that the scenario assigns to the kernel's host.
   * @param hostKey identifies the host: the same object across its boots, and unique to this run
   */
  startProgram(kernel: Kernel, process: KernelProcess, hostKey: object): RunningProgram;
  /** Starts a command on the host of a service that has one, with the same files and variables. */
  startProbe(kernel: Kernel, process: KernelProcess, hostKey: object, probe: Probe): RunningProgram;
  /** Starts the process through which requests from outside reach a host. */
  startGateway(
    kernel: Kernel,
    process: KernelProcess,
  ): { readonly send: Gateway; readonly discard: () => void };
}
