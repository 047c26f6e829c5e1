import { execFileSync } from 'node:child_process';
import { dirname, join } from 'node:path';
import { StoreState } from '../../../../src/runner/race/stores/store-state.ts';
import { openSqlite } from '../../../../src/systems/stores/sqlite.ts';
import { anyProgram, needs } from '../../../needs.ts';
import { writeProject } from '../../../systems/services/run-project.ts';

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
