import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import test from 'ava';
import { application, temporaryFolder } from '../../cli/application.ts';
import { freePorts } from '../../free-ports.ts';
import { needs, succeeds } from '../../needs.ts';
import { until } from '../../until.ts';
import { send } from './clients.ts';
import { openLoneServer } from './lone-server.ts';
import { Running } from './running.ts';

const PROBLEM = /content-type: application\/problem\+json\r\n/;

/** Sends a text and nothing more. @returns everything received until the other end closes the connection */
function sendText(address: string, text: string): Promise<string> {
  const [host, port] = address.split(':');
  const socket = connect(Number(port), host);
  let received = '';
  socket.setEncoding('latin1').on('data', (part: string) => {
    received += part;
  });
  socket.on('error', () => {});
  if (text !== '') socket.write(text);
  return new Promise((resolve) => socket.once('close', () => resolve(received)));
}

test.serial('a connection that sends nothing, or stalls within a request, is closed', async (t) => {
  const { address } = await openLoneServer(t, { requestTimeoutMs: 2_000 });
  const answers = await Promise.all([
    sendText(address, 'GET /kv/k HTTP/1.1\r\nho'),
    sendText(address, 'PUT /kv/k HTTP/1.1\r\nhost: localhost\r\ncontent-length: 100\r\n\r\n{"value":'),
    sendText(
      address,
      'POST /kv/k HTTP/1.1\r\nhost: localhost\r\ntransfer-encoding: chunked\r\n\r\n5\r\n{"va',
    ),
    sendText(address, ''),
    sendText(address, 'PRI * HT'),
  ]);
  for (const answer of answers.slice(0, 3)) {
    t.regex(answer, /^HTTP\/1.1 408 /);
    t.regex(answer, PROBLEM);
  }
  t.is(answers[3], '');
  t.is((await send('PUT', `http://${address}/kv/k`, '{"value":1}')).status, 200);
});

test.serial('invalid HTTP and oversized requests get a problem as reply', async (t) => {
  const { address } = await openLoneServer(t);
  for (const [text, status] of [
    ['hello\r\n\r\n', 400],
    ['GET /kv/k HTTP/1.1\r\n\r\n', 400],
    ['GET /kv/k HTTP/1.1\r\nhost: localhost\r\ncontent-length: 1\r\ntransfer-encoding: chunked\r\n\r\n', 400],
    [`GET /kv/k HTTP/1.1\r\nhost: localhost\r\nbomb: ${'x'.repeat(20_000)}\r\n\r\n`, 431],
    [`GET /${'k'.repeat(20_000)} HTTP/1.1\r\nhost: localhost\r\n\r\n`, 431],
    ['\0'.repeat(1_000), 400],
  ] as const) {
    const answer = await sendText(address, text.replace('\r\nhost', '\r\nconnection: close\r\nhost'));
    t.regex(answer, new RegExp(`^HTTP/1.1 ${status} `), text.slice(0, 60));
  }
  t.is((await send('GET', `http://${address}/kv/k`)).status, 404);
});

const formatHead = (line: string, header = 'content-length: 11'): string =>
  `${line} HTTP/1.1\r\nhost: localhost\r\n${header}\r\n\r\n`;
const formatPut = (key: string): string => `${formatHead(`PUT /kv/${key}`)}{"value":1}`;

/** Returns the statuses of all responses. Sends `rest` after a 408. Without one, it closes its side at once. */
async function listStatuses(address: string, text: string, rest?: string): Promise<string> {
  const socket = connect({ port: Number(address.split(':')[1]), host: '127.0.0.1', allowHalfOpen: true });
  let received = '';
  socket.on('data', (part) => (received += part)).write(text);
  if (rest === undefined) socket.end();
  else socket.on('end', () => socket.end(rest));
  await once(socket, 'close');
  return Array.from(received.matchAll(/HTTP\/1.1 (\d+)/g), ([, status]) => status).join();
}

test.serial('after an error, finished requests get their own responses, and no other one runs', async (t) => {
  const { address } = await openLoneServer(t, { requestTimeoutMs: 1_000 });
  await send('PUT', `http://${address}/kv/kept`, '{"value":1}');
  const [late, remove] = [formatPut('late'), 'DELETE /kv/kept'];
  const cases: readonly (readonly [statuses: string, text: string, rest?: string])[] = [
    ['408', late.slice(0, 20), late.slice(20)],
    ['408', late.slice(0, -3), late.slice(-3) + late],
    ['408', formatHead(remove), '{"value":1}'],
    ['400', `${formatHead(remove, 'transfer-encoding: chunked')}no chunk\r\n`],
    ['200,408', formatPut('a') + late.slice(0, -3), late.slice(-3)],
    ['200,200,400', `${formatPut('b')}${formatPut('c')}hello\r\n\r\n${late}`],
    ['200,400', formatPut('d') + late.slice(0, -3)],
    ['200,431', formatPut('e') + formatHead(remove, `bomb: ${'x'.repeat(20_000)}`)],
  ];
  t.deepEqual(
    await Promise.all(cases.map(([, text, rest]) => listStatuses(address, text, rest))),
    cases.map(([statuses]) => statuses),
  );
  // This write follows any that the connections could still have started.
  await send('PUT', `http://${address}/kv/f`, '{"value":1}');
  t.is((await send('GET', `http://${address}/kv`)).body, '{"keys":["a","b","c","d","e","f","kept"]}');
  t.is((await send('DELETE', `http://${address}/kv/kept`, '{}', { 'content-length': '2' })).status, 200);
});

