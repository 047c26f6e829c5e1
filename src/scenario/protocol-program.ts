import type { Handlers, NodeContext } from './protocol.ts';

/** The object `settings` that an own node exports, or some of its values. */
export type NodeSettings = Readonly<Record<string, unknown>>;

/** The custom protocol that a scenario names. */
export interface CustomProtocol {
  /** The source file or, if `speaks` is set, the command line. Paths are relative to the scenario's folder. */
  readonly file: string;
  /** Set for an external program in any language: the protocol that it speaks on stdin and stdout. */
  readonly speaks?: 'maelstrom';
  /** Environment variables for the external program. */
  readonly env?: Readonly<Record<string, string>>;
  /** 1 if the nodes of the external program count from n1. By default they count from n0. */
  readonly firstNode?: number | undefined;
  /** Set by `--protocol`, with the values of `--set`. `file` then counts from the working directory. */
  readonly ownNode?: {
    readonly settings: NodeSettings;
    /** Set for a solution of the course, which writes its own lines of `dbg.log`. */
    readonly isSolution?: boolean;
    /** The kinds of its messages, if they are known before the run. */
    readonly packetKinds?: readonly string[];
  };
  /** The loaded code of `file`. Attached just before the run; not part of the scenario file. */
  readonly program?: LoadedCode;
}

/** The loaded code of a custom protocol or of services. */
export interface LoadedCode {
  /** Returns where in the user's files an error was thrown, as `file:line:column`, or an empty string if unknown. */
  readonly locateError: (error: unknown) => string;
  /**
   * Runs a slice of the simulation under a watchdog against endless loops in the user's code.
   * @param simulate must keep simulating until `isTimeUp` returns true, and then return
   * @param limitMs how long it may take to return after that; may be extended on a busy machine
   * @returns false if the watchdog had to abort `simulate`
   */
  readonly runWithTimeLimit?: (simulate: (isTimeUp: () => boolean) => void, limitMs: number) => boolean;
  /** Simulates again to locate an endless loop, as `locateError` does. Undefined if it did not recur. */
  readonly locateEndlessLoop?: (simulate: () => void) => string | undefined;
  /** The labels of the user's `sometimes` assertions (each must be true in some run), in source order. */
  readonly goals?: readonly string[];
  /** Whether the user's files may contain `always` assertions (which must be true every time). */
  readonly hasAlways?: boolean;
  /** Frees what earlier runs have saved for later ones. */
  readonly dropSnapshots?: () => void;
}

/** A loaded custom protocol, with optional hooks for running its code in a sandbox. */
export interface ProtocolProgram extends LoadedCode {
  /** Starts one node and returns its handlers. */
  readonly start: (node: NodeContext, settings?: NodeSettings) => Handlers;
  /** Runs one step of a node, then drains its pending promise callbacks. Absent if the program uses no promises. */
  readonly runStep?: (node: NodeRuntime, step: () => void) => void;
  /** `JSON.parse` that creates its objects in the program's own JavaScript context. */
  readonly parseJson?: (text: string) => unknown;
}

/** Whether the nodes run in processes of their own. */
export function hasNodeProcesses(protocol: CustomProtocol | undefined): boolean {
  return protocol?.program !== undefined && 'openRun' in protocol.program;
}

/** The currently running node, which backs the simulated clock, randomness and timers that user code sees. */
export interface NodeRuntime {
  /** The time on the host's clock, in ticks. */
  readonly now: number;
  /** The wall-clock time at tick 0, in milliseconds since 1970. */
  readonly epochMs: number;
  /** Returns a random integer in [0, below). Above 2^21, `below` times a 32-bit draw would not be exact. */
  random(below: number): number;
  /** Calls `callback` once after `after` ticks, and returns an ID for `stopTimer`. `name` appears in the trace. */
  startTimer(name: string, after: number, callback: () => void): number;
  stopTimer(timer: number): void;
  /** Records a line of text in the trace. */
  note(text: string): void;
  readonly assertions: {
    recordPassed(assertion: string): void;
    recordReached(assertion: string): void;
    /** Requires `condition` to become true before the run ends, and throws `error` otherwise. */
    expectEventually(condition: () => unknown, error: Error): void;
  };
}
