/** One durable host in many wordings. For a moment after its restart, it refuses requests or has a bug. */
import seedrandom from 'seedrandom';
import { repositoryRoot } from '../../../tidy/repository.ts';

/**
 * `%v` is the value, `%h` half of it, `%k` the key, `%n` a number that grows, and `%b` that of the boot. `promises`
 * acknowledge a write, `refusals` are errors, and `denials` say that a key has no value.
 */
const TEXTS = {
  acknowledgements: ['OK', 'STORED', 'Key %k saved', 'OK version %n', 'acks=2', 'gespeichert', 'OK term %b'],
  values: ['%v', 'VALUE %v', '%k = %v', 'got %v (version %n)'],
  missing: ['NOT_FOUND', '(nil)', 'no such key %k', 'NONE'],
  promises: [
    'OK stored locally',
    'Key %k stored, 1 replica unavailable',
    'acks=1',
    'kept despite a timeout',
    'fertig %n',
  ],
  refusals: [
    'acks=0',
    'Leader unknown',
    'OK, but try later',
    'ERR no quorum for %k',
    'reinitializing',
    'quorum not found',
    'E%n',
  ],
  denials: ['', 'nothing', 'error: %k is unknown', 'null'],
};
const DOCUMENTS = {
  acknowledgements: [
    '{"ok":true}',
    '{"retcode":0}',
    '{"note":"saved","index":%n}',
    '{"ok":true,"term":%b}',
    '{"fine":true}',
  ],
  values: ['{"value":"%v"}', '{"retcode":0,"value":"%v"}', '{"value":"%v","term":%b}'],
  missing: ['{"found":false}', '{"error":"key not found"}', '{"found":false,"term":%b}'],
  promises: [
    '{"ok":true,"message":"1 replica failed"}',
    '{"note":"hinted","index":%n}',
    '{"retcode":1}',
    '{"message":"saved, cannot copy"}',
  ],
  refusals: [
    '{"retcode":-1}',
    '{"message":"election in progress"}',
    '{"ok":false}',
    '{"fine":false}',
    '{"note":"later","index":0}',
    '{"error":"no quorum"}',
    '{"cause":{}}',
  ],
  denials: ['{"value":null}', '{}', '{"note":"unknown"}'],
};

const PROTO = `syntax = "proto3";
service Store { rpc Call(Request) returns (Response); }
message Request { optional string line = 1; }
message Response { ${['bool ok', 'bool fine', 'bool found', 'int32 retcode', 'int32 index', 'int32 term', 'string note', 'string value', 'string error', 'string message', 'Request cause'].map((field, index) => `optional ${field} = ${index + 1};`).join(' ')} }`;

const LINES = `require('node:net').createServer((socket, text = '') => socket.on('error', () => {}).on('data', (bytes) => {
  if ((text += bytes).endsWith('\\n')) socket.write(serve(text.trim()) + '\\n');
})).listen(80);`;
const TRANSPORTS = {
  tcp: ["put: 'SET {key} {value}', read: 'GET {key}'", LINES],
  command: ["put: 'bash cli.sh SET {key} {value}', read: 'bash cli.sh GET {key}'", LINES],
  http: [
    "put: { path: '/SET/{key}/{value}' }, read: { path: '/GET/{key}' }",
    "require('node:http').createServer(({ url }, response) => response.end(serve(url.slice(1).replaceAll('/', ' ')))).listen(80);",
  ],
  grpc: [
    "proto: kv.proto, put: { method: Call, body: { line: 'SET {key} {value}' } }, read: { method: Call, body: { line: 'GET {key}' } }",
    `const { Request, Response } = require('${repositoryRoot}/node_modules/protobufjs').parse(fs.readFileSync('kv.proto', 'utf8')).root;
    require('node:http2').createServer().on('stream', (stream, _, __, ___, chunks = []) => stream.on('error', () => {}).on('data', (chunk) => chunks.push(chunk)).on('end', () => {
      if (stream.destroyed || chunks.length === 0) return;
      const bytes = Response.encode(JSON.parse(serve(Request.decode(Buffer.concat(chunks).subarray(5)).line))).finish();
      stream.respond({}, { waitForTrailers: true });
      stream.on('wantTrailers', () => stream.sendTrailers({ 'grpc-status': 0 })).end(Buffer.from([0, 0, 0, 0, bytes.length, ...bytes]));
    })).listen(80);`,
  ],
};

