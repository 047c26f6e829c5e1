/**
 * The schemas of a scenario file's `services` and `clients` sections (programs that run on simulated hosts),
 * and the expansion of these sections into hosts.
 */
import * as v from 'valibot';
import type { HostPlan } from '../scenario.ts';
import { nameServiceHosts, type ProcessPlan, SERVER_PORTS, type ServerName } from '../services.ts';
import { integer, text, tick } from './scalars.ts';
import { choice, listOf, objectOf, optional, recordOf, required, scalar } from './schema-builders.ts';

/** The name of the client when `clients` is just a file. */
const DEFAULT_CLIENT_NAME = 'client';
/** The default start tick of clients, which leaves services time to start listening. */
const CLIENT_START_TICK = 100;
const MAX_HOSTS = 1000;

const NAME_PATTERN = /^[a-z][a-z-]*$/;
/** The schema of a file's path or a command line. */
export const pathOrCommand = text(1, 1000);
export const envField = optional(
  recordOf(text(0, 10_000), 'variables and their values'),
  'environment variables',
);

const serverName = scalar<ServerName>((input) => (input === 'redis' ? input : undefined), {
  allowed: 'redis, a small simulated one; a real server has a command, such as redis-server --port 6379',
  json: { enum: Object.keys(SERVER_PORTS) },
});
const fileField = required(pathOrCommand, 'source file, TypeScript or JavaScript');
const processFields = {
  hosts: optional(integer(1, MAX_HOSTS), 'number of hosts, each running one process', 1),
  port: optional(integer(1, 65_535), 'port to listen on, passed as the environment variable PORT'),
  env: envField,
  args: optional(listOf(text(0, 10_000), 'a list of texts'), 'command-line arguments'),
};
const startField = optional(tick, 'start tick of the hosts', 0);
const fileService = objectOf({ file: fileField, ...processFields, start: startField });
const builtInService = objectOf({
  use: required(serverName, 'built-in simulated server'),
  hosts: optional(integer(1, MAX_HOSTS), 'number of hosts, each running one server', 1),
  port: optional(integer(1, 65_535), 'port to listen on', SERVER_PORTS.redis),
  start: startField,
});
// A command line includes its arguments, so it has no `args` field.
const { args: _, ...commandFields } = processFields;
const commandService = objectOf({
  command: required(
    pathOrCommand,
    'command of a program in any language, such as redis-server --port 6379; its sockets and its clock are simulated',
  ),
  prepare: optional(
    pathOrCommand,
    'command that populates the folder of a host, such as initdb -D pgdata; it runs once, and each run gets a copy of the result',
  ),
  cwd: optional(
    pathOrCommand,
    "folder in which both commands start, if not the scenario's; each host has a private view of it",
  ),
  ...commandFields,
  start: startField,
});
const serviceSchema = choice(
  '{ file }, { command } or { use }',
  [fileService, commandService, builtInService],
  (input) => {
    if (typeof input !== 'object' || input === null) return fileService;
    if ('use' in input) return builtInService;
    return 'command' in input ? commandService : fileService;
  },
);
const clientSchema = objectOf({
  file: fileField,
  ...processFields,
  start: optional(tick, 'start tick of the hosts', CLIENT_START_TICK),
});
const clientFile = v.pipe(
  pathOrCommand,
  v.transform((path) => ({ file: path, hosts: 1, start: CLIENT_START_TICK })),
);
const serviceName = scalar(
  (input) => (typeof input === 'string' ? NAME_PATTERN.exec(input)?.[0] : undefined),
  {
    allowed: 'a name of lowercase letters and hyphens',
    json: { type: 'string', pattern: NAME_PATTERN.source },
  },
);
const namedClients = recordOf(clientSchema, 'clients by name', serviceName);

export const servicesField = recordOf(serviceSchema, 'services by name', serviceName);
export const clientsField = choice(
  'a file, or { name: { file, hosts } }',
  [clientFile, namedClients],
  (input) => (typeof input === 'string' ? clientFile : namedClients),
);

type Service = v.InferOutput<typeof serviceSchema>;
type Client = v.InferOutput<typeof clientSchema>;

interface ServicesFile {
  readonly services?: Readonly<Record<string, Service>>;
  readonly clients?: Client | Readonly<Record<string, Client>>;
}

/**
 * Returns a host for each instance of each service and client, in file order with services first. Services do
 * not use `introducer`; it has its usual default, the first host.
 */
export function planServices({ services = {}, clients = {} }: ServicesFile): readonly HostPlan[] {
  // `clients` is either a single client or a map of clients by name.
  const clientsByName =
    typeof clients['file'] === 'string' ? { [DEFAULT_CLIENT_NAME]: clients as Client } : clients;
  const allServices = Object.entries({ ...services, ...(clientsByName as Readonly<Record<string, Client>>) });
  return allServices
    .flatMap(([name, { hosts: length, start, ...program }]) =>
      Array.from({ length }, () => ({ startTick: start, process: { service: name, ...program } })),
    )
    .map((plan, index) => ({ number: index + 1, introducer: index === 0, ...plan }));
}

/**
 * Derives the host names (shop1, shop2, …) from the unvalidated file content, because the schema needs them
 * to validate faults. Returns undefined if the file has no `services`.
 */
export function findHostNames(value: unknown): readonly string[] | undefined {
  if (typeof value !== 'object' || value === null || !('services' in value)) return undefined;
  const { services, clients } = value as Readonly<Record<string, unknown>>;
  const clientsByName = typeof clients === 'string' ? { [DEFAULT_CLIENT_NAME]: {} } : clients;
  const entries = [services, clientsByName].flatMap((group) =>
    typeof group === 'object' && group !== null ? Object.entries(group) : [],
  );
  const hosts = entries.flatMap(([service, plan]) => {
    // An invalid count becomes 1 here. The schema reports it later.
    const count = Number((plan as { readonly hosts?: unknown } | null)?.hosts ?? 1);
    const length = Number.isInteger(count) && count > 0 ? Math.min(count, MAX_HOSTS) : 1;
    // Only the service's name matters for the host names, so the file is a placeholder.
    return Array.from({ length }, (): ProcessPlan => ({ service, file: '' }));
  });
  return nameServiceHosts(hosts.map((process, index) => ({ number: index + 1, process })));
}
