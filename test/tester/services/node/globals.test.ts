import test from 'ava';
import { runPrograms } from './run-programs.ts';

test('digests of crypto.subtle are there, and the rest says what to use instead', async (t) => {
  const client = `const bytes = await crypto.subtle.digest('SHA-256', new TextEncoder().encode('abc'));
console.log(Buffer.from(bytes).toString('hex').slice(0, 8));
try { await crypto.subtle.sign('HMAC'); } catch ({ message }) { console.log(message); }`;
  const { printed } = await runPrograms(t, { client });
  t.deepEqual(
    [printed[0], printed.at(-1)],
    [
      'client1: ba7816bf',
      'client1: crypto.subtle.sign is not simulated: use the functions of node:crypto, such as createHmac',
    ],
  );
});

test('console.countReset starts a count again from 1', async (t) => {
  const client = `console.count('a');
console.count('a');
console.countReset('a');
console.count('a');`;
  const { printed } = await runPrograms(t, { client });
  t.deepEqual(printed, ['client1: a: 1', 'client1: a: 2', 'client1: a: 1']);
});

test('crypto.subtle signs and derives keys as in RFC 4231 and RFC 7914', async (t) => {
  const client = `const hex = (buffer) => Buffer.from(buffer).toString('hex').slice(0, 16);
const bytes = (text) => new TextEncoder().encode(text);
const hmac = { name: 'HMAC', hash: 'SHA-256' };
const key = await crypto.subtle.importKey('raw', bytes('Jefe'), hmac, false, ['sign', 'verify']);
const signature = await crypto.subtle.sign('HMAC', key, bytes('what do ya want for nothing?'));
console.log(hex(signature), await crypto.subtle.verify('HMAC', key, signature, bytes('something else')));
const password = await crypto.subtle.importKey('raw', bytes('passwd'), 'PBKDF2', false, ['deriveBits']);
const parameters = { name: 'PBKDF2', hash: 'SHA-256', salt: bytes('salt'), iterations: 1 };
console.log(hex(await crypto.subtle.deriveBits(parameters, password, 512)));`;
  const { printed } = await runPrograms(t, { client }, { clients: { client: { file: 'client.mjs' } } });
  t.deepEqual(printed, ['client1: 5bdcc146bf60754e false', 'client1: 55ac046e56e3089f']);
});

test('what is random or tells the time comes from the seed, whoever asks', async (t) => {
  const client = `import { randomBytes, randomUUID } from 'node:crypto';
import { hostname } from 'node:os';
console.log(Math.random(), randomUUID(), randomBytes(8).toString('hex'), crypto.randomUUID(), performance.now(), hostname());
console.log(new Date(2020, 0, 1, 12).toISOString(), process.pid, process.uptime());`;
  const [one, other] = [await runPrograms(t, { client }), await runPrograms(t, { client })];
  t.deepEqual(one, other);
  t.is(one.printed[1], 'client1: 2020-01-01T12:00:00.000Z 101 0.125');
});

test.serial('the language and the time zone of a host are not those of the machine', async (t) => {
  const { TZ } = process.env;
  process.env['TZ'] = 'Asia/Tokyo';
  t.teardown(() => (TZ === undefined ? delete process.env['TZ'] : Object.assign(process.env, { TZ })));
  const client = `import vm from 'node:vm';
const date = new Date();
const format = new Intl.DateTimeFormat(undefined, { timeStyle: 'medium' });
console.log(date.toLocaleString(), date.toLocaleDateString('de'), date.toLocaleTimeString());
console.log(format.format() === date.toLocaleTimeString(), format.resolvedOptions().timeZone, format instanceof Intl.DateTimeFormat);
console.log((1234.5).toLocaleString(), Intl.NumberFormat().format(1234.5), Intl.NumberFormat('de').format(1234.5));
console.log(vm.runInNewContext('new Date().toLocaleString()') === date.toLocaleString());`;
  t.deepEqual((await runPrograms(t, { client })).printed, [
    'client1: 1/1/2020, 12:00:00 AM 1.1.2020 12:00:00 AM',
    'client1: true UTC true',
    'client1: 1,234.5 1,234.5 1.234,5',
    'client1: true',
  ]);
});

test('compression and gRPC-like streams of HTTP/2 need no thread of the machine', async (t) => {
  const server = `import { createServer } from 'node:http2';
import { gzip } from 'node:zlib';
createServer().on('stream', (stream, headers) => gzip(headers[':path'], (error, bytes) => {
  stream.respond({ ':status': 200 }, { waitForTrailers: true });
  stream.on('wantTrailers', () => stream.sendTrailers({ state: 'fine' }));
  stream.end(bytes);
})).listen(80);`;
  const client = `import { connect } from 'node:http2';
import { gunzipSync } from 'node:zlib';
const stream = connect('http://server').request({ ':path': '/hello' });
stream.on('response', (headers) => console.log(headers[':status']));
stream.on('trailers', ({ state }) => console.log(state));
stream.on('data', (bytes) => console.log(gunzipSync(bytes).toString()));`;
  const { printed } = await runPrograms(t, { server, client });
  t.deepEqual(printed.toSorted(), ['client1: /hello', 'client1: 200', 'client1: fine']);
});

test('code that is made of texts finds the globals of its service, too', async (t) => {
  const client = `const made = new Function('a', 'return [a, typeof fetch, Date.now() === ' + Date.now() + ']');
console.log(made(1), Function('return this')() === globalThis, made instanceof Function);`;
  t.deepEqual((await runPrograms(t, { client })).printed, ["client1: [ 1, 'function', true ] true true"]);
});

test('code that vm or an indirect eval runs has the clock and the randomness of its service', async (t) => {
  const client = `import vm from 'node:vm';
const text = '[Date.now(), Math.random() === Math.random(), new Date().getFullYear()].join()';
const indirect = (0, eval)(text);
console.log(indirect, vm.runInThisContext(text) === indirect, new vm.Script(text).runInNewContext({}) === indirect);
console.log(vm.runInNewContext('++n', { n: 1 }), Object.keys(vm.createContext({ n: 1 })), vm.compileFunction('return a + typeof fetch', ['a'])(1));`;
  t.deepEqual((await runPrograms(t, { client })).printed, [
    'client1: 1577836800100,false,2020 true true',
    "client1: 2 [ 'n' ] 1function",
  ]);
});

test('a global that a service sets has a name in all of its code, and in no other process', async (t) => {
  const client = `global.setting = 'mine';
global.fetch = () => 'another';
console.log(setting, fetch());`;
  const server = 'setTimeout(() => console.log(typeof setting, typeof globalThis.setting), 200);';
  const { printed } = await runPrograms(t, { server, client });
  t.deepEqual(printed, ['client1: mine another', 'server1: undefined undefined']);
});

test('a server that is made with options or without them answers with the class that its process has', async (t) => {
  const server = `import http from 'node:http';
http.ServerResponse.prototype.greet = function () { this.end('hello'); };
http.createServer(undefined, (_, answer) => answer.greet()).listen(80);
http.createServer({}, (_, answer) => answer.greet()).listen(81);
console.log(http.globalAgent instanceof http.Agent);`;
  const client = `for (const port of [80, 81]) console.log(await (await fetch('http://server:' + port)).text());
import http from 'node:http';
console.log(typeof http.ServerResponse.prototype.greet);`;
  const { printed } = await runPrograms(t, { server, client });
  t.deepEqual(printed, ['server1: true', 'client1: hello', 'client1: hello', 'client1: undefined']);
});
