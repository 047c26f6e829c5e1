import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'ava';
import {
  type SimulatedWorld,
  type SimulateOptions,
  SimulationError,
  simulate,
} from '../../../../src/entries/library.ts';

const WEB = `import { createServer } from 'node:http';
import { gzipSync } from 'node:zlib';
const ROUTES = {
  '/': (request, response) => response.end([process.env.HOSTNAME, request.method, request.headers.host].join(' ')),
  '/gzip': (_, response) => response.setHeader('content-encoding', 'gzip').end(gzipSync('unpacked')),
  '/moved': (_, response) => response.writeHead(302, { location: '/' }).end(),
  '/slow': (_, response) => setTimeout(() => response.end('late'), 5000),
  '/echo': (request, response) => request.pipe(response),
  '/method': (request, response) => response.end(request.method),
  '/exit': () => process.exit(1),
};
const server = createServer((request, response) => ROUTES[request.url](request, response));
setTimeout(() => server.listen(8080), 20);
createServer((_, response) => response.end('metrics')).listen(9090);
process.on('SIGTERM', () => server.close());`;

const folder = mkdtempSync(join(tmpdir(), 'orrery-fetch-'));
writeFileSync(join(folder, 'web.mjs'), WEB);
test.after.always(() => rmSync(folder, { recursive: true }));

const services = { web: { file: 'web.mjs', port: 8080, hosts: 2 } };
const run = (testFunction: (world: SimulatedWorld) => unknown, options: SimulateOptions = {}) =>
  simulate({ services, folder, seeds: 1, ...options }, testFunction);
const readText = async (response: Promise<Response>): Promise<string> => (await response).text();
const readCause = (response: Promise<Response>): Promise<string> =>
  response.then(
    () => 'no error',
    ({ cause }: { readonly cause: NodeJS.ErrnoException }) => `${cause.code}: ${cause.message}`,
  );

test('fetch waits for a service that starts late, and for a slow response', async (t) => {
  await run(async ({ fetch }) => {
    t.is(await readText(fetch('http://web/')), 'web1 GET web:8080');
    t.is(await readText(fetch('http://web/slow')), 'late');
  });
});

test('fetch decodes responses, follows redirects, and sends any bytes to any port', async (t) => {
  await run(async ({ fetch }) => {
    t.is(await readText(fetch('http://web/gzip')), 'unpacked');
    const moved = await fetch('http://web1/moved', { method: 'POST', body: 'x' });
    t.deepEqual(
      [moved.url, moved.redirected, await moved.text()],
      ['http://web1/', true, 'web1 GET web:8080'],
    );
    t.is((await fetch('http://web/moved', { redirect: 'manual' })).status, 302);
    const body = Uint8Array.of(0xff, 0, 0xfe);
    t.deepEqual(
      new Uint8Array(await (await fetch('http://web/echo', { method: 'PUT', body })).arrayBuffer()),
      body,
    );
    t.is(await readText(fetch('http://web:9090/')), 'metrics');
    t.is(await readCause(fetch('http://web1:9999/')), 'ECONNREFUSED: nothing listens at port 9999 of web1');
  });
});

test('fetch sends a form with the same bytes in each run', async (t) => {
  const sent = new Set<string>();
  const body = new FormData();
  body.set('name', 'value');
  await run(
    async ({ fetch }) => sent.add(await readText(fetch('http://web/echo', { method: 'POST', body }))),
    { seeds: 2 },
  );
  t.is(sent.size, 1);
});

test('fetch ends when it is aborted, when the host crashes, and when the process exits', async (t) => {
  await run(async ({ fetch, sleep, crash, now }) => {
    const controller = new AbortController();
    void sleep(100).then(() => controller.abort());
    await t.throwsAsync(fetch('http://web1/slow', { signal: controller.signal }), {
      name: 'AbortError',
      any: true,
    });
    void sleep(100).then(() => crash('web1'));
    t.is(await readCause(fetch('http://web1/slow')), 'ECONNRESET: web1 is down');
    for (const _ of [1, 2]) t.is(await readText(fetch('http://web/')), 'web2 GET web:8080');
    t.regex(await readCause(fetch('http://web/exit')), /^ECONNRESET: web2 has closed the connection/);
    t.true(now() < 300);
  });
});

