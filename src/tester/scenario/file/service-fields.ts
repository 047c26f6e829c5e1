/** The schemas of a scenario file's `services` and `clients` sections: programs that run on simulated hosts. */

import * as v from 'valibot';
import { boolean, integer, matching, oneOf, text, tick } from '../../../scenario/fields/scalars.ts';
import {
  choice,
  isMap,
  listOf,
  objectOf,
  optional,
  optionalWithUsualDefault,
  recordOf,
  required,
} from '../../../scenario/fields/schema-builders.ts';
import { envField, pathOrCommand, variableValue } from '../../../scenario/file/program-fields.ts';
import { nameServiceHosts, SERVER_PORTS } from '../../../scenario/processes.ts';
import type { HttpApi } from '../../plan/http-api.ts';
import type { DatabaseName, ProcessPlan } from '../../plan/services.ts';
import type { CommandApi, GrpcApi, TcpApi } from '../../plan/store-api.ts';
import { actionFields } from './action-fields.ts';
import { httpField } from './http-fields.ts';
import { commandField, grpcField, tcpField } from './transport-fields.ts';

/** The name of the client when `clients` is just a file. */
export const DEFAULT_CLIENT_NAME = 'client';
/** When clients start in a scenario that waits for nothing, which leaves services time to start listening. */
export const CLIENT_START_TICK = 100;
const MAX_HOSTS = 1000;

/** One text or a list of them. The result is a list. */
function oneOrMore(item: ReturnType<typeof text>, noun: string) {
  const one = v.pipe(
    item,
    v.transform((value) => [value]),
  );
  const list = listOf(item, `a list of ${noun}s`);
  return choice(`a ${noun}, or a list of them`, [one, list], (input) => (Array.isArray(input) ? list : one));
}

function serverName<const Name extends string>(names: readonly Name[]) {
  return oneOf(
    names,
    'postgres, mysql, mongodb or redis, as installed; http or smtp, as a stand-in; any other server has a command, such as memcached -p 11211',
  );
}

const serviceName = matching(
  /^[a-z][a-z0-9_-]*$/,
  'a name of lowercase letters, digits, hyphens and underscores that starts with a letter',
);
const INDEX = /\$\{index(?: ?[+-] ?\d{1,9})?\}/.source;
const domainName = matching(
  new RegExp(`^[A-Za-z](?:[A-Za-z0-9._-]|${INDEX})*$`),
  'a host name, such as api.example.com',
);
const ALLOWED_PORT = `a whole number from 1 to 65535, or one for each host, such as 900\${index} or \${index+8079}`;
const fixedPort = integer(1, 65_535);
const portTemplate = matching(new RegExp(`^\\d*(?:${INDEX}\\d*)+$`), ALLOWED_PORT);
const ownPort = choice(ALLOWED_PORT, [fixedPort, portTemplate], (input) =>
  typeof input === 'string' ? portTemplate : fixedPort,
);
const identityFields = {
  hostname: optional(domainName, 'name that the program sees as that of its host'),
  address: optional(
    matching(new RegExp(`^(?:[\\d.]|${INDEX})+$`), 'an IPv4 address, such as 172.20.0.2'),
    'fixed IP address of the host',
  ),
};

const readyChecks = {
  path: objectOf({
    path: required(matching(/^\/[!-~]*$/, 'a path, such as /health'), 'path that answers GET with 2xx'),
  }),
  command: objectOf({ command: required(pathOrCommand, 'command that succeeds on the host') }),
  output: objectOf({ output: required(text(1, 1000), 'text in a line that the service prints') }),
};
const readyCheck = choice('{ path }, { command } or { output }', Object.values(readyChecks), (input) => {
  if (isMap(input) && 'command' in input) return readyChecks.command;
  return isMap(input) && 'output' in input ? readyChecks.output : readyChecks.path;
});

