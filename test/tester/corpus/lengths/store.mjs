// One host with a synced log, whose records have a time of day. Each start saves the length of the log, and the next
// one refuses a shorter log. The variable BUG switches on one bug.
import fs from 'node:fs';
import { createServer } from 'node:net';

const log = fs.openSync('wal.log', 'a+');
const values = new Map();
let size = 0;
for (const [record, key, value] of fs.readFileSync('wal.log', 'utf8').matchAll(/[\w:.-]+ (\w+) (\w+)\n/gy)) {
  values.set(key, value);
  size += record.length;
}
if (fs.existsSync('length') && size < Number(fs.readFileSync('length', 'utf8')))
  throw new Error('the log has lost records');
if (size < fs.fstatSync(log).size) fs.ftruncateSync(log, size);
if (process.env.BUG !== 'unsynced-length-saved') fs.fsyncSync(log);
fs.writeFileSync('length.new', String(size), { flush: true });
fs.renameSync('length.new', 'length');
fs.fsyncSync(fs.openSync('.', 'r'));

function answer(line) {
  const [key, value] = String(line).trim().split(' ');
  if (!value) return values.get(key) ?? 'not found';
  fs.writeSync(log, `${new Date().toISOString()} ${key} ${value}\n`);
  fs.fsyncSync(log);
  values.set(key, value);
  return 'OK';
}

createServer((client) => {
  client.on('error', () => {}).on('data', (line) => client.write(`${answer(line)}\n`));
}).listen(8000);
