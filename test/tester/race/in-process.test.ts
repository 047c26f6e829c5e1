import { dirname, join } from 'node:path';
import { race } from '../../../src/entries/library.ts';
import { runApplication } from '../../cli/application.ts';
import { needs } from '../../needs.ts';
import { writeProject } from '../services/hosting/run-project.ts';
import { TRACER } from '../tracer.ts';

const { test } = needs(TRACER, 'redis-server', 'curl');

const DB = 'db: { command: redis-server, port: 6379 }';
const APP = `const { once } = require('events');
const http = require('http');
async function db(...words) {
  const socket = require('net').connect(6379, 'db');
  socket.write(['*' + words.length, ...words.flatMap((word) => ['$' + word.length, word]), ''].join('\\r\\n'));
  return String(await once(socket, 'data').finally(() => socket.end())).trim();
}
async function book(request, response) {
  const isFree = request.url === '/safe' ? (await db('SETNX', 'safe', '1')) === ':1' : (await db('EXISTS', 'seats')) === ':0' && (await db('INCR', 'seats'));
  response.writeHead(isFree ? 201 : 409).end();
}
const post = async (url) => (await once(http.request(url, { method: 'POST', agent: false }).end(), 'response'))[0].resume().statusCode;
async function postTo(handler, path) {
  const server = http.createServer(handler).listen(0);
  return post('http://127.0.0.1:' + server.address().port + path).finally(() => server.close());
}
`;

test('tests that run the application and reset its database are a flow, and a finding reproduces', (t) => {
  const file = writeProject(t, `services: { ${DB} }\nclients: { tests: { command: node --test a.cjs } }`, {
    'a.cjs': `${APP} const { afterEach, it } = require('node:test');
      afterEach(() => db('FLUSHALL'));
      for (const path of ['/safe', '/book'])
        it(path, { timeout: 500 }, async () => require('assert').equal(await postTo(book, path), 201));`,
  });
  const { status, stdout, stderr } = runApplication(['race', '--quick', '--workers', '1'], dirname(file));
  t.is(status, 1, stdout + stderr);
  t.deepEqual(stdout.match(/^RACE.*/gm), ['RACE  POST /book, twice at once']);
  const saved = join(dirname(file), /out\/race\/\S+\.yaml/.exec(stdout)?.[0] ?? '');
  t.regex(runApplication([saved], dirname(file)).stdout, /at once +201, 201/);
});

test('a flow waits for start-up statements, and its calls to a stub of its own are no requests', async (t) => {
  const scenario = `services: { ${DB}, app: { command: node app.cjs, port: 80, after: db } }
clients: { user: { command: node flow.cjs } }`;
  const file = writeProject(t, scenario, {
    'app.cjs': `${APP} http.createServer(book).listen(80);
      db('SET', 'seats', '1').then(() => db('BLPOP', 'slow', '1')).then(() => db('DEL', 'seats'));`,
    'flow.cjs': `${APP} postTo((_, response) => response.end(), '/stub')
      .then(async () => require('assert').equal(await post('http://app/book'), 201));`,
  });
  const result = await race(file, { workers: 1, depth: 'quick' });
  t.deepEqual(
    result.findings.map(({ key }) => key),
    ['race POST /book seats'],
    result.explain(),
  );
});

test('calls to a stub in the process of the test keep a search from passing', async (t) => {
  const file = writeProject(t, `services: { ${DB} }\nclients: { tests: { command: node a.cjs } }`, {
    'a.cjs': `${APP} const stub = http.createServer((_, response) => response.end()).listen(81).unref();
      postTo((...args) => post('http://127.0.0.1:81/charge').then(() => book(...args)), '/safe');`,
  });
  t.regex(
    (await race(file, { workers: 1, depth: 'quick' })).explain(),
    /calls of POST \/charge.*skip own process.*undecided/s,
  );
});
