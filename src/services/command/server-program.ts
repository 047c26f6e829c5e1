/**
 * A socket event or a piece of output, exchanged with an external program. `connection` is a connection id.
 */
export interface NetworkRecord<Kind extends string> {
  readonly kind: Kind;
  readonly connection: number;
  /** A port, errno, byte count or flag, depending on `kind`. */
  readonly number: number;
  readonly bytes: Uint8Array;
}

/**
 * Sent to the program.
 *
 * | kind | number | bytes |
 * | --- | --- | --- |
 * | `accept` | port of the server | address and port of the client |
 * | `open` | local port | |
 * | `data`, `end` | | received bytes |
 * | `reset` | error number of errno(3) | |
 * | `sent` | number of bytes that the network has taken | |
 */
export type ProgramInput = NetworkRecord<'accept' | 'open' | 'data' | 'end' | 'reset' | 'sent'>;
/**
 * Sent by the program.
 *
 * | kind | number | bytes |
 * | --- | --- | --- |
 * | `listen`, `unlisten` | port | |
 * | `connect` | port | address |
 * | `data`, `output` | | written bytes |
 * | `end` | 1 if the program will not read either | |
 * | `reset` | | |
 * | `full` | 1 to pause incoming data, 0 to continue | |
 */
export type ProgramOutput = NetworkRecord<
  'listen' | 'unlisten' | 'connect' | 'data' | 'end' | 'reset' | 'full' | 'output'
>;

/**
 * An external program that runs in virtual time with simulated sockets, and only during calls to `run`.
 * Implemented in `programs/server-runner.ts`.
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
    /** Set once the program has ended: a message such as `exit status 1`. */
    readonly ended?: string;
  };
  /** Returns the last lines of standard error, or an empty string. */
  lastErrorOutput(): string;
  /** Kills the program and all processes that it has started. */
  kill(): void;
  /** Deletes the files of the program. Called when the run is over. */
  removeFiles(): void;
}

export interface ServerOptions {
  /** Identifies the host within its run. The same object is passed on every restart. */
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