test('a service that shuts down at a signal finishes its requests, and refuses new ones', async (t) => {
  await run(async ({ fetch, sleep, signal }) => {
    const slow = readText(fetch('http://web1/slow'));
    await sleep(100);
    signal('SIGTERM', 'web1');
    t.regex(await readCause(fetch('http://web1/')), /^ECONNREFUSED/);
    t.is(await slow, 'late');
  });
});

test('fetch goes to the next host of a service if one has shut down', async (t) => {
  await run(async ({ fetch, sleep, signal }) => {
    await sleep(100);
    signal('SIGKILL', 'web1');
    for (const _ of [1, 2, 3]) t.is(await readText(fetch('http://web/')), 'web2 GET web:8080');
    signal('SIGTERM', 'web2');
    t.regex(await readCause(fetch('http://web/')), /^ECONNREFUSED/);
  });
});

test('fetch sends any method, and the body as it is', async (t) => {
  await run(async ({ fetch }) => {
    t.is(await readText(fetch('http://web/method', { method: 'PURGE' })), 'PURGE');
    t.is(await readText(fetch('http://web/echo', { method: 'DELETE', body: 'why' })), 'why');
    const headers = { 'content-transfer-encoding': 'base64' };
    t.is(await readText(fetch('http://web/echo', { method: 'PUT', headers, body: 'd2h5' })), 'd2h5');
  });
});

test('the message of a failed test has its requests in words of HTTP', async (t) => {
  const askAndFail = async ({ fetch }: SimulatedWorld): Promise<void> => {
    await fetch('http://web1/echo', { method: 'POST', body: 'x' });
    await fetch('http://web1:9999/');
  };
  const { message } = await t.throwsAsync(run(askAndFail));
  t.regex(
    message,
    /ms {2}POST \/echo\n.* request x\n.* response 200 OK x\n.* cannot connect to web1:9999: ECONNREFUSED\n/,
  );
  t.regex(
    message,
    /^A test of services: .*\nopen in a browser: .* play out\/simulate\/\w+\.yaml --seed 1\n/s,
  );
});

test('the message of a failed test names a crash and a signal long before', async (t) => {
  const failLate = async ({ fetch, sleep }: SimulatedWorld): Promise<void> => {
    await sleep(100);
    for (let nth = 0; nth < 30; nth += 1) await fetch('http://web1/');
    assert.fail('late');
  };
  const faults: SimulateOptions['faults'] = [
    { at: 30, crash: 'web1', until: 40 },
    { at: 50, crash: 'web2' },
    { at: 60, signal: 'web3' },
  ];
  const { message } = await t.throwsAsync(
    run(failLate, { faults, services: { web: { ...services.web, hosts: 3 } } }),
  );
  t.regex(message, /web2 crashes\n.*web3 gets SIGTERM/);
  t.regex(message, /web1 crashes\n.*web1 starts/);
});

test('requests of a test that overlap are not taken for causes of each other', async (t) => {
  const sendAndFail = async ({ fetch }: SimulatedWorld): Promise<void> => {
    await Promise.all([1, 2].map(() => fetch('http://web1/echo', { method: 'POST', body: 'x' })));
    assert.fail('late');
  };
  const { message } = await t.throwsAsync(run(sendAndFail));
  t.regex(message, /POST \/echo +POST \/echo\n/);
  t.notRegex(message, /to web1:|put under a request/);
});

test('a short test meets the faults of a swarm', async (t) => {
  const sendSome = async ({ fetch }: SimulatedWorld): Promise<void> => {
    for (let nth = 0; nth < 5; nth += 1) await fetch('http://web1/');
  };
  const error = await t.throwsAsync(run(sendSome, { faults: 'swarm', seeds: 100 }), {
    instanceOf: SimulationError,
  });
  t.regex(error.message, /\nfetch failed: web1 is down\n/);
});

test('the message of a failed test names a fault that began long before', async (t) => {
  const failLate = async ({ fetch }: SimulatedWorld): Promise<void> => {
    for (let nth = 0; nth < 30; nth += 1) await fetch('http://web/');
    assert.fail('late');
  };
  const faults: SimulateOptions['faults'] = [
    { at: 1, partition: [['web1'], ['web2']] },
    { at: 1, loss: '50%', until: 5 },
  ];
  const { message } = await t.throwsAsync(run(failLate, { faults }));
  t.regex(message, /web1 cut off from web2/);
  t.regex(message, /no longer: 50% of packets lost/);
});
