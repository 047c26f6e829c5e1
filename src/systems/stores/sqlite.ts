/** Reads the SQLite files in the real folder of a host. */
import { spawnSync } from 'node:child_process';
import { closeSync, openSync, readdirSync, readSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { TableSchema } from '../../base/model/stored-data.ts';
import {
  BUCKET_COUNT,
  MAX_KEPT_ROWS,
  type StoredTable,
  type StoreReader,
  toDigests,
  zipRow,
} from './reader.ts';
import { StoreError } from './wire.ts';

const MAGIC = 'SQLite format 3\0';

/**
 * Prints the tables of a file with their first rows or, given a table, its rows in some buckets.
 * Works on a copy, since opening a file applies its journal.
 */
const SCRIPT = `
import json, os, shutil, sqlite3, sys, tempfile, zlib
def select(name): return db.execute('SELECT * FROM "%s"' % name.replace('"', '""'))
def encode(row): return json.dumps([v if v is None else v.hex() if isinstance(v, bytes) else str(v) for v in row])
def digest(row): return zlib.crc32(repr(row).encode())
def describe(name):
    keys = db.execute('SELECT name, type FROM pragma_table_info(?) WHERE pk ORDER BY pk', (name,)).fetchall()
    references = db.execute("""SELECT "from", m.name || '.' || coalesce("to", (SELECT name FROM pragma_table_info(m.name) WHERE pk), '')
        FROM pragma_foreign_key_list(?) JOIN sqlite_master m ON m.name = "table" COLLATE NOCASE GROUP BY id HAVING count(*) = 1""", (name,)).fetchall()
    serials = [n for n, t in keys if len(keys) == 1 and t.upper() == 'INTEGER']
    cursor = select(name)
    sums = {}
    for value in map(digest, select(name)):
        entry = sums.setdefault(value % ${BUCKET_COUNT}, [0, 0])
        entry[0] += 1
        entry[1] += value
    return {'schema': {'name': name, 'key': [n for n, t in keys], 'references': references, 'serials': serials},
        'columns': [c[0] for c in cursor.description], 'records': [encode(row) for row in cursor.fetchmany(${MAX_KEPT_ROWS + 1})],
        'digests': [[str(n) for n in (bucket, *entry)] for bucket, entry in sums.items()]}
path, *wanted = sys.argv[1:]
with tempfile.TemporaryDirectory() as folder:
    for suffix in ('', '-wal', '-journal'):
        if os.path.exists(path + suffix): shutil.copyfile(path + suffix, folder + '/db' + suffix)
    db = sqlite3.connect(folder + '/db')
    db.text_factory = lambda text: text.decode(errors='backslashreplace')
    if wanted:
        buckets = set(map(int, wanted[1:]))
        print(json.dumps([encode(row) for row in select(wanted[0]) if not buckets or digest(row) % ${BUCKET_COUNT} in buckets]))
    else:
        names = db.execute("SELECT name FROM sqlite_master WHERE type = 'table' AND rootpage > 0 AND name NOT GLOB 'sqlite_*'").fetchall()
        print(json.dumps([describe(name) for name, in names]))
    db.close()
`;

interface Description {
  readonly schema: TableSchema;
  readonly columns: readonly string[];
  readonly records: readonly string[];
  readonly digests: readonly (readonly string[])[];
}

/** Follows no link, so it only finds what the host has created or opened for writing. */
export function findSqliteFiles(folder: string): readonly string[] {
  return readdirSync(folder, { withFileTypes: true })
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      // The undo log has second names for files there.
      if (entry.isDirectory()) return entry.name === 'inodes' ? [] : findSqliteFiles(path);
      return entry.isFile() && hasMagic(path) ? [path] : [];
    });
}

function hasMagic(path: string): boolean {
  const start = Buffer.alloc(MAGIC.length);
  const descriptor = openSync(path, 'r');
  try {
    readSync(descriptor, start);
  } finally {
    closeSync(descriptor);
  }
  return start.toString('latin1') === MAGIC;
}

export function openSqlite(folder: string | undefined): StoreReader {
  if (folder === undefined) return { listTables: () => [], readRecords: () => [] };
  const found = findSqliteFiles(folder).flatMap((file) =>
    runScript<Description>([file]).map((table) => ({ ...table, database: relative(folder, file) })),
  );
  const find = ({ database, path }: StoredTable) =>
    found.find((other) => other.database === database && other.schema.name === path);
  const read = ({ database, path }: StoredTable, buckets: readonly number[]) =>
    runScript<string>([join(folder, database), path, ...buckets.map(String)]);
  return {
    listTables: () =>
      found.map(({ schema, database, columns }) => ({
        schema,
        database,
        scope: database,
        path: schema.name,
        toRow: zipRow(columns, JSON.parse),
      })),
    readRecords: (tables, limit) =>
      tables.map((table) => {
        const records = find(table)?.records ?? [];
        return limit === undefined && records.length > MAX_KEPT_ROWS ? read(table, []) : records;
      }),
    buckets: { digest: (table) => toDigests(find(table)?.digests ?? []), read },
  };
}

function runScript<Item>(args: readonly string[]): readonly Item[] {
  const { error, status, stdout, stderr } = spawnSync('python3', ['-I', '-S', '-c', SCRIPT, ...args], {
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
  if (error !== undefined) throw new StoreError('reading SQLite needs python3; install it');
  if (status !== 0) throw new StoreError(stderr.trim().split('\n').at(-1));
  return JSON.parse(stdout);
}
