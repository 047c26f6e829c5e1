/**
 * Leads applications to their servers. A variable changes only if it names a server that is not there, such as a
 * laptop's or one in a cloud, or if it holds a secret password of a server, for which both sides get a stand-in.
 */

import { SERVER_PORTS } from '../../scenario/processes.ts';
import type { ServerName } from '../plan/services.ts';
import { PASSWORD } from '../services/load/hide-secret.ts';
import { formatUrl, parseUrl, type ServerUrl } from '../services/load/server-url.ts';
import {
  type Application,
  addServer,
  type Draft,
  hasName,
  isNameTaken,
  listVariables,
  type Server,
} from './draft.ts';
import type { Folder } from './folder.ts';
import { listMissingVariables } from './missing-variables.ts';
import { listReferences } from './variables.ts';

const ACCOUNT = ['database', 'user', 'password'] as const;
type Part = 'host' | 'port' | (typeof ACCOUNT)[number];
type Parts = Partial<Record<Part, string>>;

/** How an application reaches a server: by a URL, or by variables whose names begin alike. */
interface Address {
  /** Undefined if it is only known to be a database. */
  readonly kind: ServerName | undefined;
  readonly parts: Parts;
  readonly replicaSet?: string | undefined;
  edit(changes: Parts, server: Server): void;
}

const KIND_NAMES: readonly (readonly [RegExp, ServerName | undefined])[] = [
  [/(POSTGRES(QL)?|(^|_)PG)(_?DB)?_*$/i, 'postgres'],
  [/(MYSQL|MARIA)(_?DB)?_*$/i, 'mysql'],
  [/MONGO(_?DB)?_*$/i, 'mongodb'],
  [/(REDIS|VALKEY)_*$/i, 'redis'],
  [/(^|_)(DB|DATABASE|DATASOURCE|SQL|TYPEORM)_*$/i, undefined],
];

const PART_NAMES: Readonly<Record<Part, RegExp>> = {
  host: /(HOST|HOSTNAME|SERVER)$/i,
  port: /PORT$/i,
  user: /(USER|USER_?NAME)$/i,
  password: /(PASS|PASSWORD|PASSWD|PWD)$/i,
  database: /(?<=.)(DB_?NAME|NAME|DATABASE|DB)$/i,
};

const URL_NAMES = {
  postgres: 'DATABASE_URL',
  mysql: 'DATABASE_URL',
  mongodb: 'MONGODB_URI',
  redis: 'REDIS_URL',
};
const DEFAULT_USERS = { postgres: 'postgres', mysql: 'root', mongodb: '', redis: '' };

function setVariable({ env, inherited }: Application, name: string, value: string): void {
  if (env.has(name) || inherited.get(name)?.literal !== value) env.set(name, value);
}

function listAddresses(application: Application): readonly Address[] {
  const variables = [...listVariables(application)].filter(([name]) => !/(^|_)TESTS?(_|$)/i.test(name));
  const urls = variables.flatMap(([name, value]): readonly Address[] => {
    const url = parseUrl(value);
    const write = (text: string): void => setVariable(application, name, text);
    if (url !== undefined) return url.kind === undefined ? [] : [toUrlAddress(url, write)];
    // An example has a placeholder there, or nothing.
    const real = application.inherited.get(name)?.value ?? value;
    const named = /UR[IL]$/i.test(name) && !/[:/=.]/.test(real) && findKind(name.slice(0, -3));
    return named
      ? [{ ...named, parts: { host: '' }, edit: (_, server) => write(formatUsualUrl(server)) }]
      : [];
  });
  const settings = variables.flatMap(([name, value]) =>
    Object.entries(PART_NAMES)
      .filter(([, pattern]) => pattern.test(name) && parseUrl(value) === undefined)
      .flatMap(([part, pattern]) => {
        const prefix = [name.replace(pattern, ''), name.replace(/[^_]*$/, '')].find(findKind);
        return prefix === undefined ? [] : [{ name, value, part: part as Part, prefix }];
      })
      .slice(0, 1),
  );
  const groups = [...new Set(settings.map(({ prefix }) => prefix))].map((prefix): Address => {
    const own = settings.filter((setting) => setting.prefix === prefix);
    return {
      kind: findKind(prefix)?.kind,
      parts: Object.fromEntries(own.map(({ part, value }) => [part, value])),
      edit(changes) {
        for (const { name, part } of own)
          if (changes[part] !== undefined) setVariable(application, name, changes[part]);
      },
    };
  });
  return [...urls, ...groups];
}

function findKind(prefix: string): Pick<Address, 'kind'> | undefined {
  const found = KIND_NAMES.find(([pattern]) => pattern.test(prefix));
  return found && { kind: found[1] };
}

function toUrlAddress(url: ServerUrl, write: (text: string) => void): Address {
  const parameters = new URLSearchParams(url.query);
  const getAccount = (part: 'user' | 'password'): string => parameters.get(part) ?? url[part];
  return {
    kind: url.kind,
    parts: { ...url, user: getAccount('user'), password: getAccount('password') },
    // A cluster of Atlas is a replica set too, and a start seldom shows that transactions are used.
    replicaSet: parameters.get('replicaSet') ?? (url.scheme.endsWith('+srv') ? 'rs0' : undefined),
    edit({ user, password, ...place }, { kind }) {
      // Neither TLS for Redis nor the SRV records of Atlas exist here.
      const edited = {
        ...url,
        ...place,
        scheme: url.scheme.replace(/^rediss$/, 'redis').replace('+srv', ''),
      };
      if (url.port === '' && edited.port === `${SERVER_PORTS[kind]}`) edited.port = '';
      for (const [part, value] of [
        ['user', user],
        ['password', password],
      ] as const) {
        if (value === undefined) continue;
        const text = encodeURIComponent(value);
        if (parameters.has(part))
          edited.query = edited.query.replace(new RegExp(`(?<=(^|&)${part}=)[^&]*`), text);
        else if (!url.scheme.startsWith('jdbc:')) edited[part] = text;
      }
      write(formatUrl(edited));
    },
  };
}

