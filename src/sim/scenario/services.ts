/** Stands in for `protocol.file` if hosts run services (ordinary servers), which each name their program. */
export const SERVICES_PLACEHOLDER = 'services';

/** The built-in simulated servers, with their default ports. */
export const SERVER_PORTS = { redis: 6379 } as const;
export type ServerName = keyof typeof SERVER_PORTS;

/** The process that a service's host runs: a Node.js file, a built-in server or an external command. */
export type ProcessPlan = ProcessFields & (FileProgram | BuiltInServer | ExternalCommand);

interface FileProgram {
  /** Relative to the scenario's folder. */
  readonly file: string;
  readonly use?: never;
  readonly command?: never;
  readonly prepare?: never;
}

interface BuiltInServer {
  readonly use: ServerName;
  readonly file?: never;
  readonly command?: never;
  readonly prepare?: never;
}

/** A program in any language, whose sockets are simulated. */
interface ExternalCommand {
  /** Paths in the command are relative to the scenario's folder. */
  readonly command: string;
  /** A command that populates the host's folder once. Each run gets a copy of the result. */
  readonly prepare?: string;
  readonly file?: never;
  readonly use?: never;
}

interface ProcessFields {
  readonly service: string;
  /** The port to listen on, passed as the environment variable PORT. */
  readonly port?: number;
  readonly env?: Readonly<Record<string, string>>;
  readonly args?: readonly string[];
}

/**
 * Returns a key that is equal for services with the same program. The prefixes keep a file named `redis`
 * apart from the built-in server.
 */
export function getProgramKey(plan: ProcessPlan): string {
  if (plan.file !== undefined) return plan.file;
  if (plan.use !== undefined) return `use:${plan.use}`;
  return plan.prepare === undefined
    ? `command:${plan.command}`
    : `${plan.prepare} && command:${plan.command}`;
}

/** The part of a host's plan that programs can see. */
export interface ServiceHost {
  readonly number: number;
  readonly process?: ProcessPlan;
}

/** Matches `n3` or `node 3`, but not the escape sequence `\n3`. */
const DEFAULT_HOST_NAME = /(?<!\\)\bn(?:ode )?(\d+)\b/g;
/**
 * Matches " notes: " before a note that `src/systems` wrote about a process; keep the
 * verbs in sync with those notes. Any other note is the program's own output.
 */
const RUNTIME_NOTE_PREFIX =
  / notes: (?=(?:asks|asked|breaks|exits|keeps|replies|waits) |gets (?:SIG|[A-Z-]+ \/)|is ended by SIG)/;

/** Rewords a human-readable trace line for services: `n3 notes: hello` becomes `shop1 prints: hello`. */
export function rewordForServices(line: string, hosts: readonly ServiceHost[]): string {
  const runsServices = hosts[0]?.process !== undefined;
  if (!runsServices) return line;
  const names = nameServiceHosts(hosts);
  return line
    .replace(DEFAULT_HOST_NAME, (defaultName, number) => names[Number(number) - 1] ?? defaultName)
    .replace(RUNTIME_NOTE_PREFIX, ' ')
    .replace(' notes: ', ' prints: ');
}

/** Names the hosts of a service `shop` shop1, shop2, …, and hosts without a service n1, n2, … */
export function nameServiceHosts(hosts: readonly ServiceHost[]): readonly string[] {
  const counts = new Map<string, number>();
  return hosts.map(({ number, process }) => {
    if (process === undefined) return `n${number}`;
    const count = (counts.get(process.service) ?? 0) + 1;
    counts.set(process.service, count);
    return `${process.service}${count}`;
  });
}
