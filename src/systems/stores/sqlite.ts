/** Reads the SQLite files in the real folder of a host. */
import { spawnSync } from 'node:child_process';
import { closeSync, openSync, readdirSync, readSync } from 'node:fs';
import { join } from 'node:path';
import { type Table, toRow } from '../../base/model/stored-data.ts';
import { checkRowCount, MAX_ROWS, StoreError } from './wire.ts';

const MAGIC = 'SQLite format 3\0';

/** Works on copies, since opening a file applies its journal. */
const SCRIPT = `
import json, os, shutil, sqlite3, sys, tempfile
tables = []
for path in sys.argv[1:]:
    with tempfile.TemporaryDirectory() as folder:
        for suffix in ('', '-wal', '-journal'):
            if os.path.exists(path + suffix): shutil.copyfile(path + suffix, folder + '/db' + suffix)
        db = sqlite3.connect(folder + '/db')
        for name, in db.execute("SELECT name FROM sqlite_master WHERE type = 'table' AND rootpage > 0 AND name NOT LIKE 'sqlite_%'").fetchall():
            cursor = db.execute('SELECT * FROM "%s" LIMIT ${MAX_ROWS + 1}' % name.replace('"', '""'))
            rows = [{c[0]: v if v is None else v.hex() if isinstance(v, bytes) else str(v) for c, v in zip(cursor.description, row)} for row in cursor]
            keys = db.execute('SELECT name, type FROM pragma_table_info(?) WHERE pk', (name,)).fetchall()
            tables.append({'name': name, 'rows': rows, 'key': [n for n, t in keys], 'references': db.execute('''SELECT "from", "table" || '.' || coalesce("to", (SELECT name FROM pragma_table_info("table") WHERE pk), '') FROM pragma_foreign_key_list(?) GROUP BY id HAVING count(*) = 1''', (name,)).fetchall(), 'serials': [n for n, t in keys if len(keys) == 1 and t.upper() == 'INTEGER']})
        db.close()
print(json.dumps(tables))
`;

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

export function readSqlite(files: readonly string[]): readonly Table[] {
  const { error, status, stdout, stderr } = spawnSync('python3', ['-I', '-c', SCRIPT, ...files], {
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
  if (error !== undefined) throw new StoreError('reading SQLite needs python3; install it');
  if (status !== 0) throw new StoreError(stderr.trim().split('\n').at(-1));
  const tables = JSON.parse(stdout) as readonly (Omit<Table, 'rows'> & {
    readonly rows: readonly object[];
  })[];
  return tables.map((table) => {
    checkRowCount(table.name, table.rows.length);
    return { ...table, rows: table.rows.map(toRow) };
  });
}
