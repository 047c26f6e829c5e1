/** What `init` has found in a project. The readers fill it in, and `format.ts` writes it as a scenario. */
import type { ServerName } from '../plan/services.ts';
import type { Variables } from './variables.ts';

export interface Draft {
  /** The commands that a start script runs after its first node, which may be what joins the nodes. */
  readonly laterSteps?: readonly string[];
  readonly composeFiles: string[];
  /** What the user should know about the whole project. */
  readonly comments: string[];
  /** The name by which the client calls the application, if that refuses its own. */
  clientHost?: string;
  /** The application whose seed script runs. */
  readonly seeded?: string | undefined;
  /** Whether it is known to be a cluster, and not an application. */
  readonly isCluster?: boolean;
  /** A script with the requests that join its nodes. */
  readonly join?: { readonly script: string; readonly envFiles: readonly string[] } | undefined;
  readonly servers: Server[];
  readonly mailServers: Service[];
  readonly applications: Application[];
  /** Services of a compose file that are not run, each with the reason and what to do. */
  readonly leftOut: Map<string, string>;
}

export interface Service {
  readonly name: string;
  /** Where it was found, and what the user should know about it. */
  readonly comments: string[];
  aliases: readonly string[];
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
  args: readonly string[];
  /** Where a program outside of the compose file reaches it. */
  readonly publishedPort?: number | undefined;
}

/** A service with a command. All paths are relative to the project's folder. */
export interface Application extends Service {
  /** False for an installed server that stands in for an image. */
  readonly isOwn: boolean;
  /** Whether others wait for it to end. */
  readonly isJob?: boolean | undefined;
  /** Whether its compose file gives it a port, so that it cannot be a worker. */
  readonly mustListen?: boolean | undefined;
  command: string;
  readonly prepare?: string | undefined;
  readonly start?: number | undefined;
  readonly hostname?: string | undefined;
  readonly address?: string | undefined;
  readonly cwd: string;
  readonly env: Map<string, string>;
  readonly envFiles: readonly string[];
  /** What it expects of `envFiles`. */
  readonly inherited: Variables;
  readonly after: readonly string[];
  files?: Readonly<Record<string, string>> | undefined;
  readonly mounts?: Readonly<Record<string, string>> | undefined;
  readonly volumes?: readonly string[] | undefined;
  readonly ready?: { readonly path: string } | { readonly command: string } | undefined;
  readonly limits?: { readonly cpuSeconds: number; readonly memoryMb: number } | undefined;
  readonly hosts?: number | undefined;
  /** The command that creates its tables, unless `command` does. */
  migration?: string | undefined;
  /** The command that puts the first rows into them. */
  readonly seed?: string | undefined;
  /** Whether its own command creates the tables, also through a script. */
  readonly migrates?: boolean;
  /** The command of tests that send it requests. */
  readonly apiTests?: string | undefined;
  /** The kinds of server for which it has a driver. */
  readonly drivers: readonly (ServerName | 'sqlite')[];
  /** Commands that install or build it, and have not been run yet. */
  readonly missingSteps: readonly string[];
}

export function createDraft(): Draft {
  return {
    composeFiles: [],
    comments: [],
    servers: [],
    mailServers: [],
    applications: [],
    leftOut: new Map(),
  };
}

/** Lists all variables of an application, as a scenario may show them. */
export function listVariables({ inherited, env }: Application): ReadonlyMap<string, string> {
  return new Map([...[...inherited].map(([name, { shown }]) => [name, shown] as const), ...env]);
}

export function hasName({ name, aliases }: Service, host: string): boolean {
  return [name, ...aliases].includes(host.toLowerCase());
}

export function isNameTaken({ servers, mailServers, applications }: Draft, name: string): boolean {
  return [...servers, ...mailServers, ...applications].some((service) => hasName(service, name));
}

/** Returns `name`, or a longer one if a service has it. */
export function chooseFreeName(draft: Draft, name: string): string {
  return isNameTaken(draft, name) ? chooseFreeName(draft, `${name}-too`) : name;
}

/** Returns a valid name for a service of a compose file or Procfile. */
export function toServiceName(name: string): string {
  const valid = name.toLowerCase().replace(/[^a-z0-9_-]/g, '-');
  return /^[a-z]/.test(valid) ? valid : `service-${valid}`;
}

export function addServer(draft: Draft, kind: ServerName, comments: string[]): Server {
  const name = chooseFreeName(draft, kind === 'redis' || isNameTaken(draft, 'db') ? kind : 'db');
  const server = { kind, name, aliases: [], comments, init: [], args: [] };
  draft.servers.push(server);
  return server;
}
