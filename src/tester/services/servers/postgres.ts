import { dirname } from 'node:path';
import type { ProcessPlan } from '../../plan/services.ts';
import { findInstalled, type Recipe, type RecipeSettings } from './recipe.ts';

const READY_OUTPUT = 'database system is ready to accept';

const PACKAGE = { apt: 'postgresql', dnf: 'postgresql-server', conda: 'postgresql' };

/** Fewer processes, wake-ups and bytes than by default. Syncs and commits stay as they are. */
const SETTINGS = `
listen_addresses = '*'
unix_socket_directories = '/run/postgresql'
shared_buffers = 16MB
huge_pages = off
jit = off
autovacuum = off
max_logical_replication_workers = 0
bgwriter_delay = 10s
`;

/** After a crash, one call syncs the folder, and not one for each of its thousand files. Since version 14. */
const FAST_RECOVERY = 'recovery_init_sync_method';

/** A power failure during the start can leave the lock file without a line. PostgreSQL then refuses to start. */
const START =
  'f=data/postmaster.pid; [ ! -e $f ] || read -r _ <$f || { rm $f; echo removed a damaged postmaster.pid; }; exec "$@"';

/** As in the Docker image, `user` is the superuser, and also names the database by default. */
export function getPostgresRecipe(settings: RecipeSettings): Recipe {
  const { user = 'postgres', database = user, password = '', port } = settings;
  // Debian's `psql` in PATH is a script that looks for the machine's own clusters.
  const server = findInstalled(['postgres'], PACKAGE);
  const tools = ['initdb', 'pg_ctl', 'psql'].map((name) => findInstalled([name], PACKAGE, dirname(server)));
  const method = password === '' ? 'trust' : 'scram-sha-256';
  return {
    programs: [server, ...tools],
    files: { settings: SETTINGS, password },
    create: [
      `initdb -D data -U "$PGUSER" -E UTF8 --locale=C.UTF-8 --wal-segsize=1 --no-sync --auth-local=trust --auth-host=${method}${password === '' ? '' : ' --pwfile=password'}`,
      'cat settings >>data/postgresql.conf',
      `if grep -q ${FAST_RECOVERY} data/postgresql.conf; then echo ${FAST_RECOVERY} = syncfs >>data/postgresql.conf; fi`,
      `printf 'host %s all all ${method}\\n' all replication >>data/pg_hba.conf`,
      `pg_ctl -D data -o '-c listen_addresses= -c fsync=off' -l server.log start || { cat server.log >&2; exit 1; }`,
      ...(database === 'postgres'
        ? []
        : [`echo 'CREATE DATABASE :"name"' | psql -X -v ON_ERROR_STOP=1 -v name="$PGDATABASE" -d postgres`]),
    ],
    runners: { '.sql': (file) => `psql -X -q -v ON_ERROR_STOP=1 -f ${file}` },
    stop: ['pg_ctl -D /srv/data stop'],
    initEnv: {
      PGHOST: '/run/postgresql',
      PGDATA: '/srv/data',
      PGUSER: user,
      PGDATABASE: database,
      POSTGRES_USER: user,
      POSTGRES_DB: database,
      POSTGRES_PASSWORD: password,
    },
    command: ['/bin/sh', '-c', START, 'sh', server, '-D', 'data', '-p', `${port}`],
    // A standby says "read-only connections".
    readyOutput: READY_OUTPUT,
  };
}

/** PostgreSQL listens before it accepts connections, also where the user's own command starts it. */
export function withPostgresReadiness(plan: ProcessPlan): ProcessPlan {
  const isPostgres = plan.command !== undefined && /^(?:\S*\/)?postgres\s/.test(plan.command);
  return isPostgres && plan.ready === undefined ? { ...plan, ready: { output: READY_OUTPUT } } : plan;
}
