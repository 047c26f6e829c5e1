/** What stands in for the well-known images. No image is ever run. */
import type { ServerName } from '../../sim/scenario/services.ts';
import type { ComposeService } from './compose-file.ts';
import { findInProject } from './container.ts';
import type { Server } from './draft.ts';
import type { Folder } from './folder.ts';
import { readEnvFiles } from './variables.ts';

const SERVER_IMAGES: readonly (readonly [RegExp, ServerName])[] = [
  [/^(postgres|postgresql|postgis|pgvector|timescaledb(-ha)?)$/, 'postgres'],
  [/^(mysql|mysql-server|mariadb|percona|percona-server)$/, 'mysql'],
  [/^(mongo|mongodb|mongodb-community-server)$/, 'mongodb'],
  [/^(redis|redis-stack|redis-stack-server|redismod|valkey|keydb)$/, 'redis'],
];

/** Servers that run without a configuration. */
const COMMAND_IMAGES: Readonly<Record<string, { readonly command: string; readonly port: number }>> = {
  memcached: { command: 'memcached', port: 11_211 },
  nats: { command: 'nats-server', port: 4222 },
  etcd: {
    command: 'etcd --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://0.0.0.0:2379',
    port: 2379,
  },
};

const TOOL_IMAGE =
  /admin|-(express|commander|ui|exporter)$|insight|^(grafana|prometheus|kibana|portainer.*|watchtower)$/;

/** Returns `postgres` for `docker.io/library/postgres:16`. */
function getImageName(image: string): string {
  return image.replace(/@.*/, '').replace(/.*\//, '').replace(/:.*/, '');
}

export function findImageCommand(
  image: string,
): { readonly command: string; readonly port: number } | undefined {
  const name = getImageName(image);
  return Object.hasOwn(COMMAND_IMAGES, name) ? COMMAND_IMAGES[name] : undefined;
}

export function isProxy(image: string): boolean {
  return /^(nginx.*|traefik|caddy|haproxy|httpd)$/.test(getImageName(image));
}

/** Says why an image is not run, and what to put in its place. */
export function explainImage(image: string, port: number | undefined): string {
  const name = getImageName(image);
  if (TOOL_IMAGE.test(name)) return `${name} is a tool for people`;
  if (isProxy(image)) return `${name} is a proxy, and a client can call the services behind it`;
  const fields = `{ command: ...${port === undefined ? '' : `, port: ${port}`} }`;
  return `Orrery runs no image. If it is needed, install ${name || 'it'} or write a stub, and add it with ${fields}`;
}

/** Reads a database or cache from the variables that its official image and Bitnami's document. */
export function readServer(
  project: Folder,
  service: ComposeService,
): Omit<Server, 'name' | 'aliases'> | undefined {
  const { container } = service;
  const kind = SERVER_IMAGES.find(([pattern]) => pattern.test(getImageName(container.image)))?.[1];
  // The same images also run clients, such as a script that loads data.
  if (
    kind === undefined ||
    /\b(psql|mongosh|mongoimport|mongorestore|redis-cli)\b/.test(container.entrypoint + container.command)
  )
    return undefined;
  const inherited = readEnvFiles(project, service.envFiles);
  const get = (...names: readonly string[]): string | undefined =>
    names.map((name) => container.env.get(name) ?? inherited.get(name)?.value).find((value) => value);
  const port =
    Number(/(?:--port[ =]|-p )(\d+)/.exec(container.command)?.[1] ?? get('PGPORT', 'MYSQL_TCP_PORT')) ||
    undefined;
  const comments = [`In place of the image ${container.image}.`];
  return { kind, comments, port, init: listInitFiles(service), ...readAccount(kind, get, container.command) };
}

function readAccount(
  kind: ServerName,
  get: (...names: readonly string[]) => string | undefined,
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
      return { password: /--requirepass[ =]["']?([^\s"'$]+)/.exec(command)?.[1] ?? get('REDIS_PASSWORD') };
  }
}

const INIT_FOLDER = '/docker-entrypoint-initdb.d';

/** Lists the scripts that the image would run in a new database, in their order. */
function listInitFiles({ container }: ComposeService): readonly string[] {
  const mounted = container.mounts.flatMap(({ target }) =>
    target.startsWith(`${INIT_FOLDER}/`) ? [target.slice(INIT_FOLDER.length + 1)] : [],
  );
  const names = [...new Set([...(findInProject(container, INIT_FOLDER)?.list() ?? []), ...mounted])];
  return names
    .filter((name) => /\.(sql|sql\.gz|js|sh)$/.test(name))
    .sort()
    .flatMap((name) => findInProject(container, `${INIT_FOLDER}/${name}`)?.path ?? []);
}
