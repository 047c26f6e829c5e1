import { execFileSync } from 'node:child_process';
import { appendFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { StoreState } from '../../../../src/tester/race/stores/store-state.ts';
import { openSqlite } from '../../../../src/tester/services/readers/sqlite.ts';
import { anyProgram, needs } from '../../../needs.ts';
import { writeProject } from '../../services/hosting/run-project.ts';

const SCHEMA = `CREATE TABLE Users (id INTEGER PRIMARY KEY); CREATE TABLE posts (id INTEGER PRIMARY KEY, author REFERENCES users);
WITH RECURSIVE s (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM s WHERE n < 6000) INSERT INTO posts SELECT n, 1 FROM s;`;

needs(anyProgram('python3')).test('a changed row of a large table of SQLite is found', (t) => {
  const create = (sql: string) => {
    const folder = dirname(writeProject(t, ''));
    execFileSync('python3', [
      '-c',
      'import sqlite3, sys; sqlite3.connect(sys.argv[1]).executescript(sys.argv[2])',
      join(folder, 'db'),
      sql,
    ]);
    return openSqlite(folder);
  };
  const [start, end] = [create(SCHEMA), create(`${SCHEMA} UPDATE posts SET author = x'ff' WHERE id = 5999`)];
  const writes = { mayChange: () => true, mayCreate: true };
  t.deepEqual(
    new StoreState(start, { contents: new Map() }, writes).readChanges(end, writes)((use) => use(start)),
    [
      {
        name: 'posts',
        key: ['id'],
        serials: ['id'],
        references: [['author', 'Users.id']],
        earlierCount: 6000,
        added: [Object.entries({ id: '5999', author: 'ff' })],
        removed: [Object.entries({ id: '5999', author: '1' })],
      },
    ],
  );
});

for (const mode of ['DELETE', 'PERSIST', 'WAL'])
  for (const sync of ['FULL', 'OFF'])
    needs(anyProgram('python3')).test(
      `what a killed process has not committed is not read, with ${mode} and ${sync}`,
      (t) => {
        const folder = dirname(writeProject(t, ''));
        const sql = `PRAGMA journal_mode = ${mode}; PRAGMA synchronous = ${sync}; PRAGMA cache_size = 1; ${SCHEMA}
        UPDATE posts SET author = 0.1 + 0.2; BEGIN; UPDATE posts SET author = 'not committed at all'`;
        const script =
          'import os, sqlite3, sys; db = sqlite3.connect(sys.argv[1]); db.executescript(sys.argv[2]); os._exit(0)';
        execFileSync('python3', ['-c', script, join(folder, 'db'), sql]);
        const reader = openSqlite(folder);
        const authors = reader
          .readRecords(reader.listTables())
          .flat()
          .map((record) => Number(JSON.parse(record)[1]));
        t.deepEqual([authors.length, ...new Set(authors)], [6000, 0.1 + 0.2]);
      },
    );

needs(anyProgram('python3')).test('a journal is rolled back although it names a super-journal', (t) => {
  const folder = dirname(writeProject(t, ''));
  const sql = `PRAGMA cache_size = 1; ${SCHEMA} BEGIN; UPDATE posts SET author = 'not committed'`;
  const script =
    'import os, sqlite3, sys; db = sqlite3.connect(sys.argv[1]); db.executescript(sys.argv[2]); os._exit(0)';
  execFileSync('python3', ['-c', script, join(folder, 'db'), sql]);
  // A commit over attached databases appends this. The path is the host's, so the file is not found from outside.
  const name = Buffer.from(join(folder, 'db-mj0123459AB'));
  const numbers = Buffer.alloc(8);
  numbers.writeUInt32BE(name.length);
  numbers.writeUInt32BE(
    name.reduce((sum, byte) => sum + byte),
    4,
  );
  const [lockPage, magic] = [Buffer.from('00040001', 'hex'), Buffer.from('d9d505f920a163d7', 'hex')];
  appendFileSync(join(folder, 'db-journal'), Buffer.concat([lockPage, name, numbers, magic]));
  const reader = openSqlite(folder);
  const records = reader.readRecords(reader.listTables()).flat();
  t.deepEqual([records.length, ...new Set(records.map((record) => JSON.parse(record)[1]))], [6000, '1']);
});

needs(anyProgram('python3')).test('of a full-text index, the texts are read and the pages are not', (t) => {
  const folder = dirname(writeProject(t, ''));
  execFileSync('python3', [
    '-c',
    'import sqlite3, sys; sqlite3.connect(sys.argv[1]).executescript(sys.argv[2])',
    join(folder, 'db'),
    'CREATE VIRTUAL TABLE a USING fts5(text); CREATE VIRTUAL TABLE b USING FTS4(text); CREATE TABLE b_data (n)',
  ]);
  t.deepEqual(
    openSqlite(folder)
      .listTables()
      .map(({ path }) => path)
      .sort(),
    ['a_content', 'a_docsize', 'b_content', 'b_data', 'b_docsize'],
  );
});
