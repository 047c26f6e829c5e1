/** Reads all databases of MySQL and MariaDB. */
import { listSequences, listTables, quote, readCatalog, type Select } from './mysql-catalog.ts';
import { logIn, logOut, parseRecord, query } from './mysql-client.ts';
import { BUCKET_COUNT, type StoredTable, type StoreReader, toDigests } from './reader.ts';
import { type Account, unlessRefused, type Wire } from './wire.ts';

const LOCK_TIMEOUT = '1205';
/** Only MySQL runs the comment. It would report counters that are a day old. */
const SETTINGS = `SET NAMES utf8mb4, autocommit = 1, sql_mode = '', lock_wait_timeout = 1 /*!80003 , information_schema_stats_expiry = 0 */`;
const ISOLATION = 'SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED';
const LIST_CLIENTS = `SELECT id FROM information_schema.processlist WHERE id <> connection_id() AND command IN ('Sleep', 'Query', 'Execute') ORDER BY command = 'Sleep'`;

export function openMysql(connect: () => Wire, account: Account): StoreReader {
  const wire = connect();
  logIn(wire, account);
  query(wire, [SETTINGS, ISOLATION]);
  const select: Select = (sql) => toTexts(queryPastLocks(wire, [sql]));
  return {
    listTables: () => listTables(select),
    readRecords: (tables, limit) =>
      queryPastLocks(
        wire,
        tables.map((table) => formatSelect(table, limit === undefined ? '' : `LIMIT ${limit}`)),
      ),
    buckets: {
      digest: (table) =>
        toDigests(
          select(
            `SELECT ${formatBucket(table)}, count(*), sum(${formatHash(table.expressions)}) FROM ${table.path} GROUP BY 1`,
          ),
        ),
      read: (table, buckets) =>
        queryPastLocks(wire, [formatSelect(table, `WHERE ${formatBucket(table)} IN (${buckets})`)]).flat(),
    },
    readCatalog: () => readCatalog(select),
    // The run goes on, so this ends no session, and waits as little as the server allows.
    listSequences: () => listSequences((sql) => toTexts(query(wire, ['SET lock_wait_timeout = 0', sql]))),
    execute: (_, sql) => void query(wire, [sql]),
    close: () => logOut(wire),
  };
}

function toTexts(results: readonly (readonly string[])[]): ReturnType<Select> {
  return results.flat().map((record) => parseRecord(record).map((value) => value?.toString() ?? ''));
}

/** If a table stays locked, ends all other sessions: the server does not tell which holds the lock. */
function queryPastLocks(wire: Wire, statements: readonly string[]): readonly (readonly string[])[] {
  const results = unlessRefused(
    () => query(wire, ['SET lock_wait_timeout = 1', ...statements]).slice(1),
    LOCK_TIMEOUT,
  );
  if (results !== undefined) return results;
  for (const [id] of toTexts(query(wire, [LIST_CLIENTS]))) unlessRefused(() => query(wire, [`KILL ${id}`]));
  return query(wire, statements);
}

function formatSelect({ expressions, path }: StoredTable, rest: string): string {
  return `SELECT ${expressions} FROM ${path} ${rest}`;
}

function formatHash(expressions: readonly string[] = []): string {
  return `crc32(concat_ws(',', ${expressions.map((value) => `ifnull(hex(cast(${value} AS binary)), 'null')`)}))`;
}

/** By the key if there is one, so that an updated row stays in its bucket. */
function formatBucket({ schema: { key = [] }, expressions }: StoredTable): string {
  return `${formatHash(key.length > 0 ? key.map((column) => quote(column)) : expressions)} % ${BUCKET_COUNT}`;
}
