import test from 'ava';
import { runPrograms } from './run-programs.ts';

const ECHO = `import { createServer } from 'node:net';
createServer((socket) => socket.on('error', (error) => console.log(error.message)).pipe(socket)).listen(7);`;

const connect = (options: string) => `import { connect } from 'node:net';
const socket = connect(${options});
socket.on('connect', () => console.log('connected', Date.now() - ${Date.UTC(2020, 0, 1)}));
socket.on('error', ({ name, ...error }) => console.log(JSON.stringify(error)));
socket.on('close', (hadError) => console.log('closed', hadError));`;

test('bytes arrive in order over a network that loses, doubles and reorders packets', async (t) => {
  const client = `import { connect } from 'node:net';
const socket = connect(7, 'server');
let text = '';
socket.on('data', (bytes) => { text += bytes; }).on('end', () => console.log(text === expected));
const expected = Array.from({ length: 200 }, (_, i) => 'line ' + i + '\\n').join('');
for (const line of expected.split(/(?<=\\n)/)) socket.write(line);
socket.end();`;
  const network = { latency: { min: 1, max: 50 }, loss: '10%', duplicate: '10%' };
  t.deepEqual((await runPrograms(t, { server: ECHO, client }, { network })).printed, ['client1: true']);
});

test('a port at which nobody listens refuses a connection, with the fields that Node gives', async (t) => {
  const { printed } = await runPrograms(t, { server: ECHO, client: connect("{ host: 'server', port: 8 }") });
  t.deepEqual(printed, [
    'client1: {"errno":-111,"code":"ECONNREFUSED","syscall":"connect","address":"10.0.0.1","port":8}',
    'client1: closed true',
  ]);
});

test('a name that no host has is not found', async (t) => {
  const { printed } = await runPrograms(t, { client: connect("{ host: 'nobody', port: 8 }") });
  t.deepEqual(printed, [
    'client1: client looks up nobody, which no service has; to stand in for it, give a service aliases: [nobody]',
    'client1: {"errno":-3008,"code":"ENOTFOUND","syscall":"getaddrinfo","hostname":"nobody"}',
    'client1: closed true',
  ]);
});

test('a connection to a host that is cut off times out after 127 seconds', async (t) => {
  const faults = [{ at: 50, partition: [['server1'], ['client1']] }];
  const client = `${connect("{ host: 'server', port: 7 }")}
socket.on('close', () => console.log(performance.now() > 127_000));`;
  const { printed } = await runPrograms(t, { server: ECHO, client }, { faults });
  t.deepEqual(printed, [
    'client1: {"errno":-110,"code":"ETIMEDOUT","syscall":"connect","address":"10.0.0.1","port":7}',
    'client1: closed true',
    'client1: true',
  ]);
});

test('a host that has started anew resets the connections of its earlier boot', async (t) => {
  const client = `${connect("{ host: 'server', port: 7 }")}
setTimeout(() => socket.write('still there?'), 500);`;
  const faults = [{ at: 300, crash: 'server1', until: 310 }];
  const { printed } = await runPrograms(t, { server: ECHO, client }, { faults });
  t.deepEqual(printed.slice(1), [
    'client1: {"errno":-104,"code":"ECONNRESET","syscall":"read"}',
    'client1: closed true',
  ]);
});

test('a slow reader holds back the writer, and loses nothing', async (t) => {
  const client = `import { connect } from 'node:net';
const socket = connect(7, 'server');
let sent = 0;
let received = 0;
const fill = () => { while (sent < 4e6) { sent += 1e4; if (!socket.write('x'.repeat(1e4))) { console.log('full'); return; } } socket.end(); };
socket.on('drain', fill);
socket.on('readable', () => setTimeout(() => { for (let chunk; (chunk = socket.read()); ) received += chunk.length; }, 20));
socket.on('end', () => console.log(received));
fill();`;
  const { printed } = await runPrograms(t, { server: ECHO, client });
  t.true(printed.includes('client1: full'));
  t.is(printed.at(-1), 'client1: 4000000');
});

test('a connection whose reset was lost is reset again when it sends', async (t) => {
  const server = `import { createServer } from 'node:net';
createServer((socket) => setTimeout(() => socket.resetAndDestroy(), 200)).listen(7);`;
  const client = `${connect("{ host: 'server', port: 7 }")}
setTimeout(() => socket.write('still there?'), 500);`;
  const faults = [{ at: 200, partition: [['server1'], ['client1']], until: 400 }];
  const { printed } = await runPrograms(t, { server, client }, { faults });
  t.deepEqual(printed.slice(1), [
    'client1: {"errno":-104,"code":"ECONNRESET","syscall":"read"}',
    'client1: closed true',
  ]);
});

const NAMED = `import { createServer } from 'node:net';
createServer((socket) => socket.end(process.env.HOSTNAME)).listen(7);`;
const ASK_TWENTY_TIMES = `import { connect } from 'node:net';
const answers = new Set();
for (let nth = 0; nth < 20; nth += 1)
  answers.add(await new Promise((done) => connect(7, 'server').on('data', (name) => done(\`\${name}\`))
    .on('error', ({ code, errors }) => done(code + ' ' + errors.length))));
console.log([...answers].sort().join());`;
const THREE_SERVERS = {
  server: { file: 'server.mjs', hosts: 3 },
  client: { file: 'client.mjs', start: 100 },
};

for (const [title, faults, answers] of [
  ['reach all its hosts', [], 'server1,server2,server3'],
  ['go to the next host if one is down', [{ at: 50, crash: 'server1' }], 'server2,server3'],
  [
    'fail for all hosts if all are down',
    [{ at: 50, crash: ['server1', 'server2', 'server3'] }],
    'ETIMEDOUT 3',
  ],
] as const)
  test(`connections to the name of a service ${title}`, async (t) => {
    const programs = { server: NAMED, client: ASK_TWENTY_TIMES };
    const { printed } = await runPrograms(t, programs, { services: THREE_SERVERS, faults, end: 3_000_000 });
    t.deepEqual(printed, [`client1: ${answers}`]);
  });