/** Adds the servers that the variables of an application name. One that connects on demand shows none when it starts. */
export function addNamedServers(draft: Draft, application: Application): void {
  for (const { kind, parts } of listAddresses(application))
    if (kind !== undefined && parts.host && !isNameTaken(draft, parts.host) && lacksServer(draft, kind))
      addServer(draft, kind, [`A variable of ${application.name} names it.`]);
}

/** Adds servers for the drivers of an application. Without a URL, many end before they connect. */
export function addDriverServers(draft: Draft, application: Application, project: Folder): void {
  const { drivers } = application;
  const isNamed = (kind: ServerName): boolean =>
    listAddresses(application).some(
      (address) => address.parts.host !== undefined && mayLeadTo(address, kind),
    );
  for (const kind of drivers) {
    if (kind === 'sqlite' || (kind !== 'redis' && drivers.includes('sqlite') && !isNamed(kind))) continue;
    if (lacksServer(draft, kind)) addServer(draft, kind, ['The application has a driver for it.']);
    const server = draft.servers.find((candidate) => candidate.kind === kind);
    if (server === undefined || isNamed(kind)) continue;
    connect(draft, application);
    addAddress(application, server, listMissingVariables(application, project));
  }
}

/** Sets those of some variables that say how to reach a server, or else the usual one. */
function addAddress(application: Application, server: Server, names: readonly string[]): void {
  const { kind, name: host, port = SERVER_PORTS[kind], user = DEFAULT_USERS[kind], password = '' } = server;
  const url = formatUsualUrl(server);
  const env = new Map(names.map((name) => [name, '']));
  for (const address of listAddresses({ ...application, env, inherited: new Map() }))
    if (mayLeadTo(address, kind))
      address.edit({ host, port: `${port}`, user, password, database: server.database ?? user }, server);
  const found = [...env].filter(([, value]) => value !== '');
  for (const [name, value] of found) application.env.set(name, value);
  if (found.length > 0 || listVariables(application).has(URL_NAMES[kind])) return;
  application.env.set(URL_NAMES[kind], url);
  application.comments.push(
    `${URL_NAMES[kind]} is a guess: give ${host} the name by which the code looks for it.`,
  );
}

function lacksServer({ servers }: Draft, kind: ServerName): boolean {
  return servers.every((server) => (server.kind === 'redis') !== (kind === 'redis'));
}

function mayLeadTo(address: Address, kind: ServerName): boolean {
  return address.kind === undefined ? kind !== 'redis' : address.kind === kind;
}

function formatUsualUrl(server: Server): string {
  if (server.kind === 'mysql' || server.kind === 'mongodb') server.database ??= 'app';
  const { kind, name: host, port = '', user = DEFAULT_USERS[kind], password = '', database = user } = server;
  const account = { user: encodeURIComponent(user), password: encodeURIComponent(password) };
  return formatUrl({ kind, scheme: kind, ...account, host, port: `${port}`, database, query: '' });
}

/** A server reads no `envFile`. So a secret of its account becomes a stand-in, there and wherever else it is used. */
export function replaceServerSecrets({ servers, applications }: Draft): void {
  for (const server of servers)
    for (const part of ACCOUNT) {
      const secret = server[part] ?? '';
      if (listReferences(secret).length === 0) continue;
      server[part] = PASSWORD;
      for (const application of applications) {
        application.command = application.command.replaceAll(secret, PASSWORD);
        for (const [name, value] of listVariables(application))
          if (value.includes(secret)) application.env.set(name, value.replaceAll(secret, PASSWORD));
      }
    }
}

/** Completes the servers' accounts from an application's variables, and points those variables at the servers. */
export function connect(
  draft: Draft,
  application: Application,
  servers: readonly Server[] = draft.servers,
): void {
  for (const address of listAddresses(application)) {
    const { host: hostAndPort, password = '' } = address.parts;
    const host = hostAndPort?.replace(/:\d+$/, '');
    const isAbsent = host !== undefined && !isNameTaken(draft, host);
    const candidates = servers.filter(({ kind }) => mayLeadTo(address, kind));
    const server = candidates.find((candidate) => host === undefined || isAbsent || hasName(candidate, host));
    if (server === undefined) continue;
    const isSecret = password === PASSWORD || listReferences(password).length > 0;
    adoptAccount(server, { ...address.parts, ...(isSecret && { password: PASSWORD }) });
    if (server.kind === 'mongodb') server.replicaSet ??= address.replicaSet;
    const { name, kind, port = SERVER_PORTS[kind], user, database } = server;
    const login = { password: server.password ?? '' };
    const place = { host: host === hostAndPort ? name : `${name}:${port}`, port: `${port}` };
    if (isAbsent)
      address.edit({ ...place, ...login, ...(user && { user }), ...(database && { database }) }, server);
    else if (isSecret) address.edit(login, server);
  }
}

function adoptAccount(server: Server, parts: Parts): void {
  // A server with scripts has its own idea of what exists.
  if (server.kind === 'redis' || server.init.length > 0) return;
  for (const part of ACCOUNT) {
    const value = parts[part];
    // MongoDB has no default user.
    if (!value || (part === 'password' && server.kind === 'mongodb' && server.user === undefined)) continue;
    if (/^[\w.-]{1,63}$/.test(value)) server[part] ??= value;
    // A placeholder such as <user>.
    else if (part !== 'password') server[part] ??= 'app';
  }
}