const hostFields = {
  hosts: optional(integer(1, MAX_HOSTS), 'number of hosts, each running one process', 1),
  after: optional(
    oneOrMore(serviceName, 'name'),
    'services that must be ready, or clients that must have ended, before this starts',
  ),
};
const serviceFields = {
  aliases: optional(oneOrMore(domainName, 'name'), 'more names for this service, such as api.example.com'),
  start: optional(tick, 'start tick of the hosts', 0),
  spared: optional(
    boolean,
    'whether explore and swarms must never end its process, as for a stand-in with its state in memory',
  ),
};
const rerun = oneOf(['rerun'], 'true, false or rerun');
const clientFields = {
  setup: optional(
    choice('true, false or rerun', [boolean, rerun], (input) =>
      typeof input === 'boolean' ? boolean : rerun,
    ),
    'whether it prepares the test, and so ends before the other clients start; rerun repeats it at each restart',
  ),
  start: optionalWithUsualDefault(
    tick,
    'start tick of the hosts; in a scenario with after, when all services are ready',
    CLIENT_START_TICK,
  ),
};
const programFields = {
  ...hostFields,
  port: optional(ownPort, 'port to listen on, passed as the environment variable PORT'),
  env: envField,
  envFile: optional(oneOrMore(pathOrCommand, 'file'), 'files with more variables, such as .env'),
};
const readyField = optional(readyCheck, 'when a host is ready; by default when it listens, or has succeeded');
const argsSchema = listOf(text(0, 10_000), 'a list of texts');
const filesSchema = recordOf(text(0, 1_000_000), 'paths and their contents', pathOrCommand);
const fileFields = {
  file: required(pathOrCommand, 'source file, TypeScript or JavaScript'),
  ...programFields,
  args: optional(argsSchema, 'command-line arguments'),
};
const limitsSchema = objectOf({
  memoryMb: optional(integer(16, 1_000_000), 'memory of all its processes, in MiB; 1024 by default'),
  cpuSeconds: optional(integer(1, 86_400), 'real time that it may compute without waiting; 20 by default'),
});
const commandFields = {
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
  ...programFields,
  files: optional(
    filesSchema,
    'files that each host gets in its view of that folder, such as a configuration',
  ),
  mounts: optional(
    recordOf(pathOrCommand, 'paths and their files', pathOrCommand),
    'files and folders that each host also has at another path, such as { /app: . }',
  ),
  volumes: optional(
    oneOrMore(pathOrCommand, 'path'),
    'empty folders on the disk of each host, such as /data',
  ),
  limits: optional(limitsSchema, 'limits beyond which the program is stopped'),
};

