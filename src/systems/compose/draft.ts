/** What `init` has found in a project. The readers fill it in, and `format.ts` writes it as a scenario. */
import type { ServerName } from '../../sim/scenario/services.ts';
import type { Variables } from './variables.ts';

export interface Draft {
  readonly servers: Server[];
  readonly applications: Application[];
  /** Services of a compose file that are not run, each with the reason and what to do. */
  readonly leftOut: Map<string, string>;
}

interface Service {
  readonly name: string;
  /** Where it was found, and what the user should know about it. */
  readonly comments: string[];
  readonly aliases: readonly string[];
  port?: number | undefined;
}

/** A database or cache. */
export interface Server extends Service {
  readonly kind: ServerName;
  database?: string | undefined;
  user?: string | undefined;
  password?: string | undefined;
  replicaSet?: string | undefined;
  init: readonly string[];
}

/** A service with a command. All paths are relative to the project's folder. */
export interface Application extends Service {
  /** False for an installed server that stands in for an image. */
  readonly isOwn: boolean;
  command: string;
  readonly cwd: string;
  readonly env: Map<string, string>;
  readonly envFiles: readonly string[];
  /** What `envFiles` hold. */
  readonly inherited: Variables;
  after: readonly string[];
  readonly ready?: { readonly path: string } | { readonly command: string } | undefined;
  readonly limits?: { readonly cpuSeconds: number; readonly memoryMb: number } | undefined;
  readonly hosts?: number | undefined;
  /** The command that creates its tables, unless `command` does. */
  readonly migration?: string | undefined;
  /** The kinds of server for which it has a driver. */
  readonly drivers: readonly (ServerName | 'sqlite')[];
  /** Commands that install or build it, and have not been run yet. */
  readonly missingSteps: readonly string[];
}
