/**
 * The traffic of a run of services, as the story and the page show it. It is plain data that survives JSON.
 * An `id` is an index into the list of its kind. All text is the users' own, and must be shown as text.
 */
import type { Exchange, WireProtocol } from '../../traffic/exchange.ts';

export interface RunTraffic {
  /** In the order in which they were opened. */
  readonly connections: readonly TrafficConnection[];
  /** HTTP requests and statements, in the order in which they were sent. */
  readonly exchanges: readonly TimedExchange[];
  /** In the order in which they began. */
  readonly lanes: readonly Lane[];
  readonly faults: readonly FaultMark[];
  /** What programs have printed, without colour codes. */
  readonly logs: readonly LogLine[];
  /** These are absent if the run has not failed. */
  readonly failure?: FailureMark;
  readonly clash?: Clash;
  readonly focus?: TrafficFocus;
  /** Of a finding of `orrery race`. `outcomes` has a header, the wrong row, and the right ones. */
  readonly conclusion?: {
    readonly outcomes: readonly (readonly string[])[];
    readonly advice: string | undefined;
  };
}

export interface Moment {
  /** Milliseconds since the start of the run. */
  readonly tick: number;
  /** Orders all moments of a run, also within a millisecond. */
  readonly order: number;
  /** The index of the latest event of the trace. */
  readonly eventIndex: number;
}

export interface TrafficConnection {
  readonly id: number;
  /** Names of hosts, such as `wallet1`. */
  readonly client: string;
  readonly server: string;
  readonly port: number;
  readonly protocol: WireProtocol;
  /** The first is the client's `connect`. */
  readonly changes: readonly ConnectionChange[];
}

export interface ConnectionChange {
  readonly at: Moment;
  readonly host: string;
  readonly kind: 'connect' | 'accept' | 'close' | 'reset' | 'error';
  /** For an error, such as `ECONNRESET`. */
  readonly code?: string;
}

/** An HTTP request with its response, or a statement with its result. */
export interface TimedExchange extends Omit<Exchange, 'request' | 'reply'> {
  readonly id: number;
  readonly connection: number;
  readonly client: string;
  readonly server: string;
  /** The client began to write the request. For a `push`, the server wrote it. */
  readonly sent: Moment;
  /** The server began to read the request. Each of these three is absent if it never happened. */
  readonly arrived?: Moment;
  /** The server wrote the last of the reply. */
  readonly answered?: Moment;
  /** The client read the last of the reply. */
  readonly returned?: Moment;
  /** The HTTP request that the client was serving. */
  readonly cause?: number;
  /**
   * How `cause` is known: the program has `reported` it, or it is `inferred` since no other request was
   * possible. Without a cause: `none` if the client was serving no request, and otherwise `unknown`.
   */
  readonly causeIs: 'reported' | 'inferred' | 'unknown' | 'none';
  /** The line of the application that sent it, such as `wallet.js:13`. */
  readonly source?: string;
  /** Set if it lacks a line since the run that finds the lines has taken another course. */
  readonly isOriginLost?: true;
  /** Set if the reply came only after another transaction on the same rows had ended. */
  readonly lockWaitMs?: number;
}

/** An HTTP request with what it has caused, or the statements of one connection that have no known cause. */
export interface Lane {
  readonly id: number;
  /** Such as `POST /deposit (user1)`, `worker1` or `app1, connection 2 (request unknown)`. */
  readonly title: string;
  /** The host whose program does the work. */
  readonly host: string;
  /** The exchange of the HTTP request. */
  readonly request?: number;
  /** The exchanges that the host has sent, among them HTTP requests, which have lanes of their own too. */
  readonly exchanges: readonly number[];
  readonly from: Moment;
  readonly to: Moment;
}

export interface FaultMark {
  readonly id: number;
  readonly at: Moment;
  /** `stop` is a crash, or the end of a process for any reason. */
  readonly kind: 'stop' | 'other';
  /** Whether a process has exited with status 0. */
  readonly isSuccess?: boolean;
  /** Absent for a fault of the network. */
  readonly host?: string;
  /** A sentence, such as `db1 crashes`. */
  readonly text: string;
}

export interface LogLine {
  readonly at: Moment;
  readonly host: string;
  readonly text: string;
  /** Set if the simulator says that the process waits, or how it ends. */
  readonly fact?: 'wait' | 'success' | 'failure';
}

export interface FailureMark {
  readonly at: Moment;
  readonly host?: string;
  /** The name of the assertion, or what a checker or an error says. */
  readonly text: string;
  readonly source?: string;
}

/** A known pattern that the traffic shows before the failure. */
export interface Clash {
  readonly pattern: 'both-read-first' | 'changed-after-read' | 'stopped-between-writes' | 'retried';
  /** Such as `Both requests read balance = 0 before either wrote it.` */
  readonly sentence: string;
  /** The rows or the key, such as `wallet (id = 1)`. Absent if no statement is involved. */
  readonly data?: string;
  readonly lanes: readonly number[];
  /** The exchanges that make up the pattern. */
  readonly exchanges: readonly number[];
  readonly faults: readonly number[];
}

/** The part of a failed run that matters: a few lanes, and the time from their start to the failure. */
export interface TrafficFocus {
  readonly lanes: readonly number[];
  readonly from: Moment;
  readonly to: Moment;
}
