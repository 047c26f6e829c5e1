import type { Answer, ClientRequest } from '../../../scenario/protocol.ts';
import type { SignalName } from '../../../sim/acts/host-controls.ts';
import type { Route } from '../../../sim/clients/cluster-client.ts';
import type { RefusedCall } from '../../../sim/trace/refused-call.ts';
import type { AdapterFunction } from '../../../sim/workloads/adapter-function.ts';
import type { ResponseKnowledge } from '../responses/response-case.ts';
import type { StoreExchange } from '../responses/response-kind.ts';

/** A call of one function of an adapter. */
export interface AdapterCall<Outcome> extends AdapterFunction<Outcome> {
  readonly ifThrown: Outcome;
  /** Takes the place of `ifThrown` if the error is no failure of the workload. */
  readonly fromError?: (text: string) => Outcome;
  /** Set if an adapter may lack the function. */
  readonly ifMissing?: Outcome;
}

export interface RequestContext extends ResponseKnowledge {
  /** Connections that were opened from this tick on may serve further requests. Absent if none may. */
  readonly keepsSince?: number | undefined;
  /** The tick at which the client gives up. */
  readonly deadline?: number;
  /** Called each time that the store's own client sends a write again. */
  readonly onResend?: (() => void) | undefined;
}

/**
 * How operations travel from a workload's host to a service. It knows no kind of workload. Call it in a task of that
 * host's process. Each method returns what aborts its work, and only its first `reply` counts.
 */
export interface Transport {
  /** An adapter interprets responses itself, so it gives an `exchange` only if no response came. */
  send(
    operation: ClientRequest,
    route: Route,
    reply: (answer: Answer, exchange?: StoreExchange) => void,
    context?: RequestContext,
  ): () => void;
  /** The kept connections, which must make way at a host that lets others wait. */
  readonly connections?: { pause(host: number): void };
  /** Only an adapter has functions other than the operations on keys. */
  call?<Outcome>(
    call: AdapterCall<Outcome>,
    route: Route,
    reply: (outcome: Outcome, exchange?: StoreExchange) => void,
  ): () => void;
}

/**
 * Where in a run a snapshot is taken: at the end of the set-up, or at a point that a search has chosen. After
 * `set-up-only`, the run takes no other.
 */
export type SnapshotPoint = 'set-up' | 'set-up-only' | 'later';

export interface CoreFile {
  readonly path: string;
  readonly executable: string;
  /** The real folders of shared libraries that the program knows by other paths. */
  readonly libraryFolders: readonly string[];
}

/** Looks into a program. After any of these calls, its run must not be judged. */
export interface ProgramInspector {
  /**
   * Copies the files that the host has written into a real folder.
   * @param entries what the disk's log holds, if the power has failed
   */
  saveFiles(folder: string, entries?: readonly unknown[]): void;
  /** Stops a command for good, and writes a core of each process. That of the thread, or of the call at which it has paused, comes first. */
  saveCores?(folder: string, thread?: number): readonly CoreFile[];
  /** Returns the lines of a script, from the inside out: at the call at which it has paused, or else for one thread or all. */
  readScriptStacks?(thread?: number): readonly (readonly string[])[];
  /** Returns the frames of a stalled thread of a JVM. */
  readJavaStack?(thread: number): readonly string[];
}

/** A program that runs as a process on a kernel: a Node service, or a real program under the tracer. */
export interface RunningProgram {
  /** The real folder with the files that the program has changed, if it runs under the tracer. */
  readonly folderPath?: string;
  /** Returns a text for each file that programs have filled on its host, which changes with the file. */
  listOwnFiles?(): readonly string[];
  /** Returns a text that changes with any file, link or folder of its host. */
  describeFiles?(): string;
  /** Set on the host of the observer's breakpoint. */
  readonly inspector?: ProgramInspector | undefined;
  readonly refusals?: readonly RefusedCall[];
  /** Handles a signal other than SIGKILL. Called in a task of its process. */
  signal(name: Exclude<SignalName, 'SIGKILL'>): void;
  /** Returns the error of an `eventually` condition that has not been true yet. Called after each step. */
  pollEventually?(): Error | undefined;
  /** Saves what lives outside of the simulation, for runs that begin like this one. It changes nothing in this run. */
  saveSnapshot?(point: SnapshotPoint): void;
  /** Called when the set-up has ended, for a program that does not draw each random number from the kernel. */
  reseed?(): void;
  /** For a while, work that it hands to other threads or processes takes time. */
  slowHandOffs?(): void;
  /** Only on a workload's host. */
  readonly transport?: Transport;
  /** Releases what it holds outside of the simulation. It may be called more than once. */
  discard(options: { readonly isRunOver: boolean }): void;
}

/** A program that ends by one of these has a bug. It may send itself the others in order to stop. */
export const FATAL_SIGNALS = [
  'SIGSEGV',
  'SIGBUS',
  'SIGABRT',
  'SIGILL',
  'SIGFPE',
  'SIGTRAP',
  'SIGSYS',
  'SIGPIPE',
] as const;

export function replyOnce<Answer>(reply: (answer: Answer) => void): (answer: Answer) => void {
  let hasReplied = false;
  return (answer) => {
    if (!hasReplied) reply(answer);
    hasReplied = true;
  };
}
