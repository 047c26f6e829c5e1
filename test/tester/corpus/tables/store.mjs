// Each write goes to a synced log, and then to one of 16 tables. A marker says how much of the log its table has, and
// a start replays the rest. After every 40 writes, one table is rewritten without its old values.
import fs from 'node:fs';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

const { BUG } = process.env;
const [TABLE_COUNT, WRITES_PER_COMPACTION] = [16, 40];

const formatRecord = (record) => `\n${JSON.stringify(record)}\n`;
const readRecords = (name) =>
  fs
    .readFileSync(name, 'utf8')
    .split('\n')
    .filter(Boolean)
    .flatMap((line) => {
      try {
        return [JSON.parse(line)];
      } catch {
        return [];
      }
    });

const folder = fs.openSync('.', 'r');
const log = fs.openSync('log', 'a');
const tables = Array.from({ length: TABLE_COUNT }, (_, index) => ({
  name: `table-${index}`,
  file: fs.openSync(`table-${index}`, 'a'),
  marker: fs.openSync(`marker-${index}`, fs.constants.O_RDWR | fs.constants.O_CREAT),
  values: new Map(readRecords(`table-${index}`)),
  applied: Number.parseInt(fs.readFileSync(`marker-${index}`, 'utf8'), 10) || 0,
}));
const findTable = (key) => tables[Buffer.from(key).reduce((sum, byte) => sum + byte, 0) % TABLE_COUNT];
let count = 0;

function apply(record) {
  const table = findTable(record[0]);
  if (++count <= table.applied) return;
  table.values.set(...record);
  fs.writeSync(table.file, formatRecord(record));
  if (BUG !== 'marker-before-table') fs.fsyncSync(table.file);
  fs.writeSync(table.marker, `${count}`.padStart(9, '0'), 0);
}

function compact(table) {
  fs.closeSync(table.file);
  table.file = fs.openSync('next', 'w');
  fs.writeSync(table.file, [...table.values].map(formatRecord).join(''));
  fs.fsyncSync(table.file);
  fs.fsyncSync(table.marker);
  if (BUG === 'compaction-deletes-first') fs.rmSync(table.name);
  fs.fsyncSync(folder);
  fs.renameSync('next', table.name);
  fs.fsyncSync(folder);
}

fs.fsyncSync(folder);
fs.fsyncSync(log);
readRecords('log').forEach(apply);

createServer(async (request, response) => {
  const [key, value] = [request.url, await text(request).catch(() => undefined)];
  if (value === undefined) return;
  const table = findTable(key);
  if (request.method === 'GET')
    return response.writeHead(table.values.has(key) ? 200 : 404).end(table.values.get(key));
  fs.writeSync(log, formatRecord([key, value]));
  fs.fsyncSync(log);
  apply([key, value]);
  response.end();
  if (count % WRITES_PER_COMPACTION === 0) compact(table);
}).listen(8000);
