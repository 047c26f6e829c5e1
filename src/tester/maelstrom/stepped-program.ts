/**
 * An external process that runs in virtual time and talks over stdin and stdout. It is frozen except during
 * `run`. All methods are synchronous, like the simulator, and none throws because the program misbehaves.
 */
export interface SteppedProgram {
  /** Queues a line (without its newline) for stdin. The program reads it during the next `run`. */
  write(line: string): void;
  /**
   * Runs the program until it blocks on input or on a timer.
   * @param now virtual nanoseconds since the start of the run; must never decrease
   */
  run(now: number): ProgramStep;
  /**
   * An optional optimization: starts the next `run` early, so that several programs can run in parallel.
   * `run` must follow with the same `now`.
   */
  startStep?(now: number): void;
  /** Kills the program and all its child processes. Idempotent, and safe after the program has exited. */
  kill(): void;
}

/** The result of one `SteppedProgram.run`. */
export interface ProgramStep {
  /** The complete lines written to stdout during this step, without newlines. */
  readonly lines: readonly string[];
  /** When the program's next timer is due, on the same clock as `now`. Undefined if it has none or has exited. */
  readonly wakeAt: number | undefined;
  /** Why the program ended, such as `exit status 1` or `more than 1024 MiB of memory`. Undefined while it is alive. */
  readonly ended?: string;
}

/** Launches and cleans up the external programs of one run. */
export interface ProgramRunner {
  /** Launches a program. Throws a `CustomProtocolError` if it cannot be started. */
  start(options: ProgramOptions): SteppedProgram;
  /** Returns the end of a node's stderr output, or an empty string. */
  lastErrorOutput(node: string): string;
  /** Saves the stderr output of all nodes in `folder` whenever a run ends. */
  saveLogs(folder: string): void;
  /** Kills all programs of the run and deletes their files. */
  end(): void;
}

export interface ProgramOptions {
  /** The node's name in messages, such as `n0`. */
  readonly node: string;
  /** Whether the files from the node's earlier boots are kept. */
  readonly keepsFolder: boolean;
  /** A 32-bit seed for those of the program's random sources that can be controlled. */
  readonly seed: number;
  readonly date?: string | undefined;
  /** Environment variables from the scenario. */
  readonly env: Readonly<Record<string, string>>;
}
