/** A socket event or a piece of output, exchanged with an external program. It mirrors the pipe's format. */
export interface NetworkRecord<Kind extends string> {
  readonly kind: Kind;
  /** The ID of the connection or, for a datagram, the local port. */
  readonly connection: number;
  /** A port, errno, byte count or flag, depending on `kind`. */
  readonly number: number;
  readonly bytes: Uint8Array;
}

/**
 * Sent to the program.
 *
 * | kind | meaning | `number` | `bytes` |
 * | --- | --- | --- | --- |
 * | `accept` | a client has connected | the server's port | the client and the local address, as a line `10.0.0.2 32768 10.0.0.1` |
 * | `open` | a `connect` has succeeded | the local port | |
 * | `data`, `end` | the peer has written, or stopped writing | | the data |
 * | `reset` | the connection has failed | an errno(3) | |
 * | `sent` | the network has taken written data | its byte count | |
 * | `datagram` | a datagram has arrived | the sender's port | a line with its address, and the data |
 * | `unreachable` | nobody listens where a datagram went | that port | a line with that address |
 * | `signal` | a signal for the first process | its number | |
 * | `clock` | the time of day has been changed | how many ms it is ahead | |
 */
export type ProgramInput = NetworkRecord<
  'accept' | 'open' | 'data' | 'end' | 'reset' | 'sent' | 'datagram' | 'unreachable' | 'signal' | 'clock'
>;
/**
 * Sent by the program.
 *
 * | kind | meaning | `number` | `bytes` |
 * | --- | --- | --- | --- |
 * | `listen`, `unlisten` | a server starts or stops | the port | its address as text; for `listen` also the backlog, as in `0.0.0.0 511` |
 * | `accepted` | a connection has left the backlog | | |
 * | `connect` | open a connection | the port | the address as text |
 * | `data`, `output` | a write to a socket, or to the program's log | | the data |
 * | `end`, `reset` | stop writing, or abort | for `end`, 1 to stop reading too | |
 * | `full` | the receive buffer is full, or no longer | 1 if it is full | |
 * | `timeouts` | how to find a dead peer | TCP_USER_TIMEOUT | keep-alive's idle time (0 for off), interval and probes, as in `60 10 3` |
 * | `bind`, `unbind` | a UDP port is used, or no longer | the port | for `bind`, its address as text |
 * | `datagram` | send a datagram | the receiver's port | a line with its address, and the data |
 * | `warning` | something is not as on Linux | | a sentence that lacks the host's name as its subject |
 */
export type ProgramOutput = NetworkRecord<
  | 'listen'
  | 'unlisten'
  | 'accepted'
  | 'connect'
  | 'data'
  | 'end'
  | 'reset'
  | 'full'
  | 'timeouts'
  | 'bind'
  | 'unbind'
  | 'datagram'
  | 'warning'
  | 'output'
>;

/**
 * An external program with simulated sockets and virtual time, which executes only during calls to `run`.
 * Implemented in `systems/native/server-runner.ts`.
 */
export interface ServerProgram {
  /**
   * Runs the program until it waits for input or for a later time.
   * @param now virtual time in nanoseconds; never decreases
   */
  run(
    now: number,
    records: readonly ProgramInput[],
  ): {
    readonly records: readonly ProgramOutput[];
    /** When the program must run next, in nanoseconds; undefined if it waits only for input. */
    readonly wakeAt: number | undefined;
    /** Why the program has ended, such as `exit status 1`. Undefined while it is alive. */
    readonly ended?: string;
  };
  /** Returns the last lines of standard error, or an empty string. */
  lastErrorOutput(): string;
  /** Kills the program and all processes that it has started. */
  kill(): void;
  /** Deletes the files of the program. Called when the simulation is over. */
  removeFiles(): void;
}

export interface ServerOptions {
  /** Identifies the host within its simulation. The same object is passed on every restart. */
  readonly hostKey: object;
  /** Whether to keep the files that the program wrote before its host restarted. */
  readonly keepsFiles: boolean;
  readonly address: string;
  /** The content of the program's `/etc/hosts`. */
  readonly hostsFile: string;
  readonly environment: Readonly<Record<string, string>>;
  /** The 32-bit seed for the program's random numbers. */
  readonly seed: number;
}

export type StartServer = (options: ServerOptions) => ServerProgram;