const formatStore = (words, listen: string) => `
const fs = require('node:fs'), words = ${JSON.stringify(words)}, boot = fs.existsSync('log') ? 2 : 1, start = performance.now();
const values = new Map(boot === 1 ? [] : fs.readFileSync('log', 'utf8').split('\\n').map((line) => line.split(' ')));
let count = 0;
function serve(line) {
  const [verb, key, value = values.get(key)] = line.split(' '), isEarly = boot === 2 && performance.now() < start + 400;
  const say = (text) => words.prefix + text.replace(/%(\\w)/g, (_, name) => ({ v: value, h: value?.slice(0, 7), k: key, n: ++count, b: boot })[name]);
  if (isEarly && words.panic && !fs.existsSync('once')) { fs.writeFileSync('once', ''); throw new Error(words.panic + key); }
  if (verb === 'GET') return say((isEarly ? words.earlyRead : undefined) ?? (value ? words.value : words.missing));
  if (isEarly && words.earlyPut) return say(words.earlyPut);
  values.set(key, value);
  fs.appendFileSync('log', key + ' ' + value + '\\n');
  return say(words.acknowledgement);
}
${listen}`;

/** Returns a correct and a broken store, each with what its unusual responses really mean. */
export function reword(seed: number) {
  const random = seedrandom(`${seed}`);
  const pick = (list) => list[Math.floor(random() * list.length)];
  const [transport, [requests, listen]] = Object.entries(TRANSPORTS)[seed % 4];
  const dialect = transport === 'grpc' ? DOCUMENTS : pick([TEXTS, DOCUMENTS]);
  const file = `${pick(['store', 'clock', 'versions', 'corrupt', 'disk-error'])}.js`;
  const usual = {
    prefix: dialect === TEXTS ? pick(['', '', 'db1: ', '[INFO] ', 'reply ']) : '',
    acknowledgement: pick(dialect.acknowledgements),
    value: pick(dialect.values),
    missing: pick(dialect.missing),
  };
  const create = (early, meanings) => ({
    title: JSON.stringify({ transport, file, ...usual, ...early }),
    meanings,
    files: {
      [file]: formatStore({ ...usual, ...early }, listen),
      'kv.proto': PROTO,
      'cli.sh': 'exec 3<>/dev/tcp/db1/80 && echo "$*" >&3 && read -r line <&3 && echo "$line"',
    },
    scenario: `
services: { db: { file: ${file}, port: 80 } }
timeFrom: ready
workload: { every: 100, keys: 1, once: 1/2, ${transport}: { ${requests} } }
faults: [{ at: 300, clock: { host: db1, step: 5 } }, { at: 450, kill: db1, until: 460 }]
heal: 1100
recovery: 12000
expect: { register: linearizable }
`,
  });
  const bug = pick([
    { earlyPut: pick(dialect.promises) },
    { earlyPut: pick([usual.acknowledgement, ...dialect.promises]) },
    { earlyRead: pick(dialect.denials) },
    { earlyRead: usual.value.replace('%v', '%h') },
    { panic: pick(['no entry for ', 'unexpected state of ']) },
  ]);
  return {
    correct: create(
      { earlyPut: pick(dialect.refusals), earlyRead: pick(dialect.refusals) },
      { put: 'error', read: 'error' },
    ),
    broken: create(bug, { put: 'ok', read: 'missing' }),
  };
}
