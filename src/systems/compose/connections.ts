/**
 * Makes applications and their servers agree. A project's variables may name a laptop's database, one in a
 * cloud, or a placeholder, and their passwords are hidden. Each that differs from the simulated server is
 * overridden in `env`.
 */
import { SERVER_PORTS, type ServerName } from '../../sim/scenario/services.ts';
import type { Application, Server } from './draft.ts';
import { formatUrl, parseUrl, type ServerUrl, type Variable } from './variables.ts';

type Role = 'url' | 'host' | 'port' | 'user' | 'password' | 'database';

/** A variable that says how to reach a server. */
interface Setting extends Variable {
  readonly name: string;
  readonly role: Role;
  /** Undefined if the name says only that it is a database. */
  readonly kind: ServerName | undefined;
  /** What the names of the variables for one server begin with. */
  readonly prefix: string;
}

const KIND_NAMES: readonly (readonly [RegExp, ServerName | undefined])[] = [
  [/POSTGRES|(^|_)PG/, 'postgres'],
  [/MYSQL|MARIA/, 'mysql'],
  [/MONGO/, 'mongodb'],
  [/REDIS|VALKEY/, 'redis'],
  [/(^|_)(DB|DATABASE|SQL|TYPEORM)(_|HOST|PORT|USER|PASS|NAME|$)/, undefined],
];

const ROLE_NAMES: readonly (readonly [RegExp, Role])[] = [
  [/_?(URL|URI)$/, 'url'],
  [/_?(HOST|HOSTNAME|SERVER)$/, 'host'],
  [/_?PORT$/, 'port'],
  [/_?(USER|USER_?NAME)$/, 'user'],
  [/_?(PASS|PASSWORD|PASSWD|PWD)$/, 'password'],
  [/_?(DB_?NAME|NAME|DATABASE|DB)$/, 'database'],
];

/** Variables for tests, for Docker itself, and for the web pages that administer a database. */
const UNRELATED_NAME =
  /(^|_)(TESTS?|LOCAL|EXTERNAL|FORWARD|HOST_PORT|ROOT|CONTAINER|EXPRESS|TABLE|COLLECTION)(_|$)|ADMIN/;

const URL_NAMES = {
  postgres: 'DATABASE_URL',
  mysql: 'DATABASE_URL',
  mongodb: 'MONGODB_URI',
  redis: 'REDIS_URL',
};
const DEFAULT_USERS = { postgres: 'postgres', mysql: 'root', mongodb: '', redis: '' };

function listSettings({ inherited, env }: Application): readonly Setting[] {
  const own = [...env].map(([name, value]) => [name, { value, isExact: true }] as const);
  return [...new Map([...inherited, ...own])].flatMap(([name, variable]): readonly Setting[] => {
    const upper = name.toUpperCase();
    if (UNRELATED_NAME.test(upper)) return [];
    const url = parseUrl(variable.value);
    if (url !== undefined)
      return url.kind === undefined ? [] : [{ ...variable, name, role: 'url', kind: url.kind, prefix: name }];
    const kind = KIND_NAMES.find(([pattern]) => pattern.test(upper));
    const role = ROLE_NAMES.find(([pattern]) => pattern.test(upper));
    if (kind === undefined || role === undefined) return [];
    return [{ ...variable, name, role: role[1], kind: kind[1], prefix: upper.replace(role[0], '') }];
  });
}

/** Lists the kinds of server that an application needs, going by its variables and drivers. */
export function listNeededServers(application: Application): readonly ServerName[] {
  const settings = listSettings(application);
  const named = settings.flatMap(({ kind, value }) => (kind === undefined || value === '' ? [] : [kind]));
  const { drivers } = application;
  const databases = drivers.filter((kind) => kind !== 'sqlite' && kind !== 'redis');
  const hasHost = settings.some(({ kind, role }) => kind === undefined && role === 'host');
  const hasDatabase = named.some((kind) => kind !== 'redis');
  // With a driver for SQLite too, and no word of a server, it most likely uses a file.
  const guessed = hasDatabase || (drivers.includes('sqlite') && !hasHost) ? [] : databases.slice(0, 1);
  return [...new Set([...named, ...guessed, ...drivers.filter((kind) => kind === 'redis')])];
}

