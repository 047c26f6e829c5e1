/**
 * A program with standard input and output, in virtual time: it only runs during `run`. All calls are
 * synchronous, as in the simulator, and none throws because of what the program does.
 */
export interface SteppedProgram {
  /** Writes a line, without its end, to the standard input. The program reads it in the next `run`. */
  write(line: string): void;
  /**
   * Runs the program until it can only wait, for input or for a later time.
   * @param now virtual time since the start of the run, in nanoseconds; never decreases
   */
  run(now: number): ProgramStep;
  /**
   * Announces that `run` follows with the same `now`, so that several programs can already run at the same
   * time. Optional, since it only saves time.
   */
  begin?(now: number): void;
  /** Kills the program with all processes that it has started. May be called repeatedly, and after its end. */
  kill(): void;
}

export interface ProgramStep {
  /** Complete lines that it wrote to its standard output in this step, without their ends. */
  readonly lines: readonly string[];
  /**
   * When it continues without input, by the same clock as `now`; undefined if it waits only for input, or has
   * ended.
   */
  readonly wakeAt: number | undefined;
  /**
   * How it ended, for display, such as `exit status 1` or `more than 1024 MiB of memory`; undefined while it
   * runs.
   */
  readonly ended?: string;
}

/** Starts and ends the programs of a run. */
export interface ProgramRunner {
  /** @throws CustomProtocolError if it cannot be started */
  start(options: ProgramOptions): SteppedProgram;
  /** The last output of a node to its standard error; empty if there is none. */
  lastErrorOutput(node: string): string;
  /** From now on, the standard error of all nodes is stored in this folder when a run ends. */
  saveLogs(folder: string): void;
  /** Ends all programs of the run, and deletes their files. */
  end(): void;
}

export interface ProgramOptions {
  /** Its name in messages, such as `n0`. */
  readonly node: string;
  /** Whether it finds the files of its earlier incarnations in its folder. */
  readonly keepsFolder: boolean;
  /** Seed of 32 bits for its randomness, as far as that can be controlled. */
  readonly seed: number;
  /** Environment variables from the scenario. */
  readonly env: Readonly<Record<string, string>>;
}
