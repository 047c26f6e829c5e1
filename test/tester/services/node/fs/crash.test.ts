import test, { type ExecutionContext } from 'ava';
import { listOutputs } from './run-seeds.ts';

/** Runs `first` at tick 100, and prints the files of its folder after a restart. */
const program = (first: string): string => `import fs from 'node:fs';
const { open } = fs.promises;
const syncFolder = () => fs.fsyncSync(fs.openSync('/data', 'r'));
const show = (text) => (text.length > 20 ? text.length : text);
if (fs.existsSync('/data')) {
  for (const name of fs.readdirSync('/data')) console.log(name + '=' + show(fs.readFileSync('/data/' + name, 'utf8')));
} else {
  fs.mkdirSync('/data');
  await (await open('/data')).sync();
  await new Promise((resolve) => setTimeout(resolve, 100));
  ${first}
}`;

interface Options {
  readonly crashAt?: number;
  /** A disk fault that begins before `first` runs. */
  readonly disk?: object;
  readonly restartWith?: unknown;
  readonly seedCount?: number;
}

function listAfterCrash(
  t: ExecutionContext,
  first: string,
  options: Options = {},
): Promise<readonly string[]> {
  const { crashAt = 4000, disk, restartWith = 'kept', seedCount } = options;
  const faults = [
    ...(disk === undefined ? [] : [{ at: 150, disk: { host: 'client1', ...disk } }]),
    { at: crashAt, crash: 'client1' },
    { at: crashAt + 100, restart: 'client1', disk: restartWith },
  ];
  return listOutputs(t, { client: program(first) }, { faults, end: crashAt + 200 }, seedCount);
}

const FEW = { seedCount: 8 };
const REPLACE = `fs.writeFileSync('/data/new', 'text'); fs.renameSync('/data/new', '/data/a');`;
const SYNC_AND_REPLACE = REPLACE.replace("'text'", "'text', { flush: true }");

test('a crash keeps what was synced, and may lose what was written after it', async (t) => {
  const first = `const file = await open('/data/log', 'a');
  await file.write('synced');
  await file.sync();
  await file.write('+more');`;
  t.deepEqual(await listAfterCrash(t, first), ['log=synced', 'log=synced+more']);
});

test('without a sync, names are safe after 5 seconds and contents after 30', async (t) => {
  t.deepEqual(await listAfterCrash(t, REPLACE, { seedCount: 80 }), ['', 'a=', 'a=text', 'new=', 'new=text']);
  t.deepEqual(await listAfterCrash(t, REPLACE, { crashAt: 6000 }), ['a=', 'a=text']);
  t.deepEqual(await listAfterCrash(t, REPLACE, { crashAt: 31_000, ...FEW }), ['a=text']);
});

test('a rename is safe only after a sync of its folder', async (t) => {
  t.deepEqual(await listAfterCrash(t, SYNC_AND_REPLACE), ['a=text', 'new=text']);
  t.deepEqual(await listAfterCrash(t, `${SYNC_AND_REPLACE} syncFolder();`, FEW), ['a=text']);
});

test('a write that a synced truncation has cut off does not come back', async (t) => {
  const first = `fs.writeFileSync('/data/a', '0123456789');
  fs.truncateSync('/data/a', 2);
  fs.linkSync('/data/a', '/data/b');
  syncFolder();`;
  t.deepEqual(await listAfterCrash(t, first), ['a=\0\0; b=\0\0', 'a=01; b=01']);
});

test('nothing that follows a synchronous sync survives before it has completed', async (t) => {
  const first = `fs.writeFileSync('/data/a', 'text', { flush: true });
  fs.writeFileSync('/data/done', '', { flush: true });`;
  const during = await listAfterCrash(t, first, { disk: { slow: 500 }, crashAt: 600 });
  t.deepEqual(during, ['', 'a=', 'a=text']);
  t.deepEqual(await listAfterCrash(t, first, { disk: { slow: 500 }, ...FEW }), ['a=text; done=']);
});

test('a reply that follows a synchronous sync is sent after it has completed', async (t) => {
  const server = `import fs from 'node:fs';
import net from 'node:net';
net.createServer((socket) => { fs.fdatasyncSync(fs.openSync('a', 'w')); socket.end('saved'); }).listen(80);`;
  const client = `import net from 'node:net';
net.connect(80, 'server1').on('data', () => console.log(performance.now() >= 500));`;
  const faults = [{ at: 1, disk: { host: 'server1', slow: 500 } }];
  t.deepEqual(await listOutputs(t, { server, client }, { faults, end: 2000 }, 3), ['true']);
});

test('an asynchronous sync waits for a slow disk, while timers go on', async (t) => {
  const first = `setTimeout(() => console.log('timer'), 2000);
  await fs.promises.writeFile('/data/a', 'text', { flush: true });
  console.log('synced');`;
  t.deepEqual(await listAfterCrash(t, first, { disk: { slow: 2500 }, ...FEW }), ['timer; synced; a=text']);
});

test('a stalled disk completes no sync and stores nothing', async (t) => {
  const first = `await fs.promises.writeFile('/data/a', 'text', { flush: true }); console.log('synced');`;
  t.deepEqual(await listAfterCrash(t, first, { disk: { stall: true }, ...FEW }), ['']);
});

