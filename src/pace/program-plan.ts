/** A command with its files, environment and limits. */
export interface ProgramPlan {
  /** A path, or a name that is searched in PATH. */
  readonly command: string;
  readonly args: readonly string[];
  /** The working directory. It must exist. */
  readonly folder: string;
  /** All environment variables. */
  readonly environment: Readonly<Record<string, string>>;
  /** The file to which its standard error is appended. */
  readonly errorFile: string;
  /** The random seed, 32 bits. Only a traced program follows it. */
  readonly seed: number;
  readonly limits: ProgramLimits;
}

/** A program that has a simulated network. */
export interface NetworkedPlan extends ProgramPlan {
  /** The address of its host on that network, such as `10.0.0.1`. */
  readonly address: string;
  /** The names of all hosts of that network, in the format of `/etc/hosts`. */
  readonly names: string;
}

/** A program that exceeds a limit is killed. */
export interface ProgramLimits {
  /** Resident memory of all its processes. */
  readonly memoryBytes: number;
  /** Standard output of one step, and the size of the file of its standard error. */
  readonly outputBytes: number;
  /** Real time that one step may take. */
  readonly stepMs: number;
}
