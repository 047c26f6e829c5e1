/**
 * The simulator's view of a custom protocol: user code that hosts run instead of the built-in store. See
 * `protocol.ts` for the API that the protocol's author sees.
 */
import type { SignalName } from './faults/hosts/host-controls.ts';
import type { Handlers, NodeContext } from './protocol.ts';
import type { ServiceHost } from './services.ts';
import type { ProgramRunner } from './stepped-program.ts';

/** The custom protocol that a scenario names. */
export interface CustomProtocol {
  /**
   * The protocol's source file, or its command line if `speaks` is set. Paths are relative to the scenario's
   * folder.
   */
  readonly file: string;
  /** Set for an external program in any language: the protocol that it speaks on stdin and stdout. */
  readonly speaks?: 'maelstrom';
  /** Environment variables for the external program. */
  readonly env?: Readonly<Record<string, string>>;
  /** Launches the external program. Attached just before the run; not part of the scenario file. */
  readonly runner?: ProgramRunner;
  /**
   * Makes an uncaught exception crash the node, optionally restarting it after some ticks. By default it ends
   * the run.
   */
  readonly onError?: 'crash' | { readonly restart: number };
  /** The loaded code of `file`. Attached just before the run; not part of the scenario file. */
  readonly program?: ProtocolProgram;
}

/** A loaded custom protocol, with optional hooks for running its code in a sandbox. */
export interface ProtocolProgram {
  /** Starts one node and returns its handlers. `hosts` lists all hosts of the scenario. */
  readonly start: (node: NodeContext, hosts: readonly ServiceHost[]) => Handlers;
  /** Returns a host's display name, or undefined to use the default. */
  readonly getHostName?: (host: number, hosts: readonly ServiceHost[]) => string | undefined;
  /** Returns where in the user's files an error was thrown, as `file:line:column`, or an empty string if unknown. */
  readonly locateError: (error: unknown) => string;
  /** Runs one step of a node, then drains its pending promise callbacks. Absent if the program uses no promises. */
  readonly runStep?: (node: NodeRuntime, step: () => void) => void;
  /** Delivers a signal to a node's process. Called within a step. */
  readonly signal?: (node: NodeRuntime, name: SignalName) => void;
  /** Releases a node's resources after its host has restarted or the run has ended. */
  readonly discard?: (node: NodeRuntime, isRunOver: boolean) => void;
  /**
   * Calls `play` under a watchdog against endless loops. `play` simulates until `isLate` returns true.
   * @param limitMs the extra time that `play` gets to return, which may be extended on a busy machine
   * @returns false if `play` had to be aborted
   */
  readonly runWithTimeLimit?: (play: (isLate: () => boolean) => void, limitMs: number) => boolean;
  /**
   * Runs `play` again to locate an endless loop. Returns a position as `locateError` does, or undefined if
   * the loop did not recur.
   */
  readonly locateEndlessLoop?: (play: () => void) => string | undefined;
  /** The labels of all `sometimes` assertions in the user's files, in source order. */
  readonly goals?: readonly string[];
  /** Whether the user's files may contain `always` assertions. */
  readonly hasAlways?: boolean;
  /** `JSON.parse` that creates its objects in the program's own JavaScript context. */
  readonly parseJson?: (text: string) => unknown;
}

/** The currently running node, which backs the simulated clock, randomness and timers that user code sees. */
export interface NodeRuntime {
  /** Identifies the host: the same object across restarts, and unique to this host and run. */
  readonly hostKey: object;
  /** The time on the host's clock, in ticks. */
  readonly now: number;
  /** Whether the host's disk is full. */
  readonly isDiskFull: boolean;
  /** Returns a random integer in [0, below). `below` must be at most 2^21. */
  random(below: number): number;
  /** Calls `callback` once after `after` ticks, and returns an ID for `stopTimer`. `name` appears in the trace. */
  startTimer(name: string, after: number, callback: () => void): number;
  stopTimer(timer: number): void;
  /** Records a line of text in the trace. */
  note(text: string): void;
  recordPassedAssertion(assertion: string): void;
  /** `place` is the assertion's position in the user's files. */
  recordFailedAssertion(assertion: string, place: string): void;
  /** Requires `condition` to become true before the run ends, and throws `error` otherwise. */
  expectEventually(condition: () => unknown, error: Error): void;
}
