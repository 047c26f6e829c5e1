import test from 'ava';
import { runProject } from '../../hosting/run-project.ts';
import { runPrograms } from '../run-programs.ts';

test('functions that are not simulated say what to do instead', async (t) => {
  const client = `import fs from 'node:fs';
import { open, symlink, watch } from 'node:fs/promises';
const handle = await open('/tmp/b', 'w');
for (const use of [() => fs.watch('.'), () => watch('.'), () => fs.fstatSync(handle.fd, { bigint: true }), () => symlink('a', 'b'), () => handle.readLines(), () => fs.openSync('a', 0o40000)])
  try { use(); } catch ({ message }) { process.emitWarning(message); }`;
  const { printed } = await runPrograms(t, { client });
  t.deepEqual(
    printed.filter((line) => line.includes('warning')).map((line) => line.replace('client1: warning: ', '')),
    [
      'fs.watch is not simulated: read the file again, by a timer',
      'fs.promises.watch is not simulated: read the file again, by a timer',
      'fs.fstat with bigint is not simulated: leave bigint out',
      'fs.promises.symlink is not simulated: use readFile, writeFile, open and the like',
      'fs.FileHandle.readLines is not simulated: use readFile, writeFile, open and the like',
      'the flags 0o40000 of fs.open are not simulated: open the file without them',
    ],
  );
});

test('what is written to the output of a process is printed', async (t) => {
  const client = `import { write, writeSync } from 'node:fs';
writeSync(1, 'at once');
write(2, 'later', () => {});`;
  t.deepEqual((await runPrograms(t, { client })).printed, ['client1: at once', 'client1: later']);
});

test('modes are enforced, and files cannot be given away, since a service is not root', async (t) => {
  const client = `import fs from 'node:fs';
fs.writeFileSync('a', '', { mode: 0o400 });
fs.mkdirSync('b', 0o500);
fs.mkdirSync('c', 0o600);
for (const use of [() => fs.writeFileSync('a', ''), () => fs.mkdirSync('b/b'), () => fs.statSync('c/c'), () => fs.chownSync('a', 0, 0)])
  try { use(); } catch ({ message }) { console.log(message); }`;
  t.deepEqual((await runPrograms(t, { client })).printed, [
    "client1: EACCES: permission denied, open 'a'",
    "client1: EACCES: permission denied, mkdir 'b/b'",
    "client1: EACCES: permission denied, stat 'c/c'",
    "client1: EPERM: operation not permitted, chown 'a'",
  ]);
});

test('files grow up to a limit, and no further', async (t) => {
  const client = `import { openSync, statSync, truncateSync, writeSync } from 'node:fs';
const file = openSync('/tmp/a', 'w');
for (const use of [() => truncateSync('/tmp/a', 1e15), () => writeSync(file, 'x', 2 ** 26)])
  try { use(); } catch ({ code }) { console.log(code, statSync('/tmp/a').size); }`;
  t.deepEqual((await runPrograms(t, { client })).printed, [
    'client1: a file of more than 64 MB is not simulated: use command: node FILE',
    'client1: EFBIG 0',
    'client1: EFBIG 0',
  ]);
});

test('a file of the project that is too large to read is not simulated', async (t) => {
  const client = `import { readFileSync } from 'node:fs';
try { readFileSync('large'); } catch ({ code }) { console.log(code); }`;
  const scenario = 'services: { client: { file: client.mjs } }\nend: 100';
  const { met, log } = await runProject(t, scenario, {
    'client.mjs': client,
    large: 'x'.repeat(2 ** 26 + 1),
  });
  t.is(met, 'undecided');
  t.true(log.includes('client1 a file of more than 64 MB is not simulated: use command: node FILE'));
  t.true(log.includes('client1 prints EFBIG'));
});

test('a host has room for 256 MB', async (t) => {
  // A tick may take only so long, so each write has one of its own.
  const client = `import { writeFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
const bytes = Buffer.alloc(2 ** 24);
for (let count = 0; ; count += 1) {
  await setTimeout(1);
  try { writeFileSync('/tmp/a', bytes); } catch ({ message }) { console.log(count, message); break; }
}`;
  t.deepEqual((await runPrograms(t, { client })).printed, [
    'client1: writing more than 256 MB is not simulated: use command: node FILE',
    'client1: 16 ENOSPC: no space left on device, write',
  ]);
});

test('accesses that go on at the same time may end in either order, as the seed decides', async (t) => {
  const client = `import { readFile, writeFile } from 'node:fs/promises';
let orders = '';
for (let round = 0; round < 20; round += 1)
  await Promise.all(['a', 'b'].map(async (name) => { await writeFile('/tmp/a', name); orders += name; }));
console.log(orders.includes('abba') || orders.includes('baab'), await readFile('/tmp/a', 'utf8') === orders.at(-1), orders);`;
  const first = await runPrograms(t, { client });
  t.regex(`${first.printed}`, /^client1: true true/);
  t.deepEqual((await runPrograms(t, { client })).printed, first.printed);
});

test('umask and chdir apply to later calls', async (t) => {
  const client = `import fs from 'node:fs';
import { resolve } from 'node:path';
console.log(process.umask(0o77).toString(8), process.umask().toString(8));
fs.mkdirSync('a');
process.chdir('a');
fs.writeFileSync('b', '');
console.log(process.cwd(), resolve('b'), fs.statSync('/srv/a/b').mode.toString(8));
for (const path of ['b', 'c']) try { process.chdir(path); } catch ({ code }) { console.log(code); }`;
  t.deepEqual((await runPrograms(t, { client })).printed, [
    'client1: 22 77',
    'client1: /srv/a /srv/a/b 100600',
    'client1: ENOTDIR',
    'client1: ENOENT',
  ]);
});

test('a reader can find a file empty while writeFile replaces its contents', async (t) => {
  const client = `import { readFile, writeFile } from 'node:fs/promises';
const seen = new Set();
for (let count = 0; count < 40; count += 1) {
  await writeFile('/tmp/a', 'old');
  seen.add((await Promise.all([writeFile('/tmp/a', 'new'), readFile('/tmp/a', 'utf8')]))[1]);
}
console.log(JSON.stringify([...seen].sort()));`;
  t.deepEqual((await runPrograms(t, { client })).printed, ['client1: ["","new","old"]']);
});
