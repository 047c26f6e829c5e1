/** Each program is a worker without HTTP, whose statements name the lines that they must get. */
import { mkdirSync, symlinkSync } from 'node:fs';
import test, { type ExecutionContext } from 'ava';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { simulate } from '../../../../src/runner/run/simulate.ts';
import { dropSnapshots } from '../../../../src/runner/run/snapshots.ts';
import type { TraceEvent } from '../../../../src/sim/trace/event.ts';
import type { PlacedSocketEvent, SocketEvent } from '../../../../src/sim/trace/socket-event.ts';
import { loadTestcase } from '../../../../src/tester/load.ts';
import { describeTraffic } from '../../../../src/tester/services/explain/traffic/describe-traffic.ts';
import { chooseFrames } from '../../../../src/tester/services/native/origins/choose-frames.ts';
import { needs } from '../../../needs.ts';
import { repositoryRoot } from '../../../tidy/repository.ts';
import { TRACER } from '../../tracer.ts';
import { load, tell } from '../explain/traffic/tell.ts';
import { TINY_CACHE, TINY_CACHE_YAML } from '../tiny-cache.ts';
import { createFiles } from './files/run-command.ts';

/** Plays it twice from one snapshot: with idle hooks, and with the tracking started when a client connects. */
async function checkLines(
  t: ExecutionContext,
  command: string,
  files: Readonly<Record<string, string>>,
  count: number,
): Promise<void> {
  const text = JSON.stringify({
    title: 'lines',
    services: { redis: TINY_CACHE, app: { command, after: 'redis', ready: { output: 'ready' } } },
    clients: { user: { file: 'user.mjs', start: 100 } },
  });
  const user =
    "import { connect } from 'node:net'; connect(6379, 'redis').end(); await new Promise((end) => setTimeout(end, 2000));";
  const folder = createFiles(t, { ...files, 'user.mjs': user, 'run.json': text });
  // A host has its own /tmp, and sees a checkout there only if the project links to it.
  mkdirSync(`${folder}/node_modules`, { recursive: true });
  symlinkSync(`${repositoryRoot}/node_modules/ioredis`, `${folder}/node_modules/ioredis`);
  const scenario = loadTestcase(`${folder}/run.json`).build(1);
  t.teardown(() => dropSnapshots(scenario));
  const play = (mode: 'idle' | 'tracking') =>
    runInMacrotask(() => {
      const events: TraceEvent[] = [];
      const sockets: PlacedSocketEvent[] = [];
      const record = (event: SocketEvent) => void sockets.push({ ...event, eventIndex: events.length - 1 });
      const defersOrigins = () =>
        mode === 'idle' || !sockets.some(({ host }) => host === scenario.hosts.length);
      const { digest } = simulate(scenario, {
        onEvent: (event) => void events.push(event),
        sockets: { record, findsOrigins: true, defersOrigins },
      });
      const { exchanges } = describeTraffic({ scenario, events, sockets });
      return { digest: `${digest}`, sent: exchanges.filter(({ summary }) => /:\d+$/.test(summary)) };
    });
  const [idle, tracking] = [await play('idle'), await play('tracking')];
  t.deepEqual(
    idle.sent.map(({ source }) => source),
    Array(count).fill(undefined),
  );
  t.deepEqual(
    tracking.sent.map(({ source }) => source),
    idle.sent.map(({ summary }) => summary.split(' ')[1]),
  );
  t.is(tracking.digest, idle.digest);
}

const CONNECT = `const redis = new (${load('ioredis')})({ host: 'redis', enableAutoPipelining: true }).on('ready', () => console.log('ready'));`;

needs(TRACER).serial("Node's child process has lines behind a pipeline and a deep library", (t) =>
  checkLines(
    t,
    'node main.cjs',
    {
      'main.cjs': "require('node:child_process').fork('app.cjs', { env: {}, execArgv: [] });",
      'app.cjs': `${CONNECT}
setTimeout(() => redis.get('app.cjs:2'), 1000);
setTimeout(() => require('deep')(redis, 'app.cjs:3', 200), 1100);
setTimeout(() => console.log(Math.random()), 1200);`,
      'node_modules/deep/index.js':
        'module.exports = function get(redis, key, depth) { return depth ? get(redis, key, depth - 1) : redis.get(key); };',
    },
    2,
  ),
);

