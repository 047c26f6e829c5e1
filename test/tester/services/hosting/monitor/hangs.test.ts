import test, { type ExecutionContext } from 'ava';
import { TINY_CACHE_YAML } from '../../tiny-cache.ts';
import { runProject, testTraced } from '../run-project.ts';

const SERVER = `import http from 'node:http';
http.createServer(({ url }, response) => {
  if (url === '/events') response.writeHead(200, { 'content-type': 'text/event-stream' }).write(':');
  else if (url !== '/never') setTimeout(() => response.end(), Number(url.slice(1)));
}).listen(80);`;
const ask = (path: string) =>
  `import http from 'node:http'; http.get('http://server/${path}', { agent: false }, (response) => response.resume()).on('error', () => {});`;

function run(t: ExecutionContext, client: string, fields = '', how = 'file: client.mjs, after: server') {
  const scenario = `services: { server: { file: server.mjs, port: 80 }, redis: ${TINY_CACHE_YAML} }
clients: { client: { ${how} } }\n${fields}`;
  return runProject(t, scenario, { 'server.mjs': SERVER, 'client.mjs': client });
}

const WITH_END = 'end: 1000\nexpect: { clients: holds }';

test('a request that is never answered fails the run, with or without an end', async (t) => {
  for (const fields of ['', WITH_END]) {
    const { met, seen } = await run(t, ask('never'), fields);
    t.is(met, 'no');
    t.regex(
      seen,
      /"GET \/never", sent from client1 to server1 at \d+ ms, is never answered; the connection is still open/,
    );
  }
});

test('a request that a timer answers is no hang, however long after the end', async (t) => {
  for (const fields of ['', WITH_END]) t.is((await run(t, ask('400000'), fields)).met, 'yes');
});

test('requests that block by design are no hang', async (t) => {
  const pop = `import net from 'node:net'; net.connect(6379, 'redis').write('*3\\r\\n$5\\r\\nBLPOP\\r\\n$1\\r\\nq\\r\\n$1\\r\\n0\\r\\n');`;
  t.is((await run(t, pop, WITH_END)).met, 'yes');
  t.is((await run(t, ask('events'), WITH_END)).met, 'yes');
  t.is((await run(t, ask('never'), `${WITH_END}\nblocking: [GET /never]`)).met, 'yes');
});

test('a wait is a hang only once the faults have ended', async (t) => {
  const crash = (until: string) =>
    run(t, ask('500'), `${WITH_END}\nfaults: [{ at: 100, crash: server1${until} }]`);
  t.is((await crash('')).met, 'yes');
  t.regex((await crash(', until: 200')).seen, /never answered; server1 has lost power, and restarted/);
});

test('without after, an unanswered request is only a warning, unless the scenario expects no hang', async (t) => {
  const client = `${ask('never')} import { always } from 'orrery-sim'; always('runs', true);`;
  const fields = 'end: 20000\nfaults: [{ at: 1, pause: server1, until: 2 }]';
  const { met, log } = await run(t, client, fields, 'file: client.mjs');
  t.is(met, 'yes');
  t.regex(log.join('\n'), /"GET \/never".* is never answered/);
  t.is((await run(t, client, `${fields}\nexpect: { no-hang: holds }`, 'file: client.mjs')).met, 'no');
});

const settle = (promise: string, rest = '') =>
  `import { settles } from 'orrery-sim';\nsettles(${promise});\n${rest}`;
const NEVER = 'new Promise(() => {})';
const STAYS = 'setInterval(() => {}, 50_000);';
const LATE = 'new Promise((_, reject) => setTimeout(reject, 200_000))';

test('a promise fails the run with its line if it never settles, and not if it is rejected late', async (t) => {
  for (const rest of ['', STAYS])
    t.regex(
      (await run(t, settle(NEVER, rest))).seen,
      /the promise of client.mjs:2, made on client1 at \d+ ms, never settles/,
    );
  t.is((await run(t, settle(LATE), 'end: 1000', 'file: client.mjs')).met, 'yes');
  await t.throwsAsync(run(t, settle('() => {}')), { message: /allowed: a promise/ });
});

test('a promise that waits for a fault without an end leaves the run undecided', async (t) => {
  const { met, seen } = await run(t, settle(NEVER, STAYS), `${WITH_END}\nfaults: [{ at: 5, kill: server1 }]`);
  t.is(met, 'undecided');
  t.regex(seen, /a fault never ends/);
});

testTraced('a command fails by a promise that it leaves behind, and by never ending', async (t) => {
  const command = 'command: node client.mjs, after: server';
  t.regex((await run(t, settle(NEVER), '', command)).seen, /the promise of client.mjs:2, .* never settles/);
  t.is((await run(t, settle(LATE), '', command)).met, 'yes');
  const { met, seen } = await run(t, '', '', 'command: sleep 100000, after: server');
  t.is(met, 'no');
  t.regex(seen, /the client client1 has not ended/);
});

test('a reply that was written but never arrives is a hang', async (t) => {
  const { seen } = await run(t, ask('0'), `${WITH_END}\nfaults: [{ aim: { reply: GET }, do: drop }]`);
  t.regex(seen, /never gets its whole reply; it fell silent/);
});

test('a proxy that leaves its response open when its source breaks off is a hang', async (t) => {
  const createProxy = (onClose: string) => `import http from 'node:http';
http.createServer((_, response) => http.get('http://source/', (answer) => answer.on('close', () => ${onClose}).pipe(response))).listen(80);`;
  const scenario = `services: { source: { file: source.mjs, port: 80 }, server: { file: proxy.mjs, port: 80 } }
clients: { client: { file: client.mjs, after: server } }
faults: [{ aim: { reply: GET, server: source1 }, do: close, when: after }]`;
  const source = `import http from 'node:http';
http.createServer((_, response) => response.write('a') && setTimeout(() => response.end('b'), 50)).listen(80);`;
  const runProxy = (onClose: string) =>
    runProject(t, scenario, {
      'source.mjs': source,
      'proxy.mjs': createProxy(onClose),
      'client.mjs': ask(''),
    });
  t.regex(
    (await runProxy('{}')).seen,
    /never gets its whole reply; on server1, its connection to source1 was closed/,
  );
  t.is((await runProxy('response.end()')).met, 'yes');
});

test('the wait begins anew with each fault', async (t) => {
  const client = settle(
    `new Promise((resolve) => { let turns = 0; setInterval(() => {
  turns += 1;
  if (turns === 25) fetch('http://server/0').catch(() => {});
  if (turns === 30) resolve(), setTimeout(() => process.exit(0), 1);
}, 5000); })`,
  );
  t.is((await run(t, client, 'faults: [{ aim: { reply: GET }, do: reset }]')).met, 'yes');
});
