import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'ava';
import { loadTestcase } from '../../../../src/tester/load.ts';
import { runPrograms, runScenario } from './run-programs.ts';

test('ticks, promises, immediates and timers come in the order of Node', async (t) => {
  const client = `setTimeout(() => console.log('timer'));
setImmediate(() => console.log('immediate'));
Promise.resolve().then(() => { console.log('promise'); process.nextTick(() => console.log('tick of promise')); }).then(() => console.log('next promise'));
process.nextTick(() => console.log('tick'));
queueMicrotask(() => console.log('microtask'));
console.log('code');`;
  const { printed } = await runPrograms(t, { client });
  t.deepEqual(
    printed.map((line) => line.replace('client1: ', '')),
    ['code', 'tick', 'promise', 'microtask', 'next promise', 'tick of promise', 'immediate', 'timer'],
  );
});

test('a process ends the run with what it dies of, and where', async (t) => {
  const client = `import { Readable } from 'node:stream';
Readable.from([]).destroy(new Error('nobody hears this'));`;
  await t.throwsAsync(runPrograms(t, { client }), {
    message: /^client1 at 100 ms: nobody hears this \(client\.mjs:2:/,
  });
  await t.throwsAsync(runPrograms(t, { client: `Promise.reject(new Error('nor this'));` }), {
    message: /nor this/,
  });
});

test('a process that handles its errors goes on, and one that exits refuses connections', async (t) => {
  const server = `import { createServer } from 'node:http';
process.on('uncaughtException', ({ message }) => console.log(message));
process.on('exit', (code) => console.log('exit', code));
createServer(() => process.exit(3)).listen(80);
throw new Error('early');`;
  const client = `for (const _ of [1, 2]) await fetch('http://server/').catch(({ cause }) => console.log(cause.code));`;
  t.deepEqual((await runPrograms(t, { server, client })).printed, [
    'server1: early',
    'server1: exit 3',
    'server1: exits with code 3',
    'client1: UND_ERR_SOCKET',
    'client1: ECONNREFUSED',
  ]);
});

test('a module that is not simulated can be required, and says what to do when it is used', async (t) => {
  const client = `import { spawn } from 'node:child_process';
import dgram, { Socket } from 'node:dgram';
class Mine extends Socket {}
console.log(typeof spawn, typeof Mine, typeof dgram.createSocket);
try { spawn('ls'); } catch ({ message }) { console.log(message); }`;
  const { printed } = await runPrograms(t, { client });
  t.is(printed[0], 'client1: function function function');
  t.is(
    printed.at(-1),
    'client1: child_process.spawn is not simulated: run the other program as a service of its own',
  );
});

test('nothing of a service reaches the globals of this process', async (t) => {
  const before = Object.getOwnPropertyNames(globalThis);
  const client = `globalThis.left = 1;
global.fetch = undefined;
console.log(typeof left, typeof fetch, new Date().toISOString(), Object.getOwnPropertySymbols(globalThis).length);`;
  const { printed } = await runPrograms(t, { client });
  t.deepEqual(printed, ['client1: number undefined 2020-01-01T00:00:00.100Z 0']);
  t.deepEqual(Object.getOwnPropertyNames(globalThis), before);
});

test('a process that computes without end is ended, and the next run goes on', async (t) => {
  await t.throwsAsync(runPrograms(t, { client: 'setTimeout(() => { for (;;); });' }), {
    message: /^client1 at 101 ms: it is in an endless loop \(client\.mjs:1:/,
  });
  t.deepEqual((await runPrograms(t, { client: 'console.log(1);' })).printed, ['client1: 1']);
});

test('a program that a shell can start runs, with its hashbang and with or without waiting at its top', async (t) => {
  const programs = {
    plain: "#!/usr/bin/env node\nconsole.log('runs');",
    waiting: "#!/usr/bin/env node\nconsole.log(await 'runs');",
  };
  t.deepEqual((await runPrograms(t, programs)).printed, ['plain1: runs', 'waiting1: runs']);
});

test('a program knows that it is the one that was started', async (t) => {
  const client = `import { pathToFileURL } from 'node:url';
console.log(import.meta.url === pathToFileURL(process.argv[1]).href);
process.stdin.on('end', () => console.log('nobody types')).resume();`;
  t.deepEqual((await runPrograms(t, { client })).printed, ['client1: true', 'client1: nobody types']);
  const folder = mkdtempSync(join(tmpdir(), 'orrery-services-'));
  t.teardown(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'src/deeper'), { recursive: true });
  const files = {
    'package.json': '{}',
    'greeting.txt': 'hello',
    'src/start.cjs': `const { readFileSync } = require('node:fs');
require('./part.cjs');
if (require.main === module) console.log(readFileSync('greeting.txt', 'utf8'), readFileSync(__dirname + '/../greeting.txt', 'utf8'));`,
    'src/part.mjs': `import './deeper/part.mjs'; console.log(import.meta.url.split('/').slice(-2).join('/'));`,
    'src/deeper/part.mjs': `console.log(import.meta.dirname.split('/').at(-1), import.meta.url.split('/').slice(-2).join('/'));`,
    'src/part.cjs': "if (require.main === module) console.log('is not the one');",
    'run.yaml':
      'title: start\nservices: { start: { file: src/start.cjs }, module: { file: src/part.mjs } }\n',
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const { printed } = await runScenario(loadTestcase(join(folder, 'run.yaml')).build(1));
  t.deepEqual(printed, ['start1: hello hello', 'module1: deeper deeper/part.mjs', 'module1: src/part.mjs']);
});

test('modules of Node see the arguments, folder and memory of the service, not those of the simulator', async (t) => {
  const client = `import tty from 'node:tty';
import { pathToFileURL } from 'node:url';
import { debuglog, deprecate, parseArgs, styleText } from 'node:util';
import v8 from 'node:v8';
import { Worker } from 'node:worker_threads';
console.log(parseArgs({ options: { shard: { type: 'string' } } }).values.shard, pathToFileURL('a/').href);
debuglog('shop')('is %s', 'on');
debuglog('other')('is off');
const old = deprecate((text) => text, 'use the new one');
console.log(old(1), old(2), styleText('red', 'plain'), tty.isatty(1));
console.log(v8.getHeapStatistics().used_heap_size === process.memoryUsage().heapUsed, v8.deserialize(v8.serialize(3)));
for (const use of [() => v8.getHeapCodeStatistics(), () => new tty.WriteStream(-1), () => new Worker()])
  try { use(); } catch {}`;
  const services = { client: { file: 'client.mjs', args: ['--shard', '7'], env: { NODE_DEBUG: 'shop' } } };
  t.deepEqual((await runPrograms(t, { client }, { services })).printed, [
    'client1: 7 file:///srv/a/',
    'client1: SHOP 101: is on',
    'client1: warning: use the new one',
    'client1: 1 2 plain false',
    'client1: true 3',
    'client1: v8.getHeapCodeStatistics is not simulated: leave it out where NODE_ENV is test',
    'client1: tty.WriteStream is not simulated: write to process.stdout',
    'client1: worker_threads.Worker is not simulated: do that work in the process itself, or leave it out where NODE_ENV is test',
  ]);
});

test('a stack names the files and lines of the service', async (t) => {
  const client = `import { format } from 'node:util';

async function fail() { await format(''); throw new Error('here'); }
try { await fail(); } catch ({ stack }) { console.log(stack); }`;
  const { printed } = await runPrograms(t, { client });
  t.regex(
    printed[0] ?? '',
    /^client1: Error: here\n +at fail \(client\.mjs:3:49\)\n +at async client\.mjs:4:7$/,
  );
});

test('decorators that need metadata of types are refused with what to do, and others run', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-services-'));
  t.teardown(() => rmSync(folder, { recursive: true }));
  const load = (setting: string, main = '@((type: Function) => console.log(typeof type)) class Shop {}') => {
    const files = {
      'base.json': `{ "compilerOptions": { "experimentalDecorators": true,\n${setting}\n} }`,
      'tsconfig.json': '{ "extends": "./base" }',
      'main.ts': main,
      'run.yaml': 'title: decorators\nservices: { shop: { file: main.ts } }\n',
    };
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
    return loadTestcase(join(folder, 'run.yaml')).build(1);
  };
  t.throws(() => load('"emitDecoratorMetadata": true'), { message: /only tsc has; compile the service/ });
  t.deepEqual((await runScenario(load('// "emitDecoratorMetadata": true'))).printed, ['shop1: function']);
  const compiled = "var __decorateClass = console.log;\n__decorateClass('compiled');";
  t.deepEqual((await runScenario(load('"emitDecoratorMetadata": true', compiled))).printed, [
    'shop1: compiled',
  ]);
});

test('a signal ends a process, unless it listens for it and shuts down by itself', async (t) => {
  const graceful = `process.on('SIGTERM', (name) => setTimeout(() => process.exit(0), 50));
process.on('exit', () => process.exit(7));`;
  const abrupt = `process.on('exit', () => console.log('is not reached'));
setTimeout(() => console.log('is not reached'), 500);`;
  const faults = [
    { at: 100, signal: ['graceful1', 'abrupt1'] },
    { at: 200, signal: 'graceful1' },
    { at: 300, restart: 'graceful1' },
    { at: 400, signal: 'graceful1', name: 'SIGKILL' },
  ];
  t.deepEqual((await runPrograms(t, { graceful, abrupt }, { faults })).printed, [
    'graceful1: gets SIGTERM',
    'abrupt1: gets SIGTERM',
    'abrupt1: is ended by SIGTERM',
    'graceful1: exits with code 7',
    'graceful1: gets SIGKILL',
    'graceful1: is ended by SIGKILL',
  ]);
});

test('a write to a full disk fails, and succeeds when there is space again', async (t) => {
  const server = `import { writeFile } from 'node:fs/promises';
for (const ms of [100, 300])
  setTimeout(() => writeFile('a.txt', 'x').then(() => console.log('written'), ({ code }) => console.log(code)), ms);`;
  const faults = [{ at: 50, disk: { host: 'server1', full: true }, until: 200 }];
  t.deepEqual((await runPrograms(t, { server }, { faults })).printed, [
    'server1: ENOSPC',
    'server1: written',
  ]);
});

test('a signal of a process to itself reaches listeners later, and some signals end no process', async (t) => {
  const server = `process.on('SIGTERM', () => console.log('listener'));
process.kill(process.pid, 'SIGWINCH');
process.kill(process.pid);
console.log('sent');`;
  t.deepEqual((await runPrograms(t, { server })).printed, ['server1: sent', 'server1: listener']);
});

test('a stack has all its asynchronous frames, however deep the simulator is', async (t) => {
  const client = `async function nested(depth) {
  if (depth > 0) return void (await nested(depth - 1));
  await new Promise((resolve) => setTimeout(resolve, 1));
  console.log(new Error().stack.split('at async nested').length - 1);
}
nested(45);`;
  t.deepEqual((await runPrograms(t, { client })).printed, ['client1: 45']);
});
