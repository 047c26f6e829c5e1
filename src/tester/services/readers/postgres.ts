/** Reads each database of PostgreSQL that the application has connected to. */
import type { TableSchema } from '../traffic/stored-data.ts';
import type { ForeignKey, Relation } from './catalog.ts';
import {
  END_BLOCKERS,
  FIND_SUPERUSER,
  LIST_ALLOWED,
  LIST_FOREIGN_KEYS,
  LIST_FUNCTIONS,
  LIST_RELATIONS,
  LIST_SEQUENCES,
  LIST_TABLES,
} from './postgres-catalog.ts';
import { logIn, logOut, parseRecord, parseStartup, query } from './postgres-client.ts';
import { BUCKET_COUNT, type StoredTable, type StoreReader, toDigests, zipRow } from './reader.ts';
import { type Account, StoreError, unlessRefused, type Wire } from './wire.ts';

const ERRORS = { noSuchDatabase: '3D000', lockTimeout: '55P03' };
/** For each query, since a pooler refuses them in a login. Without `row_security`, a policy gives an error and hides nothing. */
const SETTINGS = [
  "transaction_isolation = 'repeatable read'",
  'row_security = off',
  'lock_timeout = 1000',
  'statement_timeout = 0',
  'extra_float_digits = 3',
  'max_parallel_workers_per_gather = 0',
  'jit = off',
].map((setting) => `SET LOCAL ${setting}`);
const ROW_HASH = 'hashtextextended(ROW(t.*)::text, 0)';

interface ListedTable extends TableSchema {
  readonly namespace: string;
  readonly path: string;
  readonly columns: readonly string[];
}

export function openPostgres(connect: () => Wire, account: Account): StoreReader {
  const listUsers = (): ReadonlyMap<string, string> =>
    new Map(account.greetings.flatMap(parseStartup).map(({ database, user }) => [database, user]));
  if (listUsers().size === 0)
    throw new StoreError('its connections are encrypted; use: postgres decrypts them');
  // One connection at a time, however many databases there are.
  let current: { readonly database: string; readonly wire: Wire } | undefined;
  const close = (): void => {
    if (current !== undefined) logOut(current.wire);
    current = undefined;
  };
  const use = (database: string): Wire => {
    if (current?.database !== database) close();
    current ??= {
      database,
      wire: connectAsAdministrator(
        connect,
        account.user ?? listUsers().get(database) ?? '',
        database,
        account.password,
      ),
    };
    return current.wire;
  };
  // The application may create a database later.
  const collect = <Item>(list: (wire: Wire, database: string) => readonly Item[]): readonly Item[] =>
    [...listUsers().keys()].flatMap(
      (database) => unlessRefused(() => list(use(database), database), ERRORS.noSuchDatabase) ?? [],
    );
  const select = ({ database }: StoredTable, sql: string) => queryPastLocks(use(database), [sql]).flat();
  return {
    listTables: () => collect(listTables),
    readRecords(tables, limit) {
      const results = new Map<StoredTable | undefined, readonly string[]>();
      for (const database of new Set(tables.map((table) => table.database))) {
        const own = tables.filter((table) => table.database === database);
        const statements = own.map(({ path }) => `SELECT * FROM ${path} LIMIT ${limit ?? 'ALL'}`);
        for (const [index, records] of queryPastLocks(use(database), statements).entries())
          results.set(own[index], records);
      }
      return tables.map((table) => results.get(table) ?? []);
    },
    // A backend takes longer to look up a table than to read it. An open connection would block DROP DATABASE.
    warmUp(tables) {
      const [database, ...others] = listUsers().keys();
      if (database !== undefined && others.length === 0)
        query(use(database), [...SETTINGS, ...tables.map(({ path }) => `SELECT FROM ${path} LIMIT 0`)]);
    },
    buckets: {
      digest: (table) => toDigests(select(table, formatDigest(table)).map(parseRecord)),
      read: (table, buckets) =>
        select(table, `SELECT * FROM ${table.path} t WHERE ${formatBucket(table)} IN (${buckets})`),
    },
    readCatalog: () => ({
      dialect: 'postgres',
      relations: collect((wire) => queryObjects<Relation>(wire, LIST_RELATIONS)),
      foreignKeys: collect((wire) => queryObjects<ForeignKey>(wire, LIST_FOREIGN_KEYS)),
      functions: collect((wire) => queryObjects<{ name: string }>(wire, LIST_FUNCTIONS)).map(
        ({ name }) => name,
      ),
    }),
    listSequences: () => collect((_, database) => listSequences(() => use(database))),
    execute: (database, sql) => void query(use(database), [sql]),
    listAllowed: (name) =>
      collect((wire) => queryObjects<{ name: string; value: string }>(wire, LIST_ALLOWED)).flatMap((one) =>
        one.name === name ? [one.value] : [],
      ),
    close,
  };
}

