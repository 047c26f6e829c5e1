/** Reads `information_schema`, as far as MySQL and MariaDB share it. Joins there are slow, so they are made here. */
import { isUtf8 } from 'node:buffer';
import { isText } from '../../../base/lib/readable-text.ts';
import type { RowChange } from '../traffic/exchange.ts';
import type { Catalog, ForeignKey, Relation } from './catalog.ts';
import { parseRecord } from './mysql-client.ts';
import { type StoredTable, zipRow } from './reader.ts';

type Rows = readonly (readonly string[])[];
/** NULL becomes an empty text. */
export type Select = (sql: string) => Rows;

const SYSTEM_SCHEMAS = `('mysql', 'sys', 'information_schema', 'performance_schema')`;
const IS_OWN = `table_schema NOT IN ${SYSTEM_SCHEMAS}`;
const IS_TABLE = `table_type IN ('BASE TABLE', 'SYSTEM VERSIONED')`;
const INTEGER_BITS: Readonly<Record<string, bigint>> = {
  tinyint: 8n,
  smallint: 16n,
  mediumint: 24n,
  bigint: 64n,
};

export function quote(...names: readonly string[]): string {
  return names.map((name) => `\`${name.replaceAll('`', '``')}\``).join('.');
}

/** Returns some columns of a view of `information_schema`, by the path of the table that they are about. */
function selectByTable(select: Select, columns: string, view: string, rest = ''): ReadonlyMap<string, Rows> {
  const groups = new Map<string, Rows>();
  for (const row of select(
    `SELECT table_schema, table_name, ${columns} FROM information_schema.${view} WHERE ${IS_OWN} ${rest}`,
  )) {
    const path = quote(...row.slice(0, 2));
    groups.set(path, [...(groups.get(path) ?? []), row.slice(2)]);
  }
  return groups;
}

function selectKeys(select: Select): ReadonlyMap<string, Rows> {
  return selectByTable(
    select,
    'constraint_name, column_name, referenced_table_name, referenced_column_name',
    'key_column_usage',
    'ORDER BY ordinal_position',
  );
}

export function listTables(select: Select): readonly StoredTable[] {
  const tables = select(
    `SELECT table_schema, table_name FROM information_schema.tables WHERE ${IS_OWN} AND ${IS_TABLE} ORDER BY 1, 2`,
  );
  const allColumns = selectByTable(
    select,
    'column_name, data_type, extra',
    'columns',
    'ORDER BY ordinal_position',
  );
  const allKeys = selectKeys(select);
  return tables.map(([database = '', name = '']) => {
    const path = quote(database, name);
    const [columns, keys] = [allColumns.get(path) ?? [], allKeys.get(path) ?? []];
    const foreign = keys.filter(([, , target]) => target !== '');
    const schema = {
      name,
      serials: columns.flatMap(([column = '', , extra]) =>
        extra?.includes('auto_increment') ? [column] : [],
      ),
      key: keys.flatMap(([id, column = '']) => (id === 'PRIMARY' ? [column] : [])),
      references: foreign
        .filter(([id]) => foreign.filter(([other]) => other === id).length === 1)
        .map(([, column = '', ...target]) => [column, target.join('.')] as const),
    };
    // A FLOAT is printed with only six digits.
    const expressions = columns.map(
      ([column = '', type]) => quote(column) + (type === 'float' ? ' + 0e0' : ''),
    );
    return { schema, database, scope: database, path, expressions, toRow: createParser(columns) };
  });
}

function createParser(columns: Rows): StoredTable['toRow'] {
  return zipRow(
    columns.map(([name = '']) => name),
    (record) =>
      parseRecord(record).map((bytes, index) => bytes && formatValue(bytes, columns[index]?.[1] ?? '')),
  );
}

/** A BLOB often holds text. */
function formatValue(bytes: Buffer, type: string): string {
  const text = bytes.toString();
  const isReadable =
    type !== 'bit' && type !== 'binary' && isUtf8(bytes) && (/char|text/.test(type) || isText(text));
  return isReadable ? text : `\\x${bytes.toString('hex')}`;
}

export function readCatalog(select: Select): Catalog {
  const views = selectByTable(select, 'view_definition', 'views');
  const triggers = select(
    `SELECT event_object_table, lower(event_manipulation) FROM information_schema.triggers WHERE event_object_schema NOT IN ${SYSTEM_SCHEMAS}`,
  );
  const own = select(
    `SELECT table_schema, table_name, ${IS_TABLE} FROM information_schema.tables WHERE ${IS_OWN}`,
  ).map(([database = '', name = '', isTable]): Relation => {
    const source = views.get(quote(database, name))?.[0]?.[0] ?? null;
    // The definition is empty for a user who may not see it.
    if (source === '') return { name, kind: 'opaque' };
    const events = triggers.flatMap(([table, event = '']) => (table === name ? event.split(',') : []));
    return { name, kind: isTable === '1' ? 'table' : 'unlisted', source, triggers: events as RowChange[] };
  });
  const system = select(
    `SELECT table_name FROM information_schema.tables WHERE table_schema IN ${SYSTEM_SCHEMAS}`,
  ).flat();
  return {
    dialect: 'mysql',
    relations: [...own, ...['dual', ...system].map((name): Relation => ({ name, kind: 'unlisted' }))],
    foreignKeys: listForeignKeys(select),
    functions: select(
      `SELECT routine_name FROM information_schema.routines WHERE routine_type <> 'PROCEDURE' AND routine_schema <> 'sys'`,
    ).flat(),
  };
}

function listForeignKeys(select: Select): readonly ForeignKey[] {
  const keys = selectKeys(select);
  const toAction = (rule = '') => (rule === 'CASCADE' || rule.startsWith('SET') ? 'update' : null);
  return select(`SELECT constraint_schema, table_name, constraint_name, referenced_table_name, delete_rule, update_rule
    FROM information_schema.referential_constraints WHERE constraint_schema NOT IN ${SYSTEM_SCHEMAS} ORDER BY 2, 3`).map(
    ([database = '', table = '', id, target = '', onDelete, onUpdate]) => {
      const parts = keys.get(quote(database, table))?.filter(([other]) => other === id) ?? [];
      return {
        table,
        columns: parts.map(([, column = '']) => column),
        target,
        targetColumns: parts.map(([, , , column = '']) => column),
        onDelete: onDelete === 'CASCADE' ? 'delete' : toAction(onDelete),
        onUpdate: toAction(onUpdate),
      };
    },
  );
}

/** Lists the counters of AUTO_INCREMENT, and the sequences of MariaDB. */
export function listSequences(select: Select) {
  const types = selectByTable(
    select,
    'data_type, column_type',
    'columns',
    `AND extra LIKE '%auto_increment%'`,
  );
  const tables = selectByTable(select, 'table_type, auto_increment', 'tables', 'ORDER BY 1, 2');
  return [...tables].flatMap(([path, rows]) => {
    const [kind, counter = ''] = rows.flat();
    if (kind === 'SEQUENCE')
      return select(
        `SELECT next_not_cached_value, increment, if(increment < 0, minimum_value, maximum_value) FROM ${path}`,
      ).map(([next = '', step = '', limit = '']) => ({
        next: BigInt(next),
        step: BigInt(step) || 1n,
        limit: BigInt(limit),
        restart: (value: bigint) => void select(`DO setval(${path}, ${value}, 0)`),
      }));
    return (kind === 'VIEW' ? [] : (types.get(path) ?? [])).map(([type = '', details = '']) => ({
      next: BigInt(counter) || 1n,
      step: 1n,
      limit: (1n << ((INTEGER_BITS[type] ?? 32n) - (details.includes('unsigned') ? 0n : 1n))) - 1n,
      restart: (value: bigint) => void select(`ALTER TABLE ${path} AUTO_INCREMENT = ${value}`),
    }));
  });
}
