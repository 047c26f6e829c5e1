// A library under test: SQLite with a write-ahead log.
import { DatabaseSync } from 'node:sqlite';
import { serve } from './serve.mjs';

const db = new DatabaseSync('data.db');
db.exec(`
  PRAGMA locking_mode = EXCLUSIVE;
  PRAGMA journal_mode = WAL;
  PRAGMA synchronous = FULL;
  CREATE TABLE IF NOT EXISTS pairs (key TEXT PRIMARY KEY, value TEXT);
`);

serve({
  put: (key, value) => db.prepare('REPLACE INTO pairs VALUES (?, ?)').run(key, value),
  read: (key) => db.prepare('SELECT value FROM pairs WHERE key = ?').get(key)?.value,
});
