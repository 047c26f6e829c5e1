import { basename, dirname } from 'node:path';
import { badInput } from '../../../base/os/user-error.ts';
import { quoteWord } from '../../../systems/process/command-words.ts';
import {
  findInstalled,
  type Recipe,
  type RecipeSettings,
  tryFindInstalled,
  waitForServer,
} from './recipe.ts';

const MARIADB = { apt: 'mariadb-server', dnf: 'mariadb-server', conda: 'mysql-server mysql-client' };
const MYSQL = { conda: MARIADB.conda };

/** Fewer threads and bytes than by default. InnoDB still syncs each commit. `loose` marks what only some versions know. */
const SETTINGS = `[mysqld]
datadir = /srv/data
socket = /run/mysqld/mysqld.sock
pid_file = /run/mysqld/mysqld.pid
bind_address = 0.0.0.0
skip_name_resolve
character_set_server = utf8mb4
performance_schema = OFF
innodb_buffer_pool_size = 32M
innodb_log_buffer_size = 2M
innodb_buffer_pool_load_at_startup = OFF
innodb_buffer_pool_dump_at_shutdown = OFF
innodb_use_native_aio = OFF
innodb_read_io_threads = 2
innodb_write_io_threads = 2
innodb_purge_threads = 1
innodb_temp_data_file_path = ibtmp1:12M:autoextend
key_buffer_size = 1M
`;
const MARIADB_SETTINGS = `innodb_log_file_size = 8M
innodb_flush_method = fsync
aria_pagecache_buffer_size = 1M
skip_ssl
`;
/** TLS ends before the server, which would refuse a password of caching_sha2_password that it takes for unencrypted. */
const MYSQL_SETTINGS = `innodb_flush_method = fsync
loose_innodb_redo_log_capacity = 8M
loose_mysqlx = OFF
loose_mysql_native_password = ON
loose_auto_generate_certs = OFF
tls_version =
skip_log_bin
`;

/** Without a flavor, MariaDB, or MySQL if only that is installed. `user` and `root` have all privileges, and the same password. */
export function getMysqlRecipe(settings: RecipeSettings): Recipe {
  const { user = 'root', database, password = '', port, flavor = findFlavor() } = settings;
  const isMariadb = flavor === 'mariadb';
  const server = isMariadb ? findInstalled(['mariadbd'], MARIADB) : findMysql();
  const client = isMariadb
    ? findInstalled(['mariadb'], MARIADB)
    : findInstalled(['mysql'], MYSQL, dirname(server));
  const installer = isMariadb ? findInstalled(['mariadb-install-db'], MARIADB) : server;
  const options = '--defaults-file=/srv/settings';
  const connect = `${quoteWord(client)} --no-defaults --default-character-set=utf8mb4 -S "$MYSQL_UNIX_PORT" -u root`;
  const variables = { DATABASE: database ?? '', USER: user, PASSWORD: password, ROOT_PASSWORD: password };
  const users = [...new Set(['root', user])];
  const command = [server, '--defaults-file=/srv/data/my.cnf', `--port=${port}`];
  const logins = users.map((name) => [
    client,
    '--no-defaults',
    // Beside a MySQL without its client, `mysql` may be a link to that of MariaDB, which has other options.
    ...(basename(client) === 'mariadb' ? ['--skip-ssl'] : ['--ssl-mode=DISABLED', '--get-server-public-key']),
    '-h127.0.0.1',
    `-P${port}`,
    `--user=${name}`,
    `--password=${password}`,
    '-eDO 1',
  ]);
  return {
    programs: [server, client, installer],
    files: {
      settings: SETTINGS + (isMariadb ? MARIADB_SETTINGS : MYSQL_SETTINGS),
      'accounts.sql': formatAccounts(users, password, database),
    },
    create: [
      `${quoteWord(installer)} ${options} ${isMariadb ? '--auth-root-authentication-method=normal --skip-test-db --skip-name-resolve' : '--initialize-insecure'} >&2`,
      `${quoteWord(server)} ${options} --skip-networking 2>server.log & server=$!`,
      waitForServer(`${connect} -e 'DO 1' 2>/dev/null`, 'server.log'),
      `MYSQL_PWD= ${connect} <accounts.sql`,
      'export MYSQL_PWD="$MYSQL_ROOT_PASSWORD"',
    ],
    runners: {
      '.sql': (file) => `${connect} ${database === undefined ? '' : '-D "$MYSQL_DATABASE" '}<${file}`,
    },
    stop: ['kill "$server"', 'wait "$server"', 'cp /srv/settings /srv/data/my.cnf'],
    initEnv: {
      MYSQL_UNIX_PORT: '/run/mysqld/mysqld.sock',
      ...Object.fromEntries(
        Object.entries(variables).flatMap(([name, value]) => [
          [`MYSQL_${name}`, value],
          [`MARIADB_${name}`, value],
        ]),
      ),
    },
    ...(settings.flavor === 'mysql' && password !== ''
      ? startWithLogins(command, logins)
      : { command, readyOutput: 'ready for connections' }),
  };
}

/** Once a user has logged in, caching_sha2_password accepts a hash, and so asks no client with TLS for the password itself. */
function startWithLogins(
  command: readonly string[],
  logins: readonly (readonly string[])[],
): Pick<Recipe, 'command' | 'readyOutput'> {
  const readyOutput = 'ready for logins';
  const logIn = logins.map((words) => `${words.map(quoteWord).join(' ')}`).join('; ');
  const script = `f=/run/mysqld/mysqld.sock; rm -f $f; (until [ -e $f ]; do sleep 0.2; done; ${logIn}; echo ${readyOutput}) & exec "$@"`;
  return { command: ['/bin/sh', '-c', script, 'sh', ...command], readyOutput };
}

function findFlavor(): 'mariadb' | 'mysql' {
  return tryFindInstalled(['mariadbd']) === undefined && tryFindInstalled(['mysqld']) !== undefined
    ? 'mysql'
    : 'mariadb';
}

function findMysql(): string {
  const server = findInstalled(['mysqld'], MYSQL);
  if (basename(server) !== 'mariadbd') return server;
  throw badInput(
    `mysqld is a link to MariaDB; put MySQL before it in PATH, and if it is missing, install it with: conda install -c conda-forge ${MYSQL.conda}`,
  );
}

function formatAccounts(users: readonly string[], password: string, database: string | undefined): string {
  const identified = `IDENTIFIED BY ${quoteText(password)}`;
  return [
    // An account for 127.0.0.1 would take precedence over that for any host.
    "DELETE FROM mysql.user WHERE user = 'root' AND host <> 'localhost'",
    'FLUSH PRIVILEGES',
    `ALTER USER root@localhost ${identified}`,
    ...users.flatMap((user) => [
      `CREATE USER ${quoteText(user)}@'%' ${identified}`,
      `GRANT ALL ON *.* TO ${quoteText(user)}@'%' WITH GRANT OPTION`,
    ]),
    ...(database === undefined
      ? []
      : [`CREATE DATABASE IF NOT EXISTS \`${database.replaceAll('`', '``')}\``]),
    '',
  ].join(';\n');
}

function quoteText(text: string): string {
  return `'${text.replaceAll(/['\\]/g, '$&$&')}'`;
}