for (const [peer, faults, codes] of [
  ['is up', [], []],
  ['has restarted', [{ at: 300, crash: 'server1', until: 310 }], ['ECONNRESET']],
  ['is cut off', [{ at: 300, partition: [['server1'], ['client1']] }], ['ETIMEDOUT']],
] as const)
  test(`an idle connection with keep-alive finds out that its peer ${peer}`, async (t) => {
    const client = `import { connect } from 'node:net';
connect(7, 'server').setKeepAlive(true, 1000).on('error', ({ code }) => console.log(code));`;
    const { printed } = await runPrograms(t, { server: ECHO, client }, { faults, end: 15_000 });
    t.deepEqual(
      printed,
      codes.map((code) => `client1: ${code}`),
    );
  });

test('both ends of a connection can go on with TLS, as after STARTTLS', async (t) => {
  const server = `import { createServer } from 'node:net';
import { TLSSocket } from 'node:tls';
createServer((plain) => plain.once('data', () => {
  plain.write('go ahead');
  plain.on('close', () => console.log('closed'));
  const secure = new TLSSocket(plain, { isServer: true });
  secure.on('secure', () => secure.pipe(secure));
})).listen(7);`;
  const client = `import { connect } from 'node:net';
import tls from 'node:tls';
const plain = connect(7, 'server');
plain.write('STARTTLS');
plain.on('data', (text) => {
  console.log('plain', \`\${text}\`);
  const secure = tls.connect({ socket: plain }, () => secure.end('secret'));
  secure.on('data', (echo) => console.log(secure.encrypted, \`\${echo}\`));
});`;
  const { printed } = await runPrograms(t, { server, client });
  t.deepEqual(printed.toSorted(), ['client1: plain go ahead', 'client1: true secret', 'server1: closed']);
});

test('a server of tls emits secureConnection, and a connection without a port is refused', async (t) => {
  const server = `import { createServer } from 'node:tls';
createServer({}).on('secureConnection', (socket) => socket.end(\`\${socket.encrypted}\`)).listen(7);`;
  const client = `import { connect } from 'node:tls';
try { connect({ host: 'server' }); } catch ({ code }) { console.log(code); }
connect(7, 'server').on('data', (text) => console.log(\`\${text}\`));`;
  t.deepEqual((await runPrograms(t, { server, client })).printed, [
    'client1: ERR_SOCKET_BAD_PORT',
    'client1: true',
  ]);
});

test('the socket below TLS stays usable, and does not time out while data flows', async (t) => {
  const client = `import { Socket } from 'node:net';
import tls from 'node:tls';
const plain = new Socket().setTimeout(300, () => console.log('idle', echoes));
const secure = tls.connect({ socket: plain });
plain.connect(7, 'server').write('x');
let echoes = 0;
secure.on('data', () => ++echoes < 10 && setTimeout(() => secure.write('x'), 100));`;
  t.deepEqual((await runPrograms(t, { server: ECHO, client })).printed, ['client1: idle 10']);
});

test('a server of tls can reply after its client has ended', async (t) => {
  const server = `import { createServer } from 'node:tls';
createServer({ allowHalfOpen: true }, (socket) =>
  socket.resume().on('end', () => setTimeout(() => socket.end('late'), 10))).listen(7);`;
  const client = `import { connect } from 'node:tls';
connect(7, 'server').end().on('data', (text) => console.log(\`\${text}\`));`;
  t.deepEqual((await runPrograms(t, { server, client })).printed, ['client1: late']);
});

test('a process that has exited tries no further address', async (t) => {
  const server = `import { createServer } from 'node:net';
createServer((socket) => socket.on('data', (text) => console.log(\`\${text}\`))).listen(7);`;
  const client = `import { connect } from 'node:net';
for (let nth = 0; nth < 20; nth += 1) {
  const socket = connect(7, 'server', () => socket.write(Date.now() % 1000 < 200 ? 'in time' : 'too late'));
}`;
  const faults = [
    { at: 50, crash: 'server1' },
    { at: 200, signal: 'client1' },
  ];
  const { printed } = await runPrograms(t, { server, client }, { services: THREE_SERVERS, faults });
  t.true(printed.includes('server2: in time'));
  t.false(printed.some((line) => line.endsWith('too late')));
});

test('a process that has exited does not write the rest of a stream', async (t) => {
  const server = `import { createServer } from 'node:net';
import { Readable } from 'node:stream';
createServer((socket) => {
  Readable.from(Array(100).fill(Buffer.alloc(9))).pipe(socket);
  setImmediate(process.exit);
}).listen(7);`;
  const client = `import { connect } from 'node:net';
const socket = connect(7, 'server').on('error', ({ code }) => console.log(code)).on('end', () => console.log('end'));
setTimeout(() => socket.resume(), 500);`;
  const { printed } = await runPrograms(t, { server, client });
  t.deepEqual(printed, ['server1: exits with code 0', 'client1: end']);
});

test('a resolver of dns/promises returns promises, and a callback of lookup that throws is called once', async (t) => {
  const client = `import dns from 'node:dns';
process.on('uncaughtException', (error) => console.log(error.message));
new dns.promises.Resolver().resolve4('server').then((addresses) => {
  console.log(addresses.join());
  dns.lookup('server', (error) => { throw new Error('called with ' + error); });
});`;
  const { printed } = await runPrograms(t, { server: ECHO, client });
  t.deepEqual(printed, ['client1: 10.0.0.1', 'client1: called with null']);
});
