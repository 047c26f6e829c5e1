import test from 'ava';
import { repositoryRoot } from '../../../tidy/repository.ts';
import { runProject, testTraced } from '../hosting/run-project.ts';
import { loadCluster } from '../hosting/small-cluster.ts';
import { checkBothVerdicts, formatScenario } from './line-store.ts';

const FILES = {
  'api/kv.proto': `syntax = "proto3"; package kv;
import "api/pair.proto"; import "google/protobuf/empty.proto";
service Store { rpc Put(Write) returns (google.protobuf.Empty); rpc Get(Pair) returns (Write); }
message Write { repeated Pair pairs = 1; Level write_level = 2; int32 node = 3; enum Level { ONE = 0; ALL = 1; } }`,
  'api/pair.proto': 'syntax = "proto3"; package kv; message Pair { string key = 1; bytes value = 2; }',
  'store.js': `const grpc = require('${repositoryRoot}/node_modules/@grpc/grpc-js'), fs = require('node:fs');
const proto = require('${repositoryRoot}/node_modules/@grpc/proto-loader').loadSync('api/kv.proto', { includeDirs: ['.'] });
const folder = process.env.FORGETS ? fs.mkdtempSync('data') + '/' : '', server = new grpc.Server();
server.addService(proto['kv.Store'], {
  Put({ request: { pairs: [{ key, value }], writeLevel, node } }, done) {
    if (node !== 1 || writeLevel !== 1) return done({ code: grpc.status.UNAVAILABLE, details: 'not the leader' });
    done(fs.writeFileSync(folder + key, value), {});
  },
  Get({ request: { key }, metadata }, done) {
    if (metadata.get('to')[0] !== 'db1') return done({ code: grpc.status.NOT_FOUND, details: 'no leader here' });
    if (!fs.existsSync(folder + key)) return done({ code: grpc.status.NOT_FOUND });
    done(null, { pairs: [{ key, value: fs.readFileSync(folder + key) }] });
  },
});
server.bindAsync('0.0.0.0:80', grpc.ServerCredentials.createInsecure(), () => {});`,
};
const WORKLOAD = `grpc: { proto: api/kv.proto, headers: { to: '{host}' }, read: { method: Store.Get, body: { key: '{key}' } },
  put: { method: Put, body: { pairs: [{ key: '{key}', value: '{value}' }], write_level: ALL, node: '{index}' } } }`;

test('two calls suffice for a store with imports, nested messages, bytes and statuses', async (t) => {
  t.deepEqual((await checkBothVerdicts(t, WORKLOAD, FILES)).values, ['pairs.0.value']);
});

test('calls are checked against the proto file before any run', (t) => {
  const load =
    (from: string, to: string, files = {}) =>
    () =>
      loadCluster(t, formatScenario(WORKLOAD.replace(from, to)), { ...FILES, 'store.js': '', ...files });
  t.throws(load('Put', 'Set'), {
    message: /grpc.put.method: there is no method Set; allowed: kv.Store.Put, kv.Store.Get/,
  });
  t.throws(load('pairs', 'pair'), { message: /Write has no field pair; allowed: \{ pairs, / });
  t.throws(load('ALL', 'SOME'), { message: /allowed: ONE, ALL/ });
  t.throws(load('{index}', '{key}'), { message: /numeric keys and values need an adapter/ });
  t.throws(load('kv.proto', 'none.proto'), { message: /grpc.proto: .*none.proto/ });
  const importing = (text: string) =>
    load('', '', { 'api/kv.proto': FILES['api/kv.proto'].replace('import "api/pair.proto";', text) });
  t.throws(importing('import "far/pair.proto";'), {
    message: /list their folder in include: far\/pair.proto/,
  });
  t.notThrows(importing('import "pair.proto"; import "only/options.proto";'));
});

const ECHO = `require('node:http2').createServer({ paddingStrategy: 1, settings: JSON.parse(process.env.SETTINGS) }).on('stream', (stream, headers) => {
  stream.respond({ long: headers.long }, { waitForTrailers: true });
  stream.on('wantTrailers', () => stream.sendTrailers({ last: headers[':path'] })).pipe(stream);
}).listen(80);`;
const CALLER = `const session = require('node:http2').connect('http://echo');
const call = (path) => new Promise((resolve) => {
  const seen = [0], stream = session.request({ ':method': 'POST', ':path': path, long: '~'.repeat(20000) });
  stream.on('response', ({ long }) => seen.push(long.length)).on('trailers', ({ last }) => seen.push(last));
  stream.on('data', ({ length }) => seen[0] += length).on('end', () => resolve(seen.join(' '))).end(Buffer.alloc(150000));
});
session.once('remoteSettings', () => Promise.all(['/a', '/b'].map(call)).then((all) => (console.log(all.join(', ')), session.close())));`;

for (const [role, server, client, settings] of [
  [
    'server',
    'command: node',
    'file:',
    '{"maxConcurrentStreams":1,"initialWindowSize":9000,"headerTableSize":0}',
  ],
  ['client', 'file:', 'command: node', '{}'],
])
  testTraced(`node:http2 keeps to the windows and limits of a real ${role}`, async (t) => {
    const text = `services: { echo: { ${server} echo.js, port: 80, env: { SETTINGS: '${settings}' } } }
clients: { caller: { ${client} caller.js } }`;
    const { log } = await runProject(t, text, { 'echo.js': ECHO, 'caller.js': CALLER });
    t.true(log.includes('caller1 prints 150000 20000 /a, 150000 20000 /b'), log.join('\n'));
  });
