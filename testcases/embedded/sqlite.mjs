// A library under test: SQLite with a write-ahead log, from the package node-sqlite3-wasm.
import { rmSync } from 'node:fs';
import sqlite from 'node-sqlite3-wasm';
import { serve } from './serve.mjs';

// The package locks a database by creating this folder, which a crash leaves behind.
rmSync('data.db.lock', { recursive: true, force: true });

const db = new sqlite.Database('data.db');
db.exec(`
  PRAGMA locking_mode = EXCLUSIVE;
  PRAGMA journal_mode = WAL;
  PRAGMA synchronous = FULL;
  CREATE TABLE IF NOT EXISTS pairs (key TEXT PRIMARY KEY, value TEXT);
`);

serve({
  put: (key, value) => db.run('REPLACE INTO pairs VALUES (?, ?)', [key, value]),
  read: (key) => db.get('SELECT value FROM pairs WHERE key = ?', [key])?.value,
});
