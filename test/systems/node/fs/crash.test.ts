import test from 'ava';
import { runPrograms } from '../run-programs.ts';

/** The host of `client` crashes at tick 1000, or later, and starts again a little later. */
const crashAt = (at: number) => ({
  faults: [
    { at, crash: 'client1' },
    { at: at + 100, restart: 'client1' },
  ],
  end: at + 1000,
});

/** Runs `first` on the first start, and prints the files of its folder on the second. */
const program = (first: string): string => `import fs from 'node:fs';
const { open, readFile } = fs.promises;
if (fs.existsSync('/tmp/started')) {
  for (const name of fs.readdirSync('/tmp')) console.log(name, JSON.stringify(fs.readFileSync('/tmp/' + name, 'utf8')));
} else {
  const started = await open('/tmp/started', 'w');
  await started.sync();
  ${first}
}`;

const linesOf = (printed: readonly string[]): readonly string[] =>
  printed.map((line) => line.replace('client1: ', ''));

test('a crash keeps what was synced, and loses what was written after it', async (t) => {
  const client = program(`const file = await open('/tmp/log', 'a');
  await file.write('synced ');
  await file.sync();
  await file.write('lost');
  await fs.promises.writeFile('/tmp/other', 'lost');`);
  t.deepEqual(linesOf((await runPrograms(t, { client }, crashAt(1000))).printed), [
    'log "synced "',
    'started ""',
  ]);
});

test('the system writes names after 5 seconds and contents after 30, so a file that was never synced may be found empty', async (t) => {
  const client = program(`fs.writeFileSync('/tmp/new', 'text');
  fs.renameSync('/tmp/new', '/tmp/settings');`);
  const found = async (at: number) => linesOf((await runPrograms(t, { client }, crashAt(at))).printed);
  t.deepEqual(await found(1000), ['started ""']);
  t.deepEqual(await found(10_000), ['settings ""', 'started ""']);
  t.deepEqual(await found(40_000), ['settings "text"', 'started ""']);
});

test('a file that is synced before it is renamed is found whole, under one of its names', async (t) => {
  const client = program(`const file = await open('/tmp/new', 'w');
  await file.writeFile('text');
  await file.sync();
  await file.close();
  fs.renameSync('/tmp/new', '/tmp/settings');`);
  const found = async (at: number) => linesOf((await runPrograms(t, { client }, crashAt(at))).printed);
  t.deepEqual(await found(1000), ['new "text"', 'started ""']);
  t.deepEqual(await found(10_000), ['settings "text"', 'started ""']);
});

test('parts that are written, cut and written again are the same after a restart', async (t) => {
  const client = program(`const file = await open('/tmp/log', 'w+');
  await file.write('0123456789');
  await file.sync();
  await file.write('ab', 2);
  await file.truncate(6);
  await file.write('Z', 8);
  await file.sync();
  console.log(JSON.stringify(await readFile('/tmp/log', 'utf8')));`);
  t.deepEqual(linesOf((await runPrograms(t, { client }, crashAt(1000))).printed), [
    '"01ab45\\u0000\\u0000Z"',
    'log "01ab45\\u0000\\u0000Z"',
    'started ""',
  ]);
});

test('a sync waits for as long as the disk of its host does', async (t) => {
  const client = `import { open } from 'node:fs/promises';
import { setTimeout } from 'node:timers/promises';
const file = await open('/tmp/log', 'w');
await file.write('text');
await setTimeout(200);
const before = Date.now();
await file.sync();
console.log(Date.now() - before >= 500);`;
  const faults = [{ at: 200, disk: { host: 'client1', slow: 500 } }];
  t.deepEqual((await runPrograms(t, { client }, { faults })).printed, ['client1: true']);
});

test('a crash in the middle of a sync leaves a torn write of whole blocks', async (t) => {
  const client = `import fs from 'node:fs';
if (fs.existsSync('/tmp/log')) console.log(fs.statSync('/tmp/log').size);
else {
  const file = await fs.promises.open('/tmp/log', 'w');
  setTimeout(async () => {
    await file.write(Buffer.alloc(100_000, 'x'));
    await file.sync();
    console.log('synced');
  }, 200);
}`;
  const slow = { at: 200, disk: { host: 'client1', slow: 500 } };
  const run = async (at: number) => {
    const { faults, end } = crashAt(at);
    return linesOf((await runPrograms(t, { client }, { faults: [slow, ...faults], end })).printed);
  };
  const [size] = await run(1000);
  t.true(Number(size) > 0 && Number(size) < 100_000);
  t.is(Number(size) % 4096, 0);
  t.deepEqual(await run(2000), ['synced', '100000']);
});

test('a restart with another disk finds none of the files', async (t) => {
  const client = program('');
  const faults = [
    { at: 1000, crash: 'client1' },
    { at: 1100, restart: 'client1', disk: 'lost' },
  ];
  t.deepEqual((await runPrograms(t, { client }, { faults, end: 2000 })).printed, []);
});
