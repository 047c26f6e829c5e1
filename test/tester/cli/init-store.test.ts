import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { parse } from 'yaml';
import { type FoundRoutes, findRoutes } from '../../../src/tester/cli/init/store/find-routes.ts';
import { runApplication } from '../../cli/application.ts';
import { type Files, writeProject } from '../../cli/project.ts';
import { needs } from '../../needs.ts';
import { IS_SOAK } from '../../soak.ts';
import { draft } from '../init/project.ts';
import { TRACER } from '../tracer.ts';

type Reply = readonly [status: number, body: unknown];

interface Store {
  /** These match `METHOD PATH BODY`, and capture the key and the value. */
  readonly put: RegExp;
  readonly read: RegExp;
  readonly found: (value: string, key: string) => unknown;
  readonly missing?: (key: string, host: string) => Reply;
  readonly written?: unknown;
  /** What all hosts but the last respond to a write, which they ignore. */
  readonly follower?: Reply;
  /** The response to a second write of a key, which is then ignored. */
  readonly exists?: Reply;
}

function search(store: Store): FoundRoutes {
  const values = new Map<string, string>();
  const respond = (host: string, request: string): Reply => {
    const [, key, value] = store.put.exec(request) ?? store.read.exec(request) ?? [];
    if (key === undefined) return [request.includes(' /api') ? 404 : 400, ''];
    const stored = values.get(key);
    if (value === undefined)
      return stored ? [200, store.found(stored, key)] : (store.missing?.(key, host) ?? [404, '']);
    if (store.follower && host !== 'b') return store.follower;
    if (stored && store.exists) return store.exists;
    values.set(key, value);
    return [200, store.written ?? 'OK'];
  };
  return findRoutes({
    hosts: ['a', 'b'],
    isExhausted: false,
    wait: () => {},
    createKey: () => `orrery${values.size}key`,
    send(host, { method, path, body }) {
      const [status, data] = respond(host, `${method} ${path} ${body}`);
      return { status, body: typeof data === 'string' ? data : JSON.stringify(data) };
    },
  });
}

