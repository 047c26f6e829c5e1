import test from 'ava';
import { runPrograms } from './run-programs.ts';

const reply = (text: string): string => `import { createServer } from 'node:net';
createServer((socket) => {
  let repliedAt;
  socket.once('data', () => { socket.write(${JSON.stringify(text)}); repliedAt = Date.now(); });
  socket.on('end', () => console.log('closed after', Math.round((Date.now() - repliedAt) / 1000)));
}).listen(80);`;

const FETCH = `const startedAt = Date.now();
fetch('http://server/').then((response) => response.text())
  .catch(({ cause }) => console.log(cause.code, Math.round((Date.now() - startedAt) / 1000)));`;
const OK = 'HTTP/1.1 200 OK\r\nContent-Length: 2\r\n';

for (const [title, text, faults, expected] of [
  ['gives up connecting', '', [{ at: 50, crash: 'server1' }], 'client1: UND_ERR_CONNECT_TIMEOUT 10'],
  ['gives up waiting for headers', '', [], 'client1: UND_ERR_HEADERS_TIMEOUT 300'],
  ['gives up waiting for the body', `${OK}\r\no`, [], 'client1: UND_ERR_BODY_TIMEOUT 300'],
  ['closes an idle connection', `${OK}\r\nok`, [], 'server1: closed after 4'],
  ['closes before its server would', `${OK}Keep-Alive: timeout=72\r\n\r\nok`, [], 'server1: closed after 70'],
] as const)
  test(`fetch ${title} when that of Node does`, async (t) => {
    const { printed } = await runPrograms(t, { server: reply(text), client: FETCH }, { faults });
    t.is(printed[0], expected);
  });

test('datagrams travel between hosts by name, and a partition loses them', async (t) => {
  const server = `import { createSocket } from 'node:dgram';
const socket = createSocket('udp4', (bytes, { port, address }) => socket.send(bytes, port, address)).bind(53);`;
  const client = `import { createSocket } from 'node:dgram';
const socket = createSocket('udp4', (bytes, { address }) => console.log(bytes + ' from ' + address));
for (const ms of [0, 200, 400]) setTimeout(() => socket.send(String(ms), 53, 'server'), ms);`;
  const faults = [{ at: 250, partition: [['server1'], ['client1']], until: 350 }];
  const { printed } = await runPrograms(t, { server, client }, { faults });
  t.deepEqual(printed, ['client1: 0 from 10.0.0.1', 'client1: 400 from 10.0.0.1']);
});

test('options and calls that are not simulated are refused by name', async (t) => {
  const calls = {
    localPort: 'net.connect({ port: 1, localPort: 2 })',
    onread: 'new net.Socket({ onread: {} })',
    ipv6Only: 'net.createServer().listen({ port: 1, ipv6Only: true })',
    requestCert: 'https.createServer({ requestCert: true })',
    resolveAny: "dns.promises.resolveAny('a')",
    udp6: "dgram.createSocket('udp6')",
    addMembership: "dgram.createSocket('udp4').addMembership('224.0.0.1')",
    maxConcurrentStreams: 'http2.createServer({ settings: { maxConcurrentStreams: 1 } })',
    dispatcher: "fetch('http://a', { dispatcher: {} })",
  };
  const client = [
    ...['dgram', 'dns', 'http2', 'https', 'net'].map((name) => `import ${name} from 'node:${name}';`),
    ...Object.values(calls).map((call) => `try { ${call}; } catch {}`),
  ].join('\n');
  const { printed } = await runPrograms(t, { client });
  for (const [index, name] of Object.keys(calls).entries())
    t.regex(printed[index] ?? '', new RegExp(`${name}.* is not simulated`));
});

test('a name has no TXT records, for which gRPC asks', async (t) => {
  const client = `import { resolveTxt } from 'node:dns';
for (const name of ['client', 'nobody']) resolveTxt(name, ({ message }) => console.log(message));`;
  const { printed } = await runPrograms(t, { client });
  t.deepEqual(printed, [
    'client1: queryTxt ENODATA client',
    'client1: client looks up nobody, which no service has; to stand in for it, give a service aliases: [nobody]',
    'client1: queryTxt ENOTFOUND nobody',
  ]);
});

test('a call site names its file as __filename does', async (t) => {
  const client = `const { prepareStackTrace } = Error;
Error.prepareStackTrace = (_, sites) => sites[0];
const site = new Error().stack;
Error.prepareStackTrace = prepareStackTrace;
console.log(site.getFileName() === __filename, site.getLineNumber(), typeof new Error().stack);`;
  t.deepEqual((await runPrograms(t, { client })).printed, ['client1: true 3 string']);
});

for (const client of ["require(['.', 'model.js'].join('/'));", "require.resolve('./package.json');"])
  test(`a service that fails to load at ${client} is advised to use a command`, async (t) => {
    await t.throwsAsync(runPrograms(t, { client }), { message: /try `command: node client\.mjs`/ });
  });

test('fetch keeps a path that begins with two slashes, and rejects a body that it cannot decompress', async (t) => {
  const server = `import { createServer } from 'node:http';
createServer(({ url }, response) => response.writeHead(200, url === '/zip' ? { 'content-encoding': 'gzip' } : {}).end(url)).listen(80);`;
  const client = `for (const path of ['//a/b', '/zip'])
  console.log(await fetch('http://server' + path).then((response) => response.text()).catch(({ cause }) => cause.code));`;
  const { printed } = await runPrograms(t, { server, client });
  t.deepEqual(
    printed.filter((line) => /^client1: \S+$/.test(line)),
    ['client1: //a/b', 'client1: Z_DATA_ERROR'],
  );
});

test('the global fetch is refused once a program has replaced its dispatcher', async (t) => {
  // Loading undici sets the first one.
  const client = `for (const value of [{}, {}]) {
  Object.defineProperty(globalThis, Symbol.for('undici.globalDispatcher.1'), { value, writable: true });
  try { console.log(await (await fetch('data:,fetched')).text()); } catch {}
}`;
  t.deepEqual((await runPrograms(t, { client })).printed, [
    'client1: fetched',
    "client1: the global fetch after undici's setGlobalDispatcher is not simulated: leave it out where NODE_ENV is test",
  ]);
});

test('a socket is not idle while a long write advances', async (t) => {
  const server = `import { createServer } from 'node:net';
createServer((socket) => socket.on('data', () => { socket.pause(); setTimeout(() => socket.resume(), 50); })).listen(80);`;
  const client = `import { connect } from 'node:net';
const socket = connect(80, 'server').setTimeout(1000, () => console.log('idle'));
socket.write(Buffer.alloc(6e6), () => console.log('written'));`;
  t.deepEqual((await runPrograms(t, { server, client })).printed, ['client1: written', 'client1: idle']);
});