const withManyFiles = needs(succeeds('ulimit -n 10500', 'a limit of 10 500 open files')).test;

withManyFiles('ten thousand connections are served in bounded memory', async (t) => {
  const count = 10_000;
  const port = await freePorts(1);
  const node = new Running(['serve', '--listen', `127.0.0.1:${port}`, '--replicas', '1']);
  t.teardown(() => node.stop('SIGKILL'));
  await node.says('listening');
  const sockets: Socket[] = [];
  t.teardown(() => {
    for (const socket of sockets) socket.destroy();
  });
  let answered = 0;
  const open = () =>
    new Promise<void>((resolve, reject) => {
      const socket = connect(port, '127.0.0.1');
      sockets.push(socket);
      socket.once('error', reject);
      // Most connections stay idle.
      if (sockets.length % 10 > 0) return void socket.once('connect', () => resolve());
      socket.once('data', (part) => {
        if (String(part).startsWith('HTTP/1.1 404 ')) answered += 1;
        resolve();
      });
      socket.write('GET /kv/k HTTP/1.1\r\nhost: localhost\r\n\r\n');
    });
  while (sockets.length < count) await Promise.all(Array.from({ length: 500 }, open));
  t.is(answered, count / 10);
  t.is((await send('PUT', `http://127.0.0.1:${port}/kv/k`, '{"value":1}')).status, 200);
  const { body } = await send('GET', `http://127.0.0.1:${port}/metrics`);
  const [, bytes] = /^process_resident_memory_bytes (\d+)/m.exec(body) ?? [];
  t.true(Number(bytes) < 500_000_000, bytes);
});

test('a node with a full disk reports it, serves reads, and loses nothing', async (t) => {
  const folder = temporaryFolder(t);
  const port = await freePorts(1);
  const url = (path: string) => `http://127.0.0.1:${port}${path}`;
  const args = [
    'serve',
    '--listen',
    `127.0.0.1:${port}`,
    '--replicas',
    '1',
    '--storage',
    'json',
    '--operation-timeout-ms',
    '5000',
  ];
  const serve = (limit: string) =>
    new Running(
      ['-c', `ulimit -f ${limit}; exec "$0" "$@"`, application, ...args, '--data', join(folder, 'n1')],
      {},
      '/bin/sh',
    );
  const put = (index: number) =>
    send('PUT', url(`/kv/k${index}?timeout_ms=2000`), JSON.stringify({ value: 'x'.repeat(20_000) }));
  const small = serve('128');
  t.teardown(() => small.stop('SIGKILL'));
  await small.says('listening');
  let durable = 0;
  while ((await put(durable)).status === 200) durable += 1;
  t.true(durable > 1);
  const ready = await send('GET', url('/ready'));
  t.is(ready.status, 503);
  t.regex(ready.body, /n1 is full: free some space there/);
  t.is((await send('GET', url('/kv/k0'))).status, 200);
  await small.stop('SIGKILL');
  const large = serve('unlimited');
  t.teardown(() => large.stop('SIGKILL'));
  await large.says('listening');
  await until('being ready', async () =>
    (await send('GET', url('/ready'))).status === 200 ? true : undefined,
  );
  for (let index = 0; index < durable; index += 1)
    t.is((await send('GET', url(`/kv/k${index}`))).status, 200);
  t.is((await put(durable)).status, 200);
});

/** Gives a process a small disk of its own, which grows once the file `$1` exists. */
const SMALL_DISK = `mount -t tmpfs -o size=300k none "$0"
{ for i in $(seq 900); do [ -e "$1" ] && break; sleep 0.1; done; mount -o remount,size=8m "$0"; } &
shift; exec "$@"`;

const withMounts = needs(succeeds('unshare -rm true', 'permission to mount file systems')).test;

withMounts('a node with a full disk reports it, waits for space, and loses nothing', async (t) => {
  const folder = temporaryFolder(t);
  const port = await freePorts(1);
  const url = (path: string) => `http://127.0.0.1:${port}${path}`;
  const [disk, enough] = [join(folder, 'disk'), join(folder, 'enough')];
  mkdirSync(disk);
  const args = ['serve', '--listen', `127.0.0.1:${port}`, '--replicas', '1', '--data', join(disk, 'n1')];
  const node = new Running(
    ['-rm', 'sh', '-c', SMALL_DISK, disk, enough, application, ...args, '--operation-timeout-ms', '5000'],
    {},
    'unshare',
  );
  t.teardown(() => node.stop('SIGKILL'));
  await node.says('listening');
  let durable = 0;
  const put = (index: number) =>
    send('PUT', url(`/kv/k${index}?timeout_ms=2000`), JSON.stringify({ value: 'x'.repeat(20_000) }));
  while ((await put(durable)).status === 200) durable += 1;
  t.true(durable > 1);
  const isReady = async () => (await send('GET', url('/ready'))).status === 200;
  t.false(await isReady());
  await node.says('n1 is full: free some space there');
  t.is((await send('GET', url('/kv/k0'))).status, 200);
  writeFileSync(enough, '');
  await until('room', async () => ((await isReady()) ? true : undefined));
  for (let index = 0; index <= durable; index += 1)
    t.is((await send('GET', url(`/kv/k${index}`))).status, 200);
});