test('a full disk refuses writes, but completes syncs', async (t) => {
  const first = `try { fs.writeFileSync('/data/a', 'text'); } catch ({ code }) { console.log(code); }
  await (await open('/data/a')).sync();
  console.log('synced');`;
  t.deepEqual(await listAfterCrash(t, first, { disk: { full: true }, ...FEW }), ['ENOSPC; synced; a=']);
});

test('the writes of a failed sync stay readable, but are never stored', async (t) => {
  const first = `try { fs.writeFileSync('/data/a', 'text', { flush: true }); } catch ({ message }) { console.log(message); }
  console.log(fs.readFileSync('/data/a', 'utf8'));`;
  t.deepEqual(await listAfterCrash(t, first, { disk: { eio: true }, crashAt: 40_000, ...FEW }), [
    'EIO: i/o error, fsync; text; a=',
  ]);
});

test('a disk that tears writes keeps a part of one', async (t) => {
  const first = `fs.writeFileSync('/data/a', 'x'.repeat(1000));`;
  t.deepEqual(await listAfterCrash(t, first, { disk: { torn: true }, ...FEW }), ['a=512']);
});

test('rot destroys what was synced', async (t) => {
  const outputs = await listAfterCrash(t, `${SYNC_AND_REPLACE} syncFolder();`, { disk: { rot: '1/4' } });
  t.true(outputs.includes('a=') && outputs.includes('a=text'));
});

test('a lost disk has no files, and an older one has the earlier ones', async (t) => {
  const first = `console.log('first');
  fs.writeFileSync('/data/a', 'old', { flush: true });
  setTimeout(() => fs.writeFileSync('/data/a', 'new', { flush: true }), 3000);`;
  t.deepEqual(await listAfterCrash(t, first, { restartWith: { older: 2000 }, ...FEW }), ['first; a=old']);
  t.deepEqual(await listAfterCrash(t, first, { restartWith: 'lost', ...FEW }), ['first']);
});

for (const disk of [{ swapped: 'other1' }, { copied: 'other1' }])
  test(`a ${Object.keys(disk)} disk has the files of the other host`, async (t) => {
    const other = `import fs from 'node:fs'; fs.writeFileSync('mine', 'of other', { flush: true });`;
    const client = `import fs from 'node:fs'; console.log(fs.existsSync('mine'));`;
    const faults = [
      { at: 500, crash: ['client1', 'other1'] },
      { at: 600, restart: 'client1', disk },
    ];
    t.deepEqual(await listOutputs(t, { other, client }, { faults, end: 700 }, 1), ['false; true']);
  });

test('changes to the files of the project, and their attributes, are the same after a restart', async (t) => {
  const client = `import fs from 'node:fs';
if (fs.existsSync('data.mjs')) {
  fs.renameSync('data.mjs', '/tmp/moved');
  fs.appendFileSync('/tmp/moved', '2;');
  fs.linkSync('/tmp/moved', 'link');
  fs.chmodSync('link', 0o600);
  fs.utimesSync('link', 5, 7);
  fs.fsyncSync(fs.openSync('link'));
}
const { mode, nlink, mtimeMs, ino } = fs.statSync('/tmp/moved');
console.log(fs.readFileSync('link', 'utf8'), mode.toString(8), nlink, mtimeMs, ino);`;
  const faults = [{ at: 500, crash: 'client1', until: 600 }];
  const outputs = await listOutputs(t, { client, data: '1;' }, { faults, end: 700 }, 3);
  t.regex(`${outputs}`, /^(1;2; 100600 2 7000 \d+); \1$/);
});

test('file calls take at most 2 ms, but have a long tail under a disk fault', async (t) => {
  const client = `import fs from 'node:fs';
let longest = 0;
for (let call = 0; call < 100; call += 1) {
  const start = Date.now();
  await fs.promises.stat('.');
  longest = Math.max(longest, Date.now() - start);
}
console.log(longest > 100 ? 'long' : longest);`;
  const faults = [{ at: 101, disk: { host: 'client1', spikes: true } }];
  t.deepEqual(await listOutputs(t, { client }, { end: 1000 }, 3), ['2']);
  t.deepEqual(await listOutputs(t, { client }, { faults, end: 30_000 }, 3), ['long']);
});

test('an unsynced append may leave zeros once the journal is committed', async (t) => {
  const first = `fs.writeFileSync('/data/a', 'old', { flush: true }); fs.appendFileSync('/data/a', '++');`;
  t.deepEqual(await listAfterCrash(t, first, { crashAt: 6000 }), ['a=old', 'a=old\0\0', 'a=old++']);
});

test('fdatasync after an overwrite does not make a rename safe', async (t) => {
  const first = `${SYNC_AND_REPLACE} const file = await open('/data/a', 'r+'); await file.write('n'); await file.datasync();`;
  t.deepEqual(await listAfterCrash(t, first), ['a=next', 'new=next']);
});

test('a write with O_SYNC leaves the other pages unsynced', async (t) => {
  const first = `fs.writeFileSync('/data/a', 'x'.repeat(5000)); fs.writeFileSync('/data/a', 'y', { flag: 'rs+' });`;
  t.deepEqual(await listAfterCrash(t, first), ['a=4096', 'a=5000']);
});
