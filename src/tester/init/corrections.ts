/** Corrects a draft by what its start has shown. Each rule changes the draft, and yields what it has changed. */

import { SERVER_PORTS } from '../../scenario/processes.ts';
import type { ServerName } from '../plan/services.ts';
import { readStack } from './application.ts';
import { connect } from './connections.ts';
import { addServer, type Draft, isNameTaken, type Server, type Service } from './draft.ts';
import type { Folder } from './folder.ts';
import { addMailServer, connectMail, MAIL_PORTS } from './mail.ts';
import { listMissingVariables, makeUpSetting } from './missing-variables.ts';
import type { ObservedConnection, ObservedStart } from './observed-start.ts';
import { findSchemaFiles } from './schema-files.ts';

type Changes = Iterable<readonly [Pick<Service, 'name' | 'comments'>, string]>;
type Problem = 'login' | 'no-login' | 'database' | 'table' | 'standalone';

/** By the error codes in the servers' manuals. */
const PROBLEMS: Readonly<Record<ServerName, Readonly<Record<string, Problem>>>> = {
  postgres: { '28000': 'login', '28P01': 'login', '3D000': 'database', '42P01': 'table' },
  mysql: { 1045: 'login', 1698: 'login', 1049: 'database', 1146: 'table' },
  // 40573 is for change streams what 20 is for transactions.
  mongodb: { 13: 'no-login', 18: 'login', 20: 'standalone', 40573: 'standalone' },
  redis: { NOAUTH: 'no-login' },
};
export const LOCAL_HOSTS = ['localhost', '127.0.0.1'];
const ANY_MYSQL_LOGIN = '--skip-grant-tables';

/** Returns the changes, which also become comments. */
export function correctDraft(draft: Draft, start: ObservedStart, project: Folder): readonly string[] {
  const changes = [...correctServers(draft, start), ...correctAccounts(draft, start)];
  // An application that cannot reach its database has had no chance to create tables.
  if (changes.length === 0) changes.push(...correctTables(draft, start, project));
  changes.push(...correctPorts(draft, start), ...correctClient(draft, start));
  if (changes.length === 0) changes.push(...correctWorkers(draft, start));
  if (changes.length === 0) changes.push(...correctVariables(draft, start, project));
  for (const [{ comments }, text] of changes) comments.push(`After a start: ${text}.`);
  return changes.map(([{ name }, text]) => `${name}: ${text}`);
}

function* correctServers(draft: Draft, { connections, unknownNames, hasSucceeded }: ObservedStart): Changes {
  const unused = draft.servers.filter(({ name }) =>
    connections.every(({ server, isRefused }) => server !== name || isRefused),
  );
  for (const { client, server: target, port, isRefused } of connections) {
    if (!isRefused || draft.servers.some((server) => (server.port ?? SERVER_PORTS[server.kind]) === port))
      continue;
    const kind = (Object.keys(SERVER_PORTS) as ServerName[]).find((name) => SERVER_PORTS[name] === port);
    const moved = unused.find((server) => server.name === target || server.kind === kind);
    if (moved !== undefined) {
      moved.port = port;
      yield [moved, `port ${port}, since ${client} connects there`];
    } else if (kind !== undefined) {
      const server = addServer(draft, kind, []);
      for (const application of draft.applications) connect(draft, application, [server]);
      yield [server, `added ${kind}, since ${client} connects to port ${port}`];
    } else if (MAIL_PORTS.includes(port) && draft.mailServers.length === 0)
      yield [addMailServer(draft, []), `added smtp, since ${client} connects to port ${port}`];
  }
  // With several of either, nothing shows which name means which server. A domain is more likely that of an API.
  const names = unknownNames.filter(
    (name) => (hasSucceeded ? /^[a-z][\w-]*$/ : /^[a-z][\w.-]*$/).test(name) && !draft.leftOut.has(name),
  );
  const [server] = unused;
  if (server === undefined || unused.length > 1 || names.length !== 1) return;
  server.aliases = [...server.aliases, ...names];
  yield [server, `the alias ${names}, since that name is looked up and nothing connects here`];
}

function findProblem(
  { name, kind }: Server,
  { connections }: ObservedStart,
  problem: Problem,
): ObservedConnection | undefined {
  return connections
    .map((connection) => ({
      ...connection,
      errors: connection.errors.filter(({ code }) => PROBLEMS[kind][code] === problem),
    }))
    .find(({ server, errors }) => server === name && errors.length > 0);
}

