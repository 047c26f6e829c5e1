import test from 'ava';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { IS_SOAK } from '../../../soak.ts';
import { testTraced } from '../hosting/run-project.ts';
import { loadCluster, runCluster } from '../hosting/small-cluster.ts';

const PASSWORD = `x7&"{key}Qz9`;
const PW = `\${envFile.PW}`;
/** It dies of a wrong password, and of a request that a store with sessions would drop. */
const STORE = `const assert = require('assert'), values = {}, last = {};
function serve(password, client, sequence, key, value) {
  assert(password === process.env.PW && Number.isInteger(client) && sequence > (last[client] ?? 0));
  last[client] = sequence;
  return value ? (values[key] = value, 'OK') : values[key] ?? 'NOT_FOUND';
}
const serveLine = (line) => serve(...line.trim().split(' ').map((word) => +word || word));
const later = (task) => setTimeout(task, Math.random() * 30);`;
const toTcp = (code: string): string =>
  `require('net').createServer((out) => out.on('error', () => {}).once('data', (data) => { ${code} })).listen(80);`;
const toHttp = (code: string): string =>
  `require('http').createServer(async (request, out) => { ${code} }).listen(80);`;
const toGrpc = (code: string): string => `require('http2').createServer().on('stream', (out, headers) => {
  const send = (bytes, flag = 0) => out.end(Buffer.concat([Buffer.of(flag, 0, 0, bytes.length >> 8, bytes.length), bytes]));
  out.on('error', () => {}).resume().respond({}, { waitForTrailers: true });
  out.on('wantTrailers', () => out.sendTrailers({ 'grpc-status': 0 })); ${code} }).listen(80);`;
const LINE = `${PW} {client} {sequence} {key}`;
const TCP = `tcp: { put: '${LINE} {value}', read: '${LINE}' }`;
const GRPC = `grpc: { proto: kv.proto, headers: { line: '${LINE} {value}' },
  put: { method: Do, body: { text: '{key}{value}', n: '{sequence}' } }, read: { method: Do, body: { text: '{key}' } } }`;
const FILES = {
  '.env': `PW='${PASSWORD}'`,
  'kv.proto':
    'syntax = "proto3"; message M { string text = 1; int64 n = 2; } service S { rpc Do(M) returns (M); }',
  'client.sh': 'exec 3<>/dev/tcp/db/80; echo "$*" >&3; read -r line <&3; echo $line',
};

const format = (workload: string): string => `services: { db: { file: store.js, port: 80, envFile: .env } }
timeFrom: ready
workload: { every: 100, hosts: 2, ${workload} }
heal: 400
recovery: 1500`;

const LINES = toTcp(`later(() => out.end(serveLine('' + data) + '\\n'))`);
const toRoute = (value: string): string =>
  `{ method: POST, path: '/${PW}', body: ['${PW}', '{client}', '{sequence}', '{key}', '${value}'] }`;
for (const [name, workload, server] of [
  ['tcp', TCP, LINES],
  [
    'http',
    `http: { put: ${toRoute('{value}')}, read: ${toRoute('')} }`,
    toHttp(`assert(request.url === '/' + encodeURIComponent(process.env.PW));
    const words = JSON.parse(Buffer.concat(await request.toArray())); later(() => out.end(serve(...words)))`),
  ],
  [
    'grpc',
    GRPC,
    toGrpc(`assert(/^[1-9]\\d{0,4}m$/.test(headers['grpc-timeout']));
    later(() => { const text = serveLine(headers.line); send(Buffer.from([10, text.length, ...Buffer.from(text)])) })`),
  ],
  [
    'command',
    `command: { put: 'bash client.sh ${LINE} {value}', read: 'sh -c "exec bash client.sh ${LINE}"' }`,
    LINES,
  ],
] as const)
  (name === 'command' ? testTraced : test)(
    `requests by ${name} have their password, and numbers that rise`,
    async (t) => {
      const { unmet, scenario } = await runCluster(t, format(workload), {
        ...FILES,
        'store.js': STORE + server,
      });
      t.is(unmet, '', JSON.stringify(scenario.baseline));
    },
  );

test('an unknown variable and too much data are refused before the run', (t) => {
  t.throws(() => loadCluster(t, format(TCP), { '.env': '' }), { message: /envFile.PW\} is not set/ });
  t.throws(() => loadCluster(t, format('preload: 1000000, valueSize: 1000000')), {
    message: /preload times valueSize is 932 GiB/,
  });
});

test('a password in a request is masked even if it is a word, and a dollar sign keeps a text literal', async (t) => {
  const workload = `http: { headers: { a: '\${client}' }, put: ${toRoute('{value}')}, read: ${toRoute('')} }`;
  const files = { '.env': 'PW=foobared', 'store.js': toHttp('out.writeHead(500).end(request.headers.a)') };
  const { scenario } = await runCluster(t, format(workload), files);
  t.regex(`${scenario.baseline?.lines}`, /POST \/\*\*\* .*500: \$\{client\}/);
});

test('a unary OK without a message is an error', async (t) => {
  const { scenario } = await runCluster(t, format(GRPC), { ...FILES, 'store.js': toGrpc('out.end()') });
  t.regex(`${scenario.baseline?.lines}`, /no host accepts a write.*not exactly one message/);
});

const ENDLESS = `const go = (error) => error || out.destroyed || out.write('x'.repeat(1 << 20), go); go()`;
const BOMB = `(globalThis.bomb ??= require('zlib').gzipSync(Buffer.alloc(17 << 20)))`;
for (const [name, workload, server, isQuick] of [
  ['gzip over HTTP', '', toHttp(`out.setHeader('content-encoding', 'gzip').end(${BOMB})`), true],
  ['gzip over gRPC', GRPC, toGrpc(`send(${BOMB}, 1)`), true],
  ['HTTP', '', toHttp(ENDLESS), false],
  ['TCP', TCP, toTcp(ENDLESS), false],
  ['gRPC', GRPC, toGrpc(ENDLESS), false],
  ['a command', `command: { put: 'yes {key} {value}', read: 'yes {key}' }`, LINES, true],
  ['a REPL', `command: { shell: 'yes', put: '{key} {value}', read: '{key}' }`, LINES, false],
] as const)
  if (isQuick || IS_SOAK)
    testTraced(`a response past the limit ends the baseline: ${name}`, async (t) => {
      const { measureHere } = loadCluster(t, format(workload), { ...FILES, 'store.js': server });
      const { lines } = await runInMacrotask(measureHere);
      t.regex(`${lines}`, /responses are too long.*more than 16 MiB/);
      t.notRegex(`${lines}`, /Qz9/);
    });
