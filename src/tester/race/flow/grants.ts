/** Finds the role of an account in the simulated database, and changes it. Names only choose what is tried. */

import type { DatabasePlan } from '../../plan/services.ts';
import { toShownPath } from '../../services/native/project.ts';
import type { StoredTable, StoreReader } from '../../services/readers/reader.ts';
import { openSqlite } from '../../services/readers/sqlite.ts';
import { unlessRefused } from '../../services/readers/wire.ts';
import type { Row } from '../../services/traffic/stored-data.ts';
import type { Session } from '../play/session.ts';
import { withReader } from '../stores/read-stores.ts';
import { listDatabases } from './databases.ts';
import type { Scalar } from './description.ts';
import { toWords } from './known-values.ts';
import { formatSqliteCommands, type SqliteWatch } from './sqlite.ts';
import type { Grant, User } from './step.ts';

const MAX_ROWS = 1000;
const MAX_GRANTS = 8;
const COMMAND_TIMEOUT_MS = 10_000;
const FLAG = /\b(?:admin|isadmin|staff|superuser|moderator|manager|seller)\b/;
const ROLE = /(?:roles?|type|level|permissions?|group)(?: id)?$/;
const FALSE = [null, 'f', 'false', '0'];
const ROLE_NAMES = ['admin', 'ADMIN', 'Admin'];

type Dialect = DatabasePlan['use'] | 'sqlite';
type Changes = Readonly<Record<string, Scalar | readonly Scalar[]>>;

interface RowUpdate {
  readonly table: StoredTable;
  readonly changes: Changes;
  readonly where: Changes;
}

/** @param watches by host */
export function listGrants(
  session: Session,
  user: User,
  watches: ReadonlyMap<number, SqliteWatch>,
): readonly Grant[] {
  const ofServers = listDatabases(session).flatMap(([store, server]) =>
    (unlessRefused(() => withReader(session, store, (reader) => listUpdates(reader, user))) ?? []).map(
      ({ table, changes, where }): Grant => ({
        kind: 'server',
        server,
        port: store.port,
        database: table.database,
        command: formatUpdate(server.use, table.path, changes, where),
      }),
    ),
  );
  const ofFiles = [...watches].flatMap(([host, watch]) => listSqliteGrants(session, user, host, watch));
  return [...ofServers, ...ofFiles].slice(0, MAX_GRANTS);
}

function listSqliteGrants(session: Session, user: User, host: number, watch: SqliteWatch): readonly Grant[] {
  const plan = session.scenario.hosts[host - 1]?.process;
  // The owner's `ready` check leaves no place for the trigger.
  const folder = plan?.ready === undefined ? session.world.host(host).node?.folderPath : undefined;
  if (plan === undefined || folder === undefined) return [];
  return (unlessRefused(() => listUpdates(openSqlite(folder), user)) ?? []).flatMap(
    ({ table, changes, where }): readonly Grant[] => {
      const file = toShownPath(`/${table.database}`, watch.workingFolder);
      const name = quoteName('sqlite', table.path);
      const command = formatUpdate('sqlite', name, changes, where);
      const commands = formatSqliteCommands(file, name, formatPairs('sqlite', where), command);
      return commands ? [{ kind: 'sqlite', service: plan.service, host, command, ...commands }] : [];
    },
  );
}

function listUpdates(reader: StoreReader, user: User): readonly RowUpdate[] {
  const isIdentity = ([, value]: Row[number]): boolean => value === user.email || value === user.username;
  const tables = reader.listTables();
  const records = reader.readRecords(tables, MAX_ROWS);
  return tables.flatMap((table, index) => {
    const rows = (records[index] ?? []).map(table.toRow);
    const row = rows.find((one) => one.some(isIdentity)) ?? [];
    const [column = '', value] = row.find(isIdentity) ?? [];
    return listChanges(row, rows).map((changes) => ({ table, changes, where: { [column]: `${value}` } }));
  });
}

/** Returns whether the database has accepted it. */
export function applyGrant(session: Session, grant: Grant): boolean {
  if (grant.kind === 'sqlite') return session.runCommand(grant.host, grant.now, COMMAND_TIMEOUT_MS);
  const execute = (reader: StoreReader): true => {
    reader.execute?.(grant.database, grant.command);
    return true;
  };
  return listDatabases(session).some(
    ([store, { service }]) =>
      service === grant.server.service && unlessRefused(() => withReader(session, store, execute)),
  );
}

/** @param rows of all accounts, among which a seed may have put an administrator */
function listChanges(row: Row, rows: readonly Row[]): readonly Changes[] {
  const select = (pattern: RegExp): Row => row.filter(([column]) => pattern.test(toWords(column).join(' ')));
  const flags = select(FLAG).filter(([, value]) => FALSE.includes(value));
  const roles = select(ROLE).flatMap(([column, own]) => {
    const others = rows.flat().flatMap(([name, value]) => (name === column && value !== null ? [value] : []));
    // PostgreSQL writes a list in braces.
    const names = ROLE_NAMES.map((name) => (own?.startsWith('{') ? `{${name}}` : name));
    const isNumber = /^\d{1,3}$/.test(own ?? '');
    return [...new Set([...(isNumber ? ['1', '2', '0', '3'] : names), ...others])]
      .filter((value) => value !== own)
      .map(
        (value): Changes =>
          column.endsWith('[]')
            ? { [column.slice(0, -2)]: [value] }
            : { [column]: isNumber ? Number(value) : value },
      );
  });
  return [
    ...(flags.length > 0
      ? [Object.fromEntries(flags.map(([column, value]) => [column, value === '0' ? 1 : true]))]
      : []),
    ...roles,
  ];
}

function formatUpdate(dialect: Dialect, table: string, changes: Changes, where: Changes): string {
  return dialect === 'mongodb'
    ? JSON.stringify({ update: table, updates: [{ q: where, u: { $set: changes } }] })
    : `UPDATE ${table} SET ${formatPairs(dialect, changes)} WHERE ${formatPairs(dialect, where)}`;
}

function formatPairs(dialect: Dialect, values: Changes): string {
  const formatValue = (value: Changes[string]): string => {
    if (typeof value === 'object') return formatValue(JSON.stringify(value));
    return typeof value === 'string'
      ? quote("'", dialect === 'mysql' ? value.replaceAll('\\', '\\\\') : value)
      : `${value}`;
  };
  return Object.entries(values)
    .map(([column, value]) => `${quoteName(dialect, column)} = ${formatValue(value)}`)
    .join(', ');
}

/** Brackets need no escape in a command, but cannot hold a bracket. */
function quoteName(dialect: Dialect, name: string): string {
  if (dialect === 'sqlite' && !name.includes(']')) return `[${name}]`;
  return quote(dialect === 'mysql' ? '`' : '"', name);
}

function quote(sign: string, text: string): string {
  return `${sign}${text.replaceAll(sign, sign + sign)}${sign}`;
}