/** Completes the servers' accounts from an application's variables, and points those variables at the servers. */
export function connect(application: Application, servers: readonly Server[]): void {
  const settings = listSettings(application);
  for (const server of servers) {
    const own = settings.filter((setting) => findServer(setting, settings, servers) === server);
    // A server with scripts has its own idea of what exists.
    if (server.init.length === 0) adoptAccount(server, own);
    if (server.kind === 'mongodb') server.replicaSet ??= findReplicaSet(own);
    for (const setting of own) {
      const value = chooseValue(setting, server);
      if (value !== undefined && (value !== setting.value || !setting.isExact))
        application.env.set(setting.name, value);
    }
  }
}

/** Gives an application the usual variable for a server of which none of its variables speaks. */
export function addUsualUrl(application: Application, server: Server, servers: readonly Server[]): void {
  const settings = listSettings(application);
  if (settings.some((setting) => findServer(setting, settings, servers) === server)) return;
  if (server.kind === 'mysql' || server.kind === 'mongodb') server.database ??= 'app';
  const name = URL_NAMES[server.kind];
  application.env.set(name, formatServerUrl(undefined, server));
  application.comments.push(
    `${name} is a guess: give ${server.name} the name by which the code looks for it.`,
  );
}

function findServer(
  setting: Setting,
  settings: readonly Setting[],
  servers: readonly Server[],
): Server | undefined {
  const hostSetting = settings.find(({ role, prefix }) => role === 'host' && prefix === setting.prefix);
  const host = parseUrl(setting.value)?.host ?? hostSetting?.value ?? '';
  const candidates = servers.filter(({ kind }) =>
    setting.kind === undefined ? kind !== 'redis' : kind === setting.kind,
  );
  return candidates.length === 1 ? candidates[0] : candidates.find((server) => hasName(server, host));
}

function hasName({ name, aliases }: Server, host: string): boolean {
  return host === name || aliases.includes(host);
}

function adoptAccount(server: Server, settings: readonly Setting[]): void {
  if (server.kind === 'redis') return;
  const url = settings.map(({ value }) => parseUrl(value)).find((found) => found !== undefined);
  const get = (field: 'database' | 'user' | 'password'): string | undefined =>
    [url?.[field], settings.find(({ role }) => role === field)?.value].find((value) =>
      /^[\w.-]{1,63}$/.test(value ?? ''),
    );
  server.database ??= get('database');
  // Many images of MongoDB run without accounts, and their clients are then given none.
  server.user ??= get('user');
  if (server.kind !== 'mongodb' || server.user !== undefined) server.password ??= get('password');
}

/** A cluster of Atlas is a replica set too, so its applications may use transactions. */
function findReplicaSet(settings: readonly Setting[]): string | undefined {
  const urls = settings.flatMap(({ value }) => parseUrl(value) ?? []);
  const [named] = urls.flatMap(({ query }) => /\breplicaSet=([\w-]+)/i.exec(query)?.[1] ?? []);
  return named ?? (urls.some(({ scheme }) => scheme.endsWith('+srv')) ? 'rs0' : undefined);
}

/** Returns undefined if the variable may stay as it is. */
function chooseValue({ role, value }: Setting, server: Server): string | undefined {
  switch (role) {
    case 'url':
      return formatServerUrl(parseUrl(value), server);
    case 'host':
      return hasName(server, value) ? value : server.name;
    case 'port':
      return `${server.port ?? SERVER_PORTS[server.kind]}`;
    case 'password':
      return server.password ?? (server.kind === 'postgres' ? undefined : '');
    case 'user':
    case 'database':
      return server[role];
  }
}

function formatServerUrl(url: ServerUrl | undefined, server: Server): string {
  const { kind, name, user, password = '', database, port = SERVER_PORTS[kind] } = server;
  return formatUrl({
    kind,
    // Neither TLS for Redis nor the SRV records of MongoDB Atlas exist here.
    scheme: url?.scheme.replace(/^rediss$/, 'redis').replace('+srv', '') ?? kind,
    user: encodeURIComponent(user ?? DEFAULT_USERS[kind]),
    password: encodeURIComponent(password),
    host: url !== undefined && hasName(server, url.host) ? url.host : name,
    port: port === SERVER_PORTS[kind] && !url?.port ? '' : `${port}`,
    database: database ?? url?.database ?? (kind === 'postgres' ? kind : ''),
    query: url?.query ?? '',
  });
}