const REST: Store = {
  put: /^PUT \/kv\/(\w+) \{"value":"(\w+)"/,
  read: /^GET \/kv\/(\w+)/,
  found: (value) => ({ value }),
};

test('the routes and responses of a store are found by trying', (t) => {
  const cases: readonly (readonly [Store, object])[] = [
    [
      { ...REST, follower: [307, ''] },
      { read: { path: '/kv/{key}', value: 'value', missing: [{ status: [404] }] } },
    ],
    [
      { ...REST, written: { success: true, leader: 'b' }, follower: [200, { success: false }] },
      { put: { ok: [{ json: { success: true, leader: undefined } }] } },
    ],
    [
      {
        ...REST,
        found: (value) => ({ found: true, value, node: 'a' }),
        missing: () => [200, { found: false, node: 'a' }],
      },
      { read: { missing: [{ status: [200], json: { found: false, node: undefined }, lacks: 'value' }] } },
    ],
    [
      {
        put: /^POST \/key \{"(\w+)":"(\w+)"\}/,
        read: /^GET \/key\/(\w+)/,
        found: (value, key) => ({ [key]: value }),
        missing: (key) => [200, { [key]: '' }],
      },
      {
        put: { body: { '{key}': '{value}' } },
        read: { value: '{key}', missing: [{ json: { '{key}': '' } }] },
      },
    ],
    [
      {
        put: /^GET \/set\?key=(\w+)&value=(\w+)/,
        read: /^GET \/get\?key=(\w+)/,
        found: (value) => `shard 2: ${value}\n`,
        missing: (key) => [500, `no ${key}`],
      },
      {
        put: { ok: [{ body: 'OK' }] },
        read: { value: 'shard *: {value}', missing: [{ status: [500], body: 'no {key}' }] },
      },
    ],
    [
      { ...REST, missing: (_, host) => [host === 'a' ? 500 : 404, 'none'] },
      { read: { missing: [{ status: [500] }, { status: [404] }] } },
    ],
    [{ ...REST, put: /^PUT \/kv\/(\w+) (.+)/ }, { put: { body: '{value}' } }],
    [{ ...REST, put: /^PUT \/kv\/(\w+) \{"key":"\w+","value":"(\w+)"/ }, { put: { path: '/kv/{key}' } }],
  ];
  for (const [store, http] of cases) t.like(search(store), { kind: 'found', http });
});

test('routes are not trusted if a host acknowledges a write that cannot be read', (t) => {
  t.like(search({ ...REST, follower: [200, 'OK'] }), {
    kind: 'contradicted',
    reason: 'a does not return a value that a acknowledged 10 s before',
  });
  t.deepEqual(search({ ...REST, found: () => ({}) }), { kind: 'none' });
});

test('a store is create-only if it refuses a second write, but not if it drops one', (t) => {
  t.like(search(REST), { kind: 'found', writesOnce: false });
  t.like(search({ ...REST, exists: [409, 'exists'] }), { kind: 'found', writesOnce: true });
  t.deepEqual(search({ ...REST, exists: [200, 'OK'] }), { kind: 'none' });
});

test('a route that ignores the key does not fit', (t) => {
  t.deepEqual(search({ ...REST, put: /^PUT \/(data) .*"value":"(\w+)"/, read: /^GET \/(data)/ }), {
    kind: 'none',
  });
});

function project(
  names: readonly string[],
  code: string,
  environment: object = {},
  others: object = {},
): Files {
  const services = names.map((name) => [name, { build: '.', expose: ['8000'], environment }]);
  return {
    Dockerfile: 'FROM node\nWORKDIR /app\nCOPY . .\nCMD node a.js',
    'compose.yaml': { services: { ...Object.fromEntries(services), ...others } },
    'a.js': code,
  };
}

const NODES = ['node1', 'node2'];
const PEERS = { PEERS: NODES.join() };

test('equal services are those with one program and no database', (t) => {
  const find = (names: readonly string[], others = {}) =>
    draft(t, project(names, '', {}, others)).equalServices?.names;
  t.deepEqual(find(NODES, { gateway: { build: '.', command: 'node b.js', expose: ['80'] } }), NODES);
  t.deepEqual(find(['leader', 'follower']), ['leader', 'follower']);
  t.deepEqual(find([], { db: { build: '.', expose: ['80'], scale: 3 } }), ['db']);
  t.is(find(['app']), undefined);
  t.is(find(NODES, { db: { image: 'postgres' } }), undefined);
});

const { test: testTraced } = needs(TRACER, 'curl');

const testVariant: typeof testTraced = IS_SOAK ? testTraced : () => {};

testTraced('init does not hold a store without a disk to restarts, which lose its writes', (t) => {
  // It dies of the first request that init tries.
  const code = `const values = {};
    require('http').createServer(async (request, response) => {
      const [, route, key] = request.url.split('/'), body = Buffer.concat(await request.toArray());
      if (route === 'kv' && request.method === 'PUT' && key && body.includes('{')) process.exit(1);
      if (route === 'copy') values[key] = body;
      else if (route === 'keys' && request.method === 'PUT')
        for (const peer of process.env.PEERS.split(','))
          await fetch('http://' + peer + ':8000/copy/' + key, { method: 'PUT', body }).catch(() => (response.statusCode = 503));
      else if (route !== 'keys' || !values[key]) response.statusCode = 404;
      response.end(values[key]);
    }).listen(8000);`;
  const folder = writeProject(t, project(NODES, code, PEERS, { grafana: { image: 'grafana/grafana' } }));
  const { status, stdout, stderr } = runApplication(['init'], folder);
  t.is(status, 0, stdout + stderr);
  t.regex(stdout, /grafana is left out/);
  t.like(parse(readFileSync(join(folder, 'orrery.yaml'), 'utf8')), {
    clients: undefined,
    workload: { target: NODES, http: { read: { path: '/keys/{key}' } } },
    swarm: { rounds: 6, faults: ['pause', 'partition'] },
  });
  if (!IS_SOAK) return;
  const file = join(folder, 'orrery.yaml');
  writeFileSync(file, readFileSync(file, 'utf8').replace(', faults: [pause, partition]', ''));
  const run = runApplication(['orrery.yaml'], folder);
  t.is(run.status, 1, run.stdout + run.stderr);
  t.regex(run.stdout, /acknowledged-writes/);
});

testVariant(
  'init marks the workload of a cluster that responds to nothing, which does not pass as it is',
  (t) => {
    const code =
      "require('net').createServer((socket) => socket.on('error', () => {})).listen(8000); require('net').createServer((socket) => socket.destroy()).listen(8001)";
    const folder = writeProject(t, project(NODES, code, PEERS));
    const { status, stdout, stderr } = runApplication(['init'], folder);
    t.is(status, 2, stdout + stderr);
    const run = runApplication(['orrery.yaml'], folder);
    t.not(run.status, 0);
    t.regex(stdout, /no host accepts a write.*Edit line \d+ of orrery.yaml:\n +workload: TODO/s);
  },
);

testTraced('init treats copies of a backend that do not talk to each other as a backend', (t) => {
  // A server that accepts every path gets thousands of requests.
  const code = `require('http').createServer(({ url }, response) =>
    response.writeHead(${IS_SOAK} || url === '/' ? 200 : 404).end('hello')).listen(8000)`;
  const folder = writeProject(t, project(['web1', 'web2'], code));
  const { status, stdout } = runApplication(['init'], folder);
  t.is(status, 0);
  t.regex(stdout, /write requests to http:\/\/web1:8000\/ into flow.sh/);
  t.notRegex(stdout, /workload:/);
});

testVariant('a backend stays one although a script starts copies of it', (t) => {
  const folder = writeProject(t, {
    Procfile: 'web: node a.js',
    'cluster.sh': 'PORT=8001 node a.js & PORT=8002 node a.js &',
    'a.js':
      "require('http').createServer((_, response) => response.writeHead(404).end()).listen(process.env.PORT)",
  });
  const { status, stdout } = runApplication(['init'], folder);
  t.is(status, 0, stdout);
  t.regex(stdout, /Trying the usual routes.*into flow.sh/s);
});

testTraced('init prefers a method of gRPC that refuses to a port of metrics, and marks the requests', (t) => {
  const code = `require('http').createServer((_, response) => response.writeHead(404).end()).listen(8000);
    require('http2').createServer().on('stream', (stream) => {
      stream.respond({ 'content-type': 'application/grpc' }, { waitForTrailers: true });
      stream.on('wantTrailers', () => stream.sendTrailers({ 'grpc-status': '0' })).end(Buffer.alloc(5));
    }).listen(9000);`;
  const folder = writeProject(t, {
    ...project(NODES, code, PEERS),
    'kv.proto': `syntax = "proto3"; message Pair { string key = 1; string value = 2; } message Reply { bool success = 1; }
      service KV { rpc Put(Pair) returns (Reply); rpc Get(Pair) returns (Reply); }`,
  });
  const { status, stdout, stderr } = runApplication(['init'], folder);
  t.is(status, 2, stdout + stderr);
  t.regex(stdout, /"success":false.*workload: TODO.*came nearest:\n +workload: \{ grpc:/s);
});

testTraced('init splits a start script, and finds create-only lines at the second port', (t) => {
  const script = `set -e; make; . ./.env
    for i in 1 2; do
      mkdir -p data/$i; echo 700$i >data/$i/node.conf
      (cd data/$i; CLIENTS=800$i node "$PWD/../../store.js" node.conf &)
    done
    sleep 1; curl -d 'a "b"' localhost:7001/join/$TOKEN`;
  const code = `const values = {}; let isJoined = false;
    require('http').createServer(async (request, response) => {
      isJoined ||= request.url === '/join/hush-1x9Q' && (await request.toArray()).join('') === 'a "b"';
      response.writeHead(404).end();
    }).listen(+require('fs').readFileSync(process.argv[2]));
    require('net').createServer((socket) => socket.on('error', () => {}).on('data', (line) => {
      const [verb, key, value] = line.toString().trim().split(' ');
      if (isJoined && verb === 'FETCH') return socket.write((values[key] ?? 'not found') + '\\n');
      if (!isJoined || verb !== 'ADD' || values[key]) return socket.end('ERROR\\n');
      values[key] = value;
      socket.write('OK\\n');
    })).listen(process.env.CLIENTS);`;
  const folder = writeProject(t, {
    'cluster.sh': script,
    'store.js': code,
    '.env': 'TOKEN=hush-1x9Q',
    'README.md': '`ADD a 1`, `FETCH a`',
  });
  const { status, stdout, stderr } = runApplication(['init'], folder);
  t.is(status, 0, stdout + stderr);
  t.notRegex(stdout, /hush/);
  const { services, workload } = parse(readFileSync(join(folder, 'orrery.yaml'), 'utf8'));
  t.deepEqual(services.store2, {
    command: "sh -c 'cd ./data/2 && exec node ../../store.js node.conf'",
    prepare: 'mkdir -p ./data/2',
    port: 8002,
    files: { 'data/2/node.conf': '7002\n' },
    env: { CLIENTS: '8002' },
  });
  t.deepEqual(workload, {
    target: ['store1', 'store2'],
    tcp: { put: 'ADD {key} {value}', read: 'FETCH {key}' },
    once: 1,
  });
  t.deepEqual(readdirSync(folder).sort(), ['.env', 'README.md', 'cluster.sh', 'orrery.yaml', 'store.js']);
});
