/** Scenarios with real servers. Their files are in this folder. */
import { cpSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { repositoryRoot } from '../../../../tidy/repository.ts';
import { createFiles } from '../files/run-command.ts';

export const SERVER_FILES = join(repositoryRoot, 'test/tester/services/native/servers');

export interface Database {
  /** A shell command that succeeds if it is installed. */
  readonly needs: string;
  readonly client: string;
  readonly app: {
    readonly command: string;
    readonly prepare?: string;
    readonly hosts?: number;
    readonly env?: object;
  };
  /** How long it may take to start, in ms. */
  readonly startsIn: number;
}

function etcd(hosts: number): Database {
  const MEMBERS = Array.from(
    { length: hosts },
    (_, index) => `app${index + 1}=http://app${index + 1}:2380`,
  ).join();
  const app = { command: 'sh etcd.sh', hosts, env: { MEMBERS } };
  return { needs: 'etcd --version', client: 'etcd.mjs', app, startsIn: 2500 };
}

/** Each acknowledges a write only when that is durable. */
export const DATABASES = {
  Redis: {
    needs: 'redis-server --version',
    client: 'redis.mjs',
    app: { command: 'redis-server --appendonly yes --appendfsync always' },
    startsIn: 500,
  },
  PostgreSQL: {
    needs: 'pg_config --version',
    client: 'postgresql.mjs',
    app: { prepare: 'initdb -D pgdata -U postgres -A trust', command: 'postgres -D pgdata' },
    startsIn: 1500,
  },
  MariaDB: {
    needs: 'mariadb-install-db --help | grep -q datadir',
    client: 'mariadb.mjs',
    app: {
      prepare:
        'mariadb-install-db --no-defaults --datadir=/srv/data --innodb-log-file-size=4M --skip-test-db',
      command: 'mariadbd --no-defaults --datadir=/srv/data --innodb-log-file-size=4M --skip-grant-tables',
    },
    startsIn: 1000,
  },
  MongoDB: {
    needs: 'mongod --version',
    client: 'mongodb.mjs',
    app: { prepare: 'mkdir data', command: 'mongod --dbpath data --bind_ip_all' },
    startsIn: 2000,
  },
  etcd: etcd(1),
  'etcd with three members': etcd(3),
} satisfies Record<string, Database>;

/** Returns a scenario in which all hosts of a database lose power while a client counts; see `counter.mjs`. */
export function planPowerFailure({ app, client, startsIn }: Database, seed: number): object {
  const at = startsIn + 400 + ((seed * 37) % 300);
  const until = at + 100;
  const env = { CRASH: `${at}`, RESTART: `${until + startsIn}` };
  return {
    services: { app },
    clients: { client: { file: client, start: startsIn, env } },
    faults: Array.from({ length: app.hosts ?? 1 }, (_, index) => ({ at, until, crash: `app${index + 1}` })),
    end: until + startsIn + 500,
  };
}

/** Copies the files to a new project, whose path is the longer the larger `depth` is. */
export function checkOut(t: ExecutionContext, depth = 0): string {
  const folder = join(createFiles(t, {}), 'checkout/'.repeat(depth));
  cpSync(SERVER_FILES, folder, { recursive: true });
  symlinkSync(join(repositoryRoot, 'node_modules'), join(folder, 'node_modules'));
  return folder;
}

export function listClientLines(printed: readonly string[]): readonly string[] {
  return printed.filter((line) => line.startsWith('client1: ')).map((line) => line.slice('client1: '.length));
}