needs(TRACER).serial(
  'a queued callback does not get the line that has released its connection',
  async (t) => {
    const scenario = `services: { redis: ${TINY_CACHE_YAML}, app: { command: node app.cjs, after: redis } }
clients: { user: { command: "sh -c 'sleep 1; false'" } }`;
    const { traffic } = await tell(t, scenario, {
      'lib/node_modules/pg-pool/index.js': `const socket = require('node:net').connect(6379, 'redis'), queue = [];
exports.send = (key) => socket.write('*2\\r\\n$3\\r\\nGET\\r\\n$1\\r\\n' + key + '\\r\\n');
exports.enqueue = (key) => queue.push(key);
exports.release = function release() { process.nextTick(exports.send, queue.shift()); };`,
      'app.cjs': `const pool = require('./lib/node_modules/pg-pool');
setTimeout(() => pool.send('a'), 100);
setTimeout(() => pool.enqueue('b'), 200);
setTimeout(() => pool.release(), 300);`,
    });
    t.deepEqual(
      traffic.exchanges.map(({ source }) => source),
      ['app.cjs:2', undefined],
    );
  },
);

needs(TRACER).serial('a query builder has the line that awaits it, not that of an outer function', (t) =>
  checkLines(
    t,
    'node app.cjs',
    {
      'app.cjs': `${CONNECT}
async function inner() { await null; await require('knex')(redis, 'app.cjs:2'); }
setTimeout(async () => { await inner(); }, 1000);`,
      'node_modules/knex/index.js':
        'module.exports = (redis, key) => ({ then: (...ends) => (async () => { await null; return await redis.get(key); })().then(...ends) });',
    },
    1,
  ),
);

needs(TRACER).serial('an installed server has the lines of its package', (t) =>
  checkLines(
    t,
    'node node_modules/shop/a.js',
    {
      'node_modules/shop/a.js': `${CONNECT}\nsetTimeout(() => redis.get('node_modules/shop/a.js:2'), 1000);`,
    },
    1,
  ),
);

needs(TRACER, 'python3').serial(
  'Python has lines in threads and forks, and keeps its own sitecustomize',
  (t) =>
    checkLines(
      t,
      "sh -c 'PYTHONPATH=lib python3 -u app.py'",
      {
        'lib/sitecustomize.py': 'is_own = True',
        'app.py': String.raw`import os, signal, sitecustomize, socket, sys, threading, time
assert sitecustomize.is_own and os.environ['PYTHONPATH'] == 'lib' and '/run' not in sys.path
def work():
    db = socket.create_connection(('redis', 6379)); time.sleep(1)
    db.sendall(b'*2\r\n$3\r\nGET\r\n$8\r\napp.py:5\r\n'); db.recv(99)
    return db
if os.fork(): threading.Thread(target=work).start(); print('ready')
else:
    db = work()
    for number in range(signal.SIGRTMIN, signal.NSIG): signal.signal(number, signal.SIG_DFL)
    db.sendall(b'*1\r\n$4\r\nPING\r\n')
time.sleep(9)`,
      },
      2,
    ),
);

needs(TRACER, 'ruby').serial('Ruby has lines in threads and forks', (t) =>
  checkLines(
    t,
    'ruby app.rb',
    {
      'app.rb': String.raw`require 'socket'; require 'fiddle'; GC.start
work = proc { db = TCPSocket.new('redis', 6379); sleep 1
  db.write("*2\r\n$3\r\nGET\r\n$8\r\napp.rb:3\r\n"); sleep }
fork(&work); Thread.new(&work); warn 'ready'; sleep`,
    },
    2,
  ),
);

needs(TRACER, 'php').serial('PHP has lines behind a package', (t) =>
  checkLines(
    t,
    'php app.php',
    {
      'vendor/a/b/get.php': String.raw`<?php function get($db, $key) { fwrite($db, "*2\r\n$3\r\nGET\r\n$9\r\n$key\r\n"); fgets($db); }`,
      'app.php': String.raw`<?php require 'vendor/a/b/get.php'; $db = fsockopen('redis', 6379); echo "ready\n"; sleep(1);
get($db, 'app.php:2');
array_map(fn ($key) => get($db, $key), ['app.php:3']);
sleep(9);`,
    },
    2,
  ),
);

test('without a frame of the project, the first outside of drivers, ORMs and the runtime is chosen', (t) => {
  for (const places of [
    ['node_modules/.pnpm/pg-pool@3/node_modules/pg-pool/index.js:1', 'node_modules/@shop/core/cart.js:2'],
    [
      '/usr/lib/python3.11/ssl.py:1',
      '.venv/lib/python3.11/site-packages/django/db/a.py:1',
      '.venv/lib/python3.11/site-packages/shop/a.py:2',
    ],
    [
      '/usr/lib/ruby/3.1.0/monitor.rb:1',
      '/var/lib/gems/3.1.0/gems/pg-1.4.5/lib/pg.rb:1',
      '/var/lib/gems/3.1.0/gems/shop-1.0/a.rb:2',
    ],
    ['vendor/doctrine/dbal/A.php:1', 'vendor/shop/core/A.php:2'],
  ]) {
    t.is(chooseFrames(places).source, places.at(-1));
    t.deepEqual(chooseFrames(places.slice(0, -1)), {});
    t.is(chooseFrames([...places, 'src/own:3']).source, 'src/own:3');
  }
});
