/** Finds the role of an account in the simulated database, and changes it. Names only choose what is tried. */

import type { Row } from '../../base/model/stored-data.ts';
import type { DatabasePlan } from '../../sim/scenario/services.ts';
import type { StoreReader } from '../../systems/stores/reader.ts';
import { unlessRefused } from '../../systems/stores/wire.ts';
import type { Session } from '../race/play/session.ts';
import { withReader } from '../race/stores/read-stores.ts';
import { listDatabases } from './databases.ts';
import type { Scalar } from './description.ts';
import { toWords } from './known-values.ts';
import type { Grant, User } from './step.ts';

const MAX_ROWS = 1000;
const MAX_GRANTS = 8;
const FLAG = /\b(?:admin|isadmin|staff|superuser|moderator|manager|seller)\b/;
const ROLE = /(?:roles?|type|level|permissions?|group)(?: id)?$/;
const FALSE = [null, 'f', 'false', '0'];
const ROLE_NAMES = ['admin', 'ADMIN', 'Admin'];

type Changes = Readonly<Record<string, Scalar | readonly Scalar[]>>;

export function listGrants(session: Session, user: User): readonly Grant[] {
  const isIdentity = ([, value]: Row[number]): boolean => value === user.email || value === user.username;
  const readGrants = (reader: StoreReader, server: DatabasePlan, port: number): readonly Grant[] => {
    const tables = reader.listTables();
    const records = reader.readRecords(tables, MAX_ROWS);
    return tables.flatMap((table, index) => {
      const rows = (records[index] ?? []).map(table.toRow);
      const row = rows.find((one) => one.some(isIdentity)) ?? [];
      const [column = '', value] = row.find(isIdentity) ?? [];
      return listChanges(row, rows).map((changes) => ({
        server,
        port,
        database: table.database,
        command: formatUpdate(server, table.path, changes, { [column]: `${value}` }),
      }));
    });
  };
  return listDatabases(session)
    .flatMap(
      ([store, server]) =>
        unlessRefused(() => withReader(session, store, (reader) => readGrants(reader, server, store.port))) ??
        [],
    )
    .slice(0, MAX_GRANTS);
}

/** Returns whether the database has accepted it. */
export function applyGrant(session: Session, { server, database, command }: Grant): boolean {
  const execute = (reader: StoreReader): true => {
    reader.execute?.(database, command);
    return true;
  };
  return listDatabases(session).some(
    ([store, { service }]) =>
      service === server.service && unlessRefused(() => withReader(session, store, execute)),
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

function formatUpdate({ use }: DatabasePlan, table: string, changes: Changes, where: Changes): string {
  if (use === 'mongodb')
    return JSON.stringify({ update: table, updates: [{ q: where, u: { $set: changes } }] });
  const quote = (sign: string, text: string): string => `${sign}${text.replaceAll(sign, sign + sign)}${sign}`;
  const formatValue = (value: Changes[string]): string => {
    if (typeof value === 'object') return formatValue(JSON.stringify(value));
    return typeof value === 'string'
      ? quote("'", use === 'mysql' ? value.replaceAll('\\', '\\\\') : value)
      : `${value}`;
  };
  const format = (values: Changes): string =>
    Object.entries(values)
      .map(([column, value]) => `${quote(use === 'mysql' ? '`' : '"', column)} = ${formatValue(value)}`)
      .join(', ');
  return `UPDATE ${table} SET ${format(changes)} WHERE ${format(where)}`;
}
