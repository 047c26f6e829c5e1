/** Replaces the file of a protocol if hosts run services, since each service has its own file. */
export const SERVICES = 'services';

/** Servers that need no file, with their default ports. */
export const SERVER_PORTS = { redis: 6379 } as const;
export type ServerName = keyof typeof SERVER_PORTS;

/** The program of a host that runs a service. */
export type ProcessPlan = ProcessFields & (OwnProgram | UsedServer | Command);

interface OwnProgram {
  /** Relative to the folder of the scenario. */
  readonly file: string;
  readonly use?: never;
  readonly command?: never;
  readonly prepare?: never;
}

interface UsedServer {
  readonly use: ServerName;
  readonly file?: never;
  readonly command?: never;
  readonly prepare?: never;
}

/** A program in any language, whose sockets are simulated. */
interface Command {
  /** Its paths are relative to the folder of the scenario. */
  readonly command: string;
  /** Fills the folder of its host, which each run then gets a copy of. */
  readonly prepare?: string;
  readonly file?: never;
  readonly use?: never;
}

interface ProcessFields {
  readonly service: string;
  /** The port of its service; the environment variable PORT. */
  readonly port?: number;
  readonly env?: Readonly<Record<string, string>>;
  readonly args?: readonly string[];
}

/** Identifies the code that a host runs, which services may share. A file named `redis` is not the server. */
export function getProgramKey(plan: ProcessPlan): string {
  if (plan.file !== undefined) return plan.file;
  if (plan.use !== undefined) return `use:${plan.use}`;
  return plan.prepare === undefined
    ? `command:${plan.command}`
    : `${plan.prepare} && command:${plan.command}`;
}

/** The data about a host of a scenario that processes can read. */
export interface ServiceHost {
  readonly number: number;
  readonly process?: ProcessPlan;
}

/** Uses the names of services in a human-readable line, instead of `n3` and `node 3`. */
export function nameHosts(line: string, hosts: readonly ServiceHost[]): string {
  if (hosts[0]?.process === undefined) return line;
  const names = formatHostNames(hosts);
  return line
    .replace(/(?<!\\)\bn(?:ode )?(\d+)\b/g, (defaultName, number) => names[Number(number) - 1] ?? defaultName)
    .replace(
      / notes: (?=(?:asks|asked|breaks|exits|keeps|replies|waits) |gets (?:SIG|[A-Z-]+ \/)|is ended by SIG)/,
      ' ',
    )
    .replace(' notes: ', ' prints: ');
}

/** The hosts of a service `shop` are named shop1, shop2 …; hosts without a service n1, n2 … */
export function formatHostNames(hosts: readonly ServiceHost[]): readonly string[] {
  const counts = new Map<string, number>();
  return hosts.map(({ number, process }) => {
    if (process === undefined) return `n${number}`;
    const count = (counts.get(process.service) ?? 0) + 1;
    counts.set(process.service, count);
    return `${process.service}${count}`;
  });
}
