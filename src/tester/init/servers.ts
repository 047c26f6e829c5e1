/** Reads a database or cache from its command, and the variables that its official image and Bitnami's document. */

import { splitCommand } from '../../systems/process/command-words.ts';
import type { ServerName } from '../plan/services.ts';
import { PASSWORD } from '../services/load/hide-secret.ts';
import { type Container, findInProject } from './container.ts';
import type { Server } from './draft.ts';
import { findServerKind } from './images.ts';
import { needsShell, unwrapShell } from './shell-line.ts';
import { listReferences } from './variables.ts';

const INIT_FOLDER = '/docker-entrypoint-initdb.d';
const SERVER_PROGRAM =
  /^(\S*docker-entrypoint\.sh ?)?((\S*\/)?(postgres|mysqld|mariadbd|mongod|\S+-server)( |$))?/;
/** Options that are fields of the scenario, or that the simulated network makes needless. */
const REPLACED_OPTION =
  /^(-p|--(port|replSet|requirepass|auth|bind[\w-]*)|-c (port|listen_addresses))([ =]|$)/;
/** Options that need files or plug-ins of the image, or hide the line by which a server says that it is ready. */
const IMAGE_OPTION =
  /(^|[ =])\/|\.conf$|ssl|tls|preload_libraries|logging_collector|authentication|native.password|_0900_|^--(user|fork|quiet|smallfiles|nojournal|daemonize|mysqlx)\b/;
const SERVER_VARIABLE = /^(POSTGRES|MYSQL|MARIADB|MONGO|REDIS|TZ$|PGTZ$)(?!.*(PASSWORD|HOST|PORT|UR[IL]))/;

type GetVariable = (...names: readonly string[]) => string | undefined;

export function readServer(container: Container): Omit<Server, 'name' | 'aliases'> | undefined {
  const { image, env, mounts } = container;
  const kind = findServerKind(image);
  const { line } = unwrapShell(`${container.entrypoint} ${container.command}`);
  // The same images also run clients, such as a script that loads data.
  if (
    kind === undefined ||
    /^(?!.*\bmongod\b).*\b(psql|mongosh|mongoimport|mongorestore|redis-cli)\b/s.test(line)
  )
    return undefined;
  const read = new Set<string>();
  const get: GetVariable = (...names) => {
    for (const name of names) read.add(name).add(`${name}_FILE`);
    return names.map((name) => (env.has(`${name}_FILE`) ? PASSWORD : env.get(name))).find((value) => value);
  };
  const port =
    Number(/(?:\bport[ =]|-p )(\d+)/.exec(line)?.[1] ?? get('PGPORT', 'MYSQL_TCP_PORT')) || undefined;
  const account = readAccount(kind, get, line);
  const options = listOptions(line).filter((words) => !REPLACED_OPTION.test(words.join(' ')));
  const isUsable = (words: readonly string[]): boolean => {
    const text = words.join(' ');
    return text.startsWith('-') && !IMAGE_OPTION.test(text) && listReferences(text).length === 0;
  };
  const unused = [
    ...options.filter((words) => !isUsable(words)).map((words) => words.join(' ')),
    ...[...env.keys()].filter((name) => SERVER_VARIABLE.test(name) && !read.has(name)),
    ...mounts.flatMap(({ source, target }) =>
      target.startsWith(INIT_FOLDER) ? [] : [`${source.path} at ${target}`],
    ),
  ];
  const comments = [`In place of the image ${image}.`];
  if (unused.length > 0)
    comments.push(`Not used; put settings that matter into its arguments: ${unused.join(', ')}`);
  return {
    kind,
    comments,
    port,
    init: listInitFiles(container),
    args: options.filter(isUsable).flat(),
    ...account,
  };
}

/** Returns each option of a server's command together with its values. A script stays in one piece. */
function listOptions(line: string): readonly (readonly string[])[] {
  if (needsShell(line)) return [[`the script ${line}`]];
  const options: string[][] = [];
  const rest = line.replace(SERVER_PROGRAM, '');
  for (const word of rest === '' ? [] : splitCommand(rest)) {
    if (/^-\D/.test(word) || options.length === 0) options.push([]);
    options.at(-1)?.push(word);
  }
  return options;
}

function readAccount(
  kind: ServerName,
  get: GetVariable,
  command: string,
): Pick<Server, 'database' | 'user' | 'password' | 'replicaSet'> {
  switch (kind) {
    case 'postgres': {
      const user = get('POSTGRES_USER', 'POSTGRESQL_USERNAME');
      const database = get('POSTGRES_DB', 'POSTGRESQL_DATABASE') ?? user;
      return { database, user, password: get('POSTGRES_PASSWORD', 'POSTGRESQL_PASSWORD') };
    }
    case 'mysql': {
      const getField = (name: string): string | undefined => get(`MYSQL_${name}`, `MARIADB_${name}`);
      const user = getField('USER') ?? 'root';
      const password = getField(user === 'root' ? 'ROOT_PASSWORD' : 'PASSWORD');
      return { database: getField('DATABASE'), user, password };
    }
    case 'mongodb':
      return {
        database: get('MONGO_INITDB_DATABASE', 'MONGODB_DATABASE'),
        user: get('MONGO_INITDB_ROOT_USERNAME', 'MONGODB_USERNAME'),
        password: get('MONGO_INITDB_ROOT_PASSWORD', 'MONGODB_PASSWORD'),
        replicaSet: /--replSet[ =]\W?([\w-]+)/.exec(command)?.[1] ?? get('MONGODB_REPLICA_SET_NAME'),
      };
    case 'redis':
      return {
        password:
          /--requirepass[ =]["']?(\$\{envFile[^}]*\}|[^\s"'$]+)/.exec(command)?.[1] ?? get('REDIS_PASSWORD'),
      };
  }
}

/** Lists the scripts that the image would run in a new database, in their order. */
function listInitFiles(container: Container): readonly string[] {
  const mounted = container.mounts.flatMap(({ target }) =>
    target.startsWith(`${INIT_FOLDER}/`) ? [target.slice(INIT_FOLDER.length + 1)] : [],
  );
  const names = [...new Set([...(findInProject(container, INIT_FOLDER)?.list() ?? []), ...mounted])];
  return names
    .filter((name) => /\.(sql|sql\.gz|js|sh)$/.test(name))
    .sort()
    .flatMap((name) => findInProject(container, `${INIT_FOLDER}/${name}`)?.path ?? []);
}
