/** A custom protocol as the simulator sees it. `protocol.ts` has the interface that its author sees. */
import type { SignalName } from './faults/hosts/host-controls.ts';
import type { Handlers, NodeContext } from './protocol.ts';
import type { ServiceHost } from './services.ts';
import type { ProgramRunner } from './stepped-program.ts';

/** The custom protocol of a scenario. */
export interface CustomProtocol {
  /**
   * As in the scenario: a path relative to its folder. With `speaks` it is a command, whose paths are relative
   * to that folder, too.
   */
  readonly file: string;
  /** The protocol that a program in any language speaks on its standard input and output. */
  readonly speaks?: 'maelstrom';
  /** Environment variables of that program. */
  readonly env?: Readonly<Record<string, string>>;
  /** Starts that program. Set when the scenario is run, since a scenario alone cannot. */
  readonly runner?: ProgramRunner;
  /** An uncaught exception crashes the node; without this, it ends the run. */
  readonly onError?: 'crash' | { readonly restart: number };
  /** Set when the file has been loaded, since a scenario alone cannot run it. */
  readonly program?: ProtocolProgram;
}

export interface ProtocolProgram {
  /** Starts one node. @param hosts all hosts of the scenario */
  readonly start: (node: NodeContext, hosts: readonly ServiceHost[]) => Handlers;
  /** The name of a host for display; undefined if it has none of its own. */
  readonly getHostName?: (host: number, hosts: readonly ServiceHost[]) => string | undefined;
  /** The position of an error in the files, as `file:line:column`; empty if it is unknown. */
  readonly locateError: (error: unknown) => string;
  /** Lets a node act, and then processes its promises. Undefined if there are none. */
  readonly runStep?: (node: NodeRuntime, step: () => void) => void;
  /** Delivers a signal to the process of a node, within a step. */
  readonly signal?: (node: NodeRuntime, name: SignalName) => void;
  /** Releases the resources of a node whose host has restarted, or whose run has ended. */
  readonly discard?: (node: NodeRuntime, isRunOver: boolean) => void;
  /**
   * Simulates a part of a run, which stops by itself when it is late.
   * @param limitMs additional time, unless the machine is busy
   * @returns false if it was ended because of an endless loop
   */
  readonly runWithTimeLimit?: (play: (isLate: () => boolean) => void, limitMs: number) => boolean;
  /**
   * The position of an endless loop, in the form of `locateError`.
   * @returns undefined if there was none this time
   */
  readonly locateEndlessLoop?: (play: () => void) => string | undefined;
  /** The texts of `sometimes` in the files, by position, which nodes note when they are reached. */
  readonly goals?: readonly string[];
  /** Whether the files may call `always`. */
  readonly hasAlways?: boolean;
  /** Parses JSON into objects of the context in which the program runs. */
  readonly parseJson?: (text: string) => unknown;
}

/** The node whose code is running. The code can only use the clock, randomness and timers of this node. */
export interface NodeRuntime {
  /** The same object at each start of its host, and for no other host or run. */
  readonly hostKey: object;
  /** The time by the clock of its host. Unit: ticks. */
  readonly now: number;
  /** Whether the disk of its host has no space for anything new. */
  readonly isDiskFull: boolean;
  /** An integer from 0 on. @param below at most 2^21 */
  random(below: number): number;
  /** Calls `callback` once, after this many ticks. @param name for the trace @returns a number for `stopTimer` */
  startTimer(name: string, after: number, callback: () => void): number;
  stopTimer(timer: number): void;
  note(text: string): void;
  /** An assertion was true. */
  recordPassedAssertion(assertion: string): void;
  /** An assertion was false. @param place in the files */
  recordFailedAssertion(assertion: string, place: string): void;
  /** The fact must become true before the run ends. @param error thrown otherwise */
  expectEventually(condition: () => unknown, error: Error): void;
}