/** Falls back on `user` if no superuser can log in with the same password. */
function connectAsAdministrator(connect: () => Wire, user: string, database: string, password: string): Wire {
  const wire = connect();
  if (logIn(wire, user, database, password)) return wire;
  const [superuser] = queryObjects<{ name: string }>(wire, FIND_SUPERUSER);
  if (superuser === undefined) return wire;
  const other = connect();
  const isAccepted = unlessRefused(() => logIn(other, superuser.name, database, password));
  logOut(isAccepted ? wire : other);
  return isAccepted ? other : wire;
}

/** Ends the sessions that keep a table locked. What they have not committed is no data. */
function queryPastLocks(wire: Wire, statements: readonly string[]): readonly (readonly string[])[] {
  return (
    unlessRefused(() => query(wire, [...SETTINGS, ...statements]), ERRORS.lockTimeout) ??
    query(wire, [...SETTINGS, END_BLOCKERS, ...statements]).slice(1)
  );
}

function queryObjects<Item>(wire: Wire, sql: string): readonly Item[] {
  return queryPastLocks(wire, [`SELECT row_to_json(r) FROM (${sql}) r`])
    .flat()
    .map((record) => JSON.parse(`${parseRecord(record)[0]}`));
}

function listTables(wire: Wire, database: string): readonly StoredTable[] {
  return queryObjects<ListedTable>(wire, LIST_TABLES).map(({ namespace, path, columns, ...schema }) => ({
    schema,
    database,
    path,
    scope: `${database}.${namespace}`,
    toRow: zipRow(columns, parseRecord),
  }));
}

/** By the key if there is one, so that an updated row stays in its bucket. */
function formatBucket({ schema: { key = [] } }: StoredTable): string {
  const columns = key.map((column) => `t."${column.replaceAll('"', '""')}"`);
  return `(hashtext(ROW(${columns.join() || 't.*'})::text) & ${BUCKET_COUNT - 1})`;
}

/** The planner expects a group for each row, and would sort them all. */
function formatDigest(table: StoredTable): string {
  return `SET LOCAL enable_sort = off; SELECT ${formatBucket(table)}, count(*), sum(${ROW_HASH}) FROM ${table.path} t GROUP BY 1`;
}

function listSequences(getWire: () => Wire) {
  const sequences = queryObjects<Record<'id' | 'path' | 'step' | 'limit', string>>(getWire(), LIST_SEQUENCES);
  const values = query(
    getWire(),
    sequences.map(({ path, step }) => `SELECT last_value::numeric + is_called::int * ${step} FROM ${path}`),
  )
    .flat()
    .flatMap(parseRecord);
  return sequences.map(({ id, step, limit }, index) => ({
    next: BigInt(values[index] ?? limit),
    step: BigInt(step),
    limit: BigInt(limit),
    restart: (next: bigint) => void query(getWire(), [`SELECT setval(${id}, ${next}, false)`]),
  }));
}
