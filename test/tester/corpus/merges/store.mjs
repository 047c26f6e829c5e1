// One host with a synced log, which becomes a table once it has 50 keys. The fifth table replaces the other four.
// At a start, the record with the highest number wins. The variable BUG switches on one bug.
import fs from 'node:fs';
import { createServer } from 'node:http';

const [KEYS_PER_TABLE, MAX_TABLES] = [50, 4];
const { BUG } = process.env;
const [all, memtable] = [new Map(), new Map()];

const format = (records) => [...records].map((record) => `${JSON.stringify(record)}\n`).join('');
const listTables = () => fs.readdirSync('.').filter((name) => name.endsWith('.table'));

function sync(path) {
  const file = fs.openSync(path);
  fs.fsyncSync(file);
  fs.closeSync(file);
}

/** Returns the records up to the first one that is damaged. */
function load(path) {
  const lines = fs.readFileSync(path, 'utf8').matchAll(/\{[^\0\n]*\}\n/gy);
  return [...lines].map(([line]) => JSON.parse(line));
}

function flush() {
  const tables = listTables();
  const merged = tables.length >= MAX_TABLES ? tables : [];
  fs.writeFileSync('fresh', format((merged.length > 0 ? all : memtable).values()));
  sync('fresh');
  if (BUG === 'tables-deleted-first') for (const name of merged.splice(0)) fs.unlinkSync(name);
  fs.renameSync('fresh', `${Math.max(0, ...tables.map((name) => Number.parseInt(name, 10))) + 1}.table`);
  sync('.');
  for (const name of merged) fs.unlinkSync(name);
  fs.ftruncateSync(log);
  fs.fsyncSync(log);
  memtable.clear();
}

const log = fs.openSync('wal', 'a');
const logged = load('wal');
const records = [...listTables().flatMap(load), ...logged].sort((a, b) => a.number - b.number);
for (const record of records) all.set(record.key, record);
for (const record of logged) memtable.set(record.key, record);
let number = (BUG === 'numbers-begin-anew' ? logged : records).at(-1)?.number ?? 0;
if (fs.fstatSync(log).size > format(logged).length) fs.ftruncateSync(log, format(logged).length);
fs.fsyncSync(log);
sync('.');

createServer((request, response) => {
  const [, key, value] = request.url.split('/');
  if (request.method === 'GET') return response.writeHead(all.has(key) ? 200 : 404).end(all.get(key)?.value);
  const record = { key, value, number: ++number };
  fs.writeSync(log, format([record]));
  fs.fsyncSync(log);
  all.set(key, record);
  memtable.set(key, record);
  response.end('ok');
  if (memtable.size >= KEYS_PER_TABLE) flush();
}).listen(8000);