function* correctAccounts({ servers }: Draft, start: ObservedStart): Changes {
  for (const server of servers) {
    const refused = findProblem(server, start, 'login')?.login;
    const database = (refused ?? findProblem(server, start, 'database')?.login)?.database;
    if (database !== undefined && database !== server.database) {
      server.database = database;
      yield [server, `the database ${database}, since a login asks for it`];
    }
    if (refused === undefined && findProblem(server, start, 'login'))
      noteOnce(server, 'It has refused a login: give it the user and password of the application.');
    // A login shows only a hash of its password.
    if (refused !== undefined && !server.args.includes(ANY_MYSQL_LOGIN)) {
      Object.assign(server, { user: refused.user || undefined, password: undefined });
      if (server.kind === 'mysql') server.args = [...server.args, ANY_MYSQL_LOGIN];
      yield [server, `the user ${refused.user} with any password, since that login was refused`];
    }
    if (server.password !== undefined && findProblem(server, start, 'no-login')) {
      Object.assign(server, { user: undefined, password: undefined });
      yield [server, 'no password, since the application does not log in'];
    }
    if (server.replicaSet === undefined && findProblem(server, start, 'standalone')) {
      server.replicaSet = 'rs0';
      yield [server, 'a replica set, since a command needs one'];
    }
  }
}

function* correctTables({ servers, applications }: Draft, start: ObservedStart, project: Folder): Changes {
  for (const server of servers) {
    if (server.init.length > 0 || (server.kind !== 'postgres' && server.kind !== 'mysql')) continue;
    const missing = findProblem(server, start, 'table');
    const isFilled = start.connections.some(
      (connection) => connection.server === server.name && connection.createsTables,
    );
    // A migration tool finds its own table missing, and then creates it.
    if (start.hasSucceeded ? isFilled : missing === undefined) continue;
    const table = missing?.errors[0]?.tables[0];
    const reason = table === undefined ? 'nothing creates tables' : `the table ${table} is missing`;
    const owner = applications.find(
      ({ name, migration }) => name === missing?.client && migration === undefined,
    );
    const script = owner && readStack(project.open(owner.cwd))?.setUpScript;
    if (owner !== undefined && script !== undefined) {
      owner.migration = script;
      yield [owner, `${script} runs first, since ${reason}`];
      continue;
    }
    server.init = findSchemaFiles(project, table);
    if (server.init.length > 0) yield [server, `init files, since ${reason}`];
    else if (!isFilled)
      noteOnce(server, 'Its start created no table. If tables are needed, add init files or a migration.');
  }
}

function noteOnce({ comments }: Service, text: string): void {
  if (!comments.includes(text)) comments.push(text);
}

function* correctPorts({ applications }: Draft, { ports }: ObservedStart): Changes {
  for (const application of applications) {
    const listened = ports.get(application.name) ?? [];
    if (listened.length === 0 || listened.includes(application.port ?? 0)) continue;
    // A debugger listens before the application does.
    application.port = listened.at(-1);
    yield [application, `port ${application.port}, since it listens there`];
  }
}

function* correctClient(draft: Draft, { statuses: [status, ...others] }: ObservedStart): Changes {
  const host = LOCAL_HOSTS[others.findIndex((other) => other !== status)];
  if (host === undefined || draft.clientHost !== undefined) return;
  draft.clientHost = host;
  yield [
    { name: 'client', comments: draft.comments },
    `requests go to ${host}, since the application refuses its own name`,
  ];
}

function* correctWorkers({ applications }: Draft, { ports, failed }: ObservedStart): Changes {
  if (failed !== undefined) return;
  for (const application of applications) {
    const { name, port, mustListen } = application;
    const hasOtherServer = applications.some(
      (other) => other !== application && other.isOwn && other.port !== undefined,
    );
    if (port === undefined || mustListen || ports.get(name)?.length !== 0 || !hasOtherServer) continue;
    application.port = undefined;
    yield [application, 'no port, since it does not listen'];
  }
}

/** After a process has failed, makes up the missing secrets, and the other variables that its output names. */
function* correctVariables(draft: Draft, { failed, outputs }: ObservedStart, project: Folder): Changes {
  if (failed === undefined) return;
  const { applications } = draft;
  const words = new Set(outputs.get(failed)?.split(/\W+/));
  const application =
    applications.find(({ name }) => name === failed) ??
    applications.find(({ migration }) => migration && !isNameTaken(draft, failed));
  if (application === undefined) return;
  const { cwd, files, mounts } = application;
  const hasEnvFile = project.open(cwd).hasFile('.env') || '.env' in { ...files, ...mounts };
  if (!hasEnvFile && /(?<!\w)\.env(?![\w.-])/.test(outputs.get(failed) ?? '')) {
    // Its variables are in the environment already.
    application.files = { ...files, '.env': '' };
    yield [application, 'an empty .env, since it fails without that file'];
  }
  const names = listMissingVariables(application, project).filter(
    (name) => /SECRET/.test(name) || (name.includes('_') && words.has(name)),
  );
  for (const name of names) application.env.set(name, makeUpSetting(name));
  connectMail(draft, application);
  if (names.length > 0)
    yield [application, `made-up values for ${names.join(', ')}, since it fails and they have none`];
}
