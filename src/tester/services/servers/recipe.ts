/** What the files of the single database servers have in common. */
import { existsSync, realpathSync } from 'node:fs';
import { badInput } from '../../../base/os/user-error.ts';
import { tryFindProgram } from '../../../systems/process/find-program.ts';
import type { DatabasePlan } from '../../plan/services.ts';

/** How to prepare and start one server. All paths are relative to the host's folder. */
export interface Recipe {
  /** The real paths of the installed programs that it uses. Their folders make up `PATH`. */
  readonly programs: readonly string[];
  /** Lines for `sh -e` that create the folder `data`, and start a server on it. */
  readonly create: readonly string[];
  /** For each extension of an init file, the command that runs such a file. It gets the quoted path. */
  readonly runners: Readonly<Record<string, (file: string) => string>>;
  /** Lines that stop that server cleanly. */
  readonly stop: readonly string[];
  /** What those lines read, by path. */
  readonly files: Readonly<Record<string, string>>;
  /** The variables that an init script gets, as in the server's Docker image. */
  readonly initEnv: Readonly<Record<string, string>>;
  readonly command: readonly string[];
  /** Text that the server prints once it accepts connections. */
  readonly readyOutput: string;
}

export type RecipeSettings = Pick<
  DatabasePlan,
  'service' | 'database' | 'user' | 'password' | 'flavor' | 'replicaSet' | 'args'
> & {
  readonly port: number;
  /** The extensions of the init files, such as `.sql`. */
  readonly initKinds: readonly string[];
};

/** A package, by its names in Debian, Fedora and conda-forge. */
export interface Package {
  readonly apt?: string;
  readonly dnf?: string;
  readonly conda: string;
}

/** Where packages put servers outside of an ordinary user's `PATH`. */
const SERVER_FOLDERS = ['/usr/sbin/', '/usr/libexec/'];

/**
 * Returns the real path of the first of these programs that is installed.
 * @param firstFolder is searched before PATH
 */
export function tryFindInstalled(names: readonly string[], firstFolder?: string): string | undefined {
  const prefixes = [...(firstFolder === undefined ? [] : [`${firstFolder}/`]), '', ...SERVER_FOLDERS];
  const path = names
    .flatMap((name) => prefixes.map((prefix) => tryFindProgram(prefix + name)))
    .find((found) => found !== undefined);
  return path && realpathSync(path);
}

/** @throws UserError with the command that installs the program, if it is missing */
export function findInstalled(names: readonly string[], from: Package, firstFolder?: string): string {
  const path = tryFindInstalled(names, firstFolder);
  if (path !== undefined) return path;
  throw badInput(`${names[0]} is not installed, or not in PATH; install it with: ${formatInstall(from)}`);
}

export function formatInstall({ apt, dnf, conda }: Package): string {
  if (apt !== undefined && existsSync('/usr/bin/apt-get')) return `sudo apt-get install ${apt}`;
  if (dnf !== undefined && existsSync('/usr/bin/dnf')) return `sudo dnf install ${dnf}`;
  return `conda install -c conda-forge ${conda}`;
}

/** Returns a line that waits until `check` succeeds. If the process `$server` ends before, it fails with the log. */
export function waitForServer(check: string, log: string): string {
  return `until sleep 1; ${check}; do kill -0 "$server" 2>/dev/null || { cat ${log} >&2; exit 1; }; done`;
}