const fileService = objectOf({
  ...fileFields,
  ready: readyField,
  ...identityFields,
  ...serviceFields,
  ...actionFields,
});
const commandService = objectOf({
  ...commandFields,
  processors: optional(
    integer(1, 4),
    'number of processors that it sees; 2 with a workload, and otherwise 1',
  ),
  ready: readyField,
  ...identityFields,
  ...serviceFields,
  ...actionFields,
});
const serverArgsField = optional(argsSchema, 'more command-line arguments of the server');
const redisService = objectOf({
  use: required(serverName(['redis']), 'Redis or Valkey that is installed on this machine; it saves nothing'),
  password: optional(text(0, 1000), 'password that clients must send'),
  args: serverArgsField,
  ...hostFields,
  port: optional(integer(1, 65_535), 'port to listen on', SERVER_PORTS.redis),
  ...serviceFields,
});
const standInFields = { ...hostFields, ...serviceFields };
const reply = objectOf({
  status: optional(integer(200, 599), 'status of the response; 200 by default'),
  body: optional(text(0, 1_000_000), 'its body, as a text; {id} becomes a new ID; {} by default'),
  headers: optional(
    recordOf(text(0, 10_000), 'headers and their values', matching(/^[\w-]+$/, 'the name of a header')),
    'its headers',
  ),
});
const route = matching(
  /^(?:\*|(?:[A-Z]+|\*) [/*][^\s?]*)$/,
  'a method and a path without a query, such as POST /v1/charges or GET /users/*',
);
const httpService = objectOf({
  use: required(serverName(['http']), 'stand-in for an outside API'),
  routes: required(
    recordOf(reply, 'routes and their responses', route),
    'responses; the first route that fits counts',
  ),
  port: optional(integer(1, 65_535), 'port to listen on, beside 80 and 443'),
  ...standInFields,
});
const smtpService = objectOf({
  use: required(serverName(['smtp']), 'stand-in that accepts all mail'),
  port: optional(integer(1, 65_535), 'port to listen on, beside 25, 465, 587, 1025 and 2525'),
  ...standInFields,
});
const DATABASE_NAMES: readonly DatabaseName[] = ['postgres', 'mysql', 'mongodb'];
const databaseService = objectOf({
  use: required(serverName(DATABASE_NAMES), 'database server that is installed on this machine'),
  database: optional(text(1, 63), 'database to create'),
  user: optional(text(1, 63), 'user to create, who has all privileges'),
  password: optional(text(0, 1000), 'password of that user; without one, none is asked for'),
  flavor: optional(oneOf(['mariadb', 'mysql']), 'MySQL: server to run; by default MariaDB, if installed'),
  replicaSet: optional(text(1, 63), 'MongoDB: name of a replica set of one host, which transactions need'),
  init: optional(
    oneOrMore(pathOrCommand, 'file'),
    'scripts, or folders of scripts, that fill the new database, in order',
  ),
  args: serverArgsField,
  files: optional(filesSchema, "files that each host gets; the server's own are in data/"),
  ...hostFields,
  port: optional(integer(1, 65_535), "port to listen on; the server's usual one by default"),
  ...serviceFields,
});
const serviceSchema = choice(
  '{ file }, { command } or { use }',
  [fileService, commandService, redisService, databaseService, httpService, smtpService],
  (input) => {
    if (!isMap(input)) return fileService;
    if ('use' in input && input.use === 'http') return httpService;
    if ('use' in input && input.use === 'smtp') return smtpService;
    if ('use' in input) return input.use === 'redis' ? redisService : databaseService;
    return 'command' in input ? commandService : fileService;
  },
);

const fileClient = objectOf({ ...fileFields, ...clientFields });
const commandClient = objectOf({ ...commandFields, ...clientFields });
const clientSchema = choice('{ file } or { command }', [fileClient, commandClient], (input) =>
  isMap(input) && 'command' in input ? commandClient : fileClient,
);
const clientFile = v.pipe(
  pathOrCommand,
  v.transform((file) => ({ [DEFAULT_CLIENT_NAME]: { file, hosts: 1 } })),
);
const namedClients = recordOf(clientSchema, 'clients by name', serviceName);

export const servicesField = recordOf(serviceSchema, 'services by name', serviceName);
export const clientsField = choice(
  'a file, or { name: { file } } or { name: { command } }',
  [clientFile, namedClients],
  (input) => (typeof input === 'string' ? clientFile : namedClients),
);

/** The fields of `workload` that apply only to services. */
export const serviceWorkloadFields = {
  target: optional(
    oneOrMore(serviceName, 'name'),
    'services that get the operations; by default those with a port',
  ),
  http: optional(httpField, 'requests and responses of an HTTP store; by default GET and PUT of /{key}'),
  tcp: optional(tcpField, 'requests of a store that speaks lines, RESP or the text of memcached'),
  command: optional(
    commandField,
    "requests through a store's own client, such as './cli {host}:{port} get {key}'",
  ),
  grpc: optional(grpcField, 'requests of a gRPC store'),
  adapter: optional(
    pathOrCommand,
    "module that does each operation with a system's own client, in place of HTTP",
  ),
  deletes: optional(
    boolean,
    'also delete keys, and check that they stay deleted; the default with rounds, if a delete request is stated',
  ),
  connections: optional(
    oneOf(['kept', 'new']),
    'whether clients keep their connections, as by default, or open one for each request',
  ),
  sample: optional(
    integer(3, MAX_HOSTS),
    'number of hosts at which the final reads fetch most keys; all by default',
  ),
  valueSize: optional(integer(64, 1_000_000), 'length of each value, in bytes; about 14 by default'),
  preload: optional(integer(1, 1_000_000), 'number of keys that are written before the faults begin'),
  hosts: optional(
    integer(1, MAX_HOSTS),
    'number of hosts that the clients of services share: workload1 …; 1 by default',
  ),
  env: optional(
    recordOf(variableValue, 'variables and their values'),
    'environment variables of the adapter or the command',
  ),
};

/** The sections that say which hosts a scenario with services has, validated. */
export interface ServicesFile {
  readonly workload?: WorkloadFields | undefined;
  readonly services?: Readonly<Record<string, v.InferOutput<typeof serviceSchema>>>;
  readonly clients?: Readonly<Record<string, v.InferOutput<typeof clientSchema>>>;
}

/**
 * Derives the host names (shop1, shop2, …) from the unvalidated file content, because the schema needs them
 * to validate faults. Returns undefined if the file has no `services`.
 */
export function findHostNames(value: unknown): readonly string[] | undefined {
  if (typeof value !== 'object' || value === null || !('services' in value)) return undefined;
  const { services, clients, workload } = value as Readonly<Record<string, unknown>>;
  const clientsByName = typeof clients === 'string' ? { [DEFAULT_CLIENT_NAME]: {} } : clients;
  const entries = [services, clientsByName].flatMap((group) =>
    typeof group === 'object' && group !== null ? Object.entries(group) : [],
  );
  if (workload !== undefined) entries.push([nameWorkload(entries.map(([name]) => name)), workload]);
  const hosts = entries.flatMap(([service, plan]) => {
    // An invalid count becomes 1 here. The schema reports it later.
    const count = Number((plan as { readonly hosts?: unknown } | null)?.hosts ?? 1);
    const length = Number.isInteger(count) && count > 0 ? Math.min(count, MAX_HOSTS) : 1;
    // Only the service's name matters for the host names, so the file is a placeholder.
    return Array.from({ length }, (): ProcessPlan => ({ service, file: '' }));
  });
  return nameServiceHosts(hosts.map((process, index) => ({ number: index + 1, process })));
}

/** The fields of `workload` that apply only to services. */
export interface WorkloadFields {
  readonly target?: readonly string[];
  readonly http?: HttpApi;
  readonly tcp?: TcpApi;
  readonly command?: CommandApi;
  readonly grpc?: GrpcApi;
  readonly adapter?: string;
  readonly hosts?: number;
  readonly env?: Readonly<Record<string, string>>;
}

/** Returns the service name of the workload's hosts: `workload`, unless the file uses that name. */
export function nameWorkload(takenNames: readonly string[]): string {
  let name = 'workload';
  while (takenNames.includes(name)) name = `${name}-host`;
  return name;
}
