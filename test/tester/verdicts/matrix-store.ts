/** A small store whose bugs are switched on by a variable. It prints each answer that it gives. */

/** What each bug needs to show. */
export const BUGS = {
  'stale-read': 'load',
  'drops-overwrite': 'load',
  'applies-twice': 'load',
  'deleted-key-lingers': 'deletions',
  'deleted-key-returns': 'deletions',
  'denies-deletion': 'deletions',
  'deletion-damages': 'deletions',
  'value-of-other-key': 'load',
  'spurious-mismatch': 'load',
  'spurious-exists': 'load',
  'update-finds-nothing': 'load',
  'forgets-all': 'restart',
  'forgets-last': 'restart',
  'forgets-deletions': 'deletions',
  'no-sync': 'restart',
  'loads-late': 'restart',
  'old-values-at-first': 'restart',
  'cuts-values': 'restart',
  'damaged-records': 'restart',
  'follower-caches': 'followers',
  'follower-misses-when-idle': 'followers',
} as const;

/** The workload that uses the broken operation, if not `registers`. */
export const KINDS = {
  'spurious-mismatch': 'cas',
  'spurious-exists': 'crud',
  'update-finds-nothing': 'crud',
};

/** The responses for a key without a value, and the patterns that describe them. */
export const MISSING = {
  404: { status: 404, body: '', pattern: '{ status: 404 }' },
  null: { status: 200, body: '{"value":null}', pattern: '{ json: { value: null } }' },
  500: { status: 500, body: 'sql: no rows', pattern: "{ status: 500, body: 'sql: no rows' }" },
};

/** db1 has the data, and the others pass requests on. */
export const STORE = `
const fs = require('node:fs'), http = require('node:http');
const { BUG, STATUS, BODY } = process.env, isRestarted = fs.existsSync('log'), log = fs.openSync('log', 'a');
fs.fsyncSync(fs.openSync('.', 'r'));
const values = new Map(), previous = new Map(), damaged = new Set(), cache = new Map();
const set = (key, value) => (previous.set(key, values.get(key)), value === null ? values.delete(key) : values.set(key, value));
let records = fs.readFileSync('log', 'utf8').split('\\n').flatMap((line) => { try { return [JSON.parse(line)]; } catch { return []; } });
if (BUG === 'forgets-all') records = [];
if (BUG === 'forgets-last') records.pop();
if (BUG === 'forgets-deletions') records = records.filter(([, value]) => value !== null);
if (BUG === 'cuts-values') records = records.map(([key, value]) => [key, value && value.slice(0, -1)]);
if (BUG === 'damaged-records') for (const [key] of records) damaged.add(key);
const load = () => new Map([...records, ...written]).forEach((value, key) => set(key, value));
const written = new Map();
if (BUG === 'loads-late' || BUG === 'old-values-at-first') setTimeout(load, 600);
else load();
if (BUG === 'old-values-at-first') for (const [key, value] of records.toReversed()) set(key, value);

let count = 0, lastWriteAt = 0;
/** The baseline's probes have longer keys, and must learn the right responses. */
const isNow = (bug, key) => BUG === bug && key.length < 8 && ++count % 3 === 0;
function write(key, value) {
  fs.writeSync(log, '\\n' + JSON.stringify([key, value]));
  if (BUG !== 'no-sync') fs.fsyncSync(log);
  set(key, value);
  written.set(key, value);
  damaged.delete(key);
  return { answer: 'done' };
}
function apply({ kind, key, value, expected }) {
  const old = values.get(key) ?? null;
  if (kind === 'read') {
    if (damaged.has(key)) return { answer: 'damaged' };
    if (previous.get(key) && old && isNow('stale-read', key)) return { answer: 'value', value: previous.get(key) };
    if (BUG === 'deleted-key-lingers' && !old && cache.has(key)) return { answer: 'value', value: cache.get(key) };
    if (old && isNow('value-of-other-key', key)) return { answer: 'value', value: [...values.values()].at(-1) };
    if (BUG === 'deletion-damages' && !old && cache.has(key)) return { answer: 'value', value: cache.get(key).slice(0, -1) };
    return { answer: 'value', value: old };
  }
  if (kind === 'create' && (old || isNow('spurious-exists', key))) return { answer: 'exists' };
  if (kind === 'update' && (!old || isNow('update-finds-nothing', key))) return { answer: 'absent' };
  if (kind === 'cas' && (old !== (expected || null) || isNow('spurious-mismatch', key))) return { answer: 'mismatch' };
  if (kind !== 'delete') {
    if (old && isNow('drops-overwrite', key)) return { answer: 'done' };
    if (isNow('applies-twice', key)) setTimeout(() => values.has(key) && write(key, value), 150);
    return write(key, value);
  }
  if (!old) return { answer: 'absent' };
  if (key.length < 8) cache.set(key, old), setTimeout(() => cache.delete(key), 200);
  if (isNow('deleted-key-returns', key)) setTimeout(write, 300, key, old);
  write(key, null);
  return { answer: BUG === 'denies-deletion' && key.length < 8 ? 'absent' : 'done' };
}
async function forward(operation) {
  const { kind, key } = operation, isIdle = Date.now() > lastWriteAt + 40;
  if (kind !== 'read') lastWriteAt = Date.now();
  else if (BUG === 'follower-caches' && key.length < 8 && cache.get(key)?.until > Date.now()) return cache.get(key).result;
  else if (BUG === 'follower-misses-when-idle' && key.length < 8 && isIdle && count++ === 0) return { answer: 'value', value: null };
  const result = await new Promise((resolve, reject) => {
    const socket = require('node:net').connect(81, 'db1').on('error', reject).on('close', reject);
    socket.on('data', (data) => resolve(JSON.parse(data))).write(JSON.stringify(operation));
  }).catch(() => ({ answer: 'error' }));
  if (kind === 'read' && result.answer === 'value') cache.set(key, { result, until: Date.now() + 300 });
  return result;
}

const isLeader = require('node:os').hostname() === 'db1';
if (isLeader) require('node:net').createServer((socket) => {
  socket.on('error', () => {}).on('data', (data) => socket.end(JSON.stringify(apply(JSON.parse(data)))));
}).listen(81);
http.createServer(async (request, response) => {
  const [, kind, key, value, expected] = request.url.split('/');
  const operation = { kind, key, value, expected };
  const result = isLeader ? apply(operation) : await forward(operation);
  console.log(JSON.stringify({ ...operation, value: kind === 'read' ? undefined : value, result }));
  const [status, body] = result.value ? [200, JSON.stringify({ value: result.value })] : {
    value: [Number(STATUS), BODY], done: [204], absent: [404], exists: [409], mismatch: [412], error: [503, 'try again'], damaged: [500, 'bad record'],
  }[result.answer];
  response.writeHead(status).end(body);
}).listen(80);`;
