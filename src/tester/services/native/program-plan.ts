import { badInput } from '../../../base/os/user-error.ts';
import type { TracedCoverage } from './code-coverage/traced-coverage.ts';

/** Everything needed to start a program as a simulated node: command, files, environment and limits. */
export interface ProgramPlan {
  /** The name of its host or node, such as `db1` or `n0`. */
  readonly hostName: string;
  /** A path, or a name that is searched in PATH. */
  readonly command: string;
  readonly args: readonly string[];
  /** The working directory. It must exist. */
  readonly folder: string;
  /** The complete environment. Nothing is inherited from the simulator. */
  readonly environment: Readonly<Record<string, string>>;
  /** The file that standard error is appended to. */
  readonly errorFile: string;
  /** The 32-bit random seed. Only a program that runs under the tracer takes its random bytes from it. */
  readonly seed: number;
  /** The scenario's `date`, which only the tracer applies. */
  readonly date?: string | undefined;
  /** How many processors it sees under the tracer; 1 by default. */
  readonly processors?: number | undefined;
  readonly isUnbufferedByDefault?: boolean | undefined;
  readonly limits: ProgramLimits;
  /** Whether its standard streams look like a terminal. */
  readonly hasTerminal?: boolean | undefined;
  readonly coverage?: TracedCoverage | undefined;
}

/** The plan of a program that is attached to the simulated network. */
export interface NetworkedPlan extends ProgramPlan {
  /** The IP address of the program's host, such as `10.0.0.1`. */
  readonly address: string;
  /** The real folders that make up the program's view of the files. `folder` is a path in that view. */
  readonly hostFolder: string;
  readonly projectFolder: string;
}

/** A program that exceeds a limit is killed. */
export interface ProgramLimits {
  /** The resident memory of all of the program's processes together. */
  readonly memoryBytes: number;
  /** Applies to the standard output of one step, and to the size of the standard error file. */
  readonly outputBytes: number;
  /** Real time that one step may take. */
  readonly stepMs: number;
}

const MIB = 1024 * 1024;
const MAX_CPU_SECONDS = 86_400;

/** `ORRERY_CPU_SECONDS` gives all programs more time on a slow machine, such as an emulated one. */
export function getDefaultLimits(): ProgramLimits {
  const text = process.env['ORRERY_CPU_SECONDS'] || '20';
  const seconds = Number(text);
  if (!Number.isInteger(seconds) || seconds < 1 || seconds > MAX_CPU_SECONDS)
    throw badInput(
      `ORRERY_CPU_SECONDS is ${text}; set it to a whole number from 1 to ${MAX_CPU_SECONDS}, or unset it`,
    );
  return { memoryBytes: 1024 * MIB, outputBytes: 256 * MIB, stepMs: seconds * 1000 };
}
