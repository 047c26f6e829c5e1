import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, realpathSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import test from 'ava';
import { Running } from '../cluster/server/running.ts';
import { deadLinks } from '../docs/dead-links.ts';
import { freePorts } from '../free-ports.ts';
import { needs, REDIS } from '../needs.ts';
import { TRACER } from '../tester/tracer.ts';
import { InstalledPackage } from './installed.ts';

const MAX_PACKAGES = 30;
const MAX_BYTES = 36_000_000;

/** Two seconds on real processes. */
const KILLED = `
title: A node that is killed loses no acknowledged write
profile: lan
cluster: { nodes: 3 }
workload: { kind: registers, clients: 2, keys: 3, operations: 50, think: 10, timeout: 20000 }
faults: [{ at: 300, crash: n2, until: 800 }]
heal: 1000
converge: 20000
expect: { acknowledged-writes: holds }
`;

const COUNTED = `
title: Redis counts a visit
services: { redis: { use: redis } }
clients: visitor.js
end: 500
`;
const VISITOR = `
import { connect } from 'node:net';
import { always } from 'orrery-sim';
const redis = connect(6379, 'redis').on('data', (reply) => {
  console.log(reply.toString().trim());
  always('a visit is counted', reply.toString() === ':1\\r\\n');
});
redis.write('INCR visits\\r\\n');
`;

let installed: InstalledPackage;
/** Before any command has written a code cache. */
let installedBytes: number;

test.before(() => {
  installed = new InstalledPackage();
  installedBytes = installed.size();
  installed.write('killed.yaml', KILLED);
  installed.write('counted.yaml', COUNTED);
  installed.write('visitor.js', VISITOR);
});

test.after.always(() => installed?.remove());

test('the package has no script of which npm would warn', (t) => {
  const manifest = JSON.parse(
    readFileSync(`${installed.folder}/node_modules/orrery-sim/package.json`, 'utf8'),
  );
  t.like(manifest, { name: 'orrery-sim', scripts: undefined });
});

test('the package brings few others', (t) => {
  const packages = installed.packages();
  t.true(packages.includes('orrery-sim'));
  t.true(packages.length <= MAX_PACKAGES, packages.join());
  t.true(installedBytes <= MAX_BYTES, `${installedBytes} bytes`);
});

test('the package writes its code cache at first use, and replaces one that is cut off or outdated', (t) => {
  const bundle = `${installed.folder}/node_modules/orrery-sim/dist/classic.cjs`;
  const cache = bundle.replace(/cjs$/, `${process.arch}.cache`);
  const run = () => {
    const { status, stdout } = installed.run([`${dirname(bundle)}/../testcases/create.conf`]);
    t.is(status, 0);
    return { stdout, writtenAt: statSync(cache).mtimeMs };
  };
  const first = run();
  t.deepEqual(run(), first);

  writeFileSync(cache, readFileSync(cache).subarray(0, 100_000));
  const repaired = run();
  t.not(repaired.writtenAt, first.writtenAt);
  t.is(repaired.stdout, first.stdout);

  // The length stays, so V8 alone would go on with the old code.
  const source = readFileSync(bundle, 'utf8');
  writeFileSync(bundle, source.replaceAll('copies in this folder', 'COPIES IN THIS FOLDER'));
  t.regex(run().stdout, /COPIES IN THIS FOLDER/);
  writeFileSync(bundle, source);
});

test('no link of the packed manual is dead', (t) => {
  const root = `${installed.folder}/node_modules/orrery-sim`;
  const read = (page: string): string => readFileSync(`${root}/${page}`, 'utf8');
  const pages = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter((path) =>
    path.endsWith('.md'),
  );
  t.deepEqual(
    pages.flatMap((page) => deadLinks(page, read(page), root)),
    [],
  );
  t.regex(read('docs/README.md'), /\]\(reference\/grade\.md\)/);
  t.regex(read('docs/README.md'), /`src\/README\.md` in the repository/);
});

/** Each command with what it ends with and says, in an order in which one leaves what the next one needs. */
const COMMANDS: readonly (readonly [line: string, status: number, says: RegExp])[] = [
  ['run read.conf --seed 2', 0, /40\/40 points.*reproduce {2}npx orrery read\.conf --seed 2/s],
  ['examples museum', 0, /a-later-read-goes-back\.yaml\n/],
  ['examples protocols/a-term-has-one-leader.yaml --copy .', 0, /election\.ts/],
  ['protocols/a-term-has-one-leader.yaml --report', 0, /report\.html/],
  ['sweep protocols/a-term-has-one-leader.yaml --seeds 1..20', 0, /20 runs/],
  ['grade read.conf --seeds 2', 0, /40\/40 {2}2 of 2 seeds/],
  ['verify read.conf', 0, /alike|same/],
  ['explain a-later-read-goes-back --futures 0', 0, /returns an\s+older value/],
  ['replay out/read/2 --node n2 --until 3', 0, /n2 starts/],
  ['shrink out/read/2', 3, /meets all its expectations/],
  ['run a-later-read-goes-back', 0, /expectations met/],
  ['check out/museum/a-later-read-goes-back/1/history.ndjson', 1, /failed: a read returned "old"/],
  ['explore protocols/a-term-has-one-leader.yaml --deviations 1 --late 5', 0, /schedules pass/],
  ['torture killed.yaml', 0, /acknowledged-writes +passed +\d+ acknowledged writes/],
  ['run counted.yaml', 0, /passed: /],
  ['replay out/counted/1 --kind noted', 0, /client1 prints: :1\n/],
  ['sweep counted.yaml --seeds 1..20', 0, /20 runs/],
  ['mutants', 3, /checkout/],
  ['help --all', 0, /^(?!.*mutants).*\n {2}serve /s],
  ['worker --queue redis://127.0.0.1:1', 3, /npm install bullmq@6 ioredis@6/],
  ['serve --data n1 --storage lmdb --listen 127.0.0.1:0', 3, /npm install lmdb/],
  ['help scenario', 0, /faults/],
  ['schema', 0, /"\$schema"/],
];

for (const [line, status, says] of COMMANDS)
  needs(...(line.includes('counted') ? [TRACER, REDIS] : [])).serial(
    `'orrery ${line}' works from the package`,
    (t) => {
      const ended = installed.run(line.split(' '));
      t.is(ended.status, status, ended.stdout + ended.stderr);
      t.regex(ended.stdout + ended.stderr, says);
    },
  );

needs('python3').serial(
  'both skeletons run from the package, which also has a copy of the Python library',
  (t) => {
    installed.run(['examples', 'own-node', '--copy', '.']);
    rmSync(join(installed.folder, 'own-node/orrery.py'));
    for (const file of ['own-node/my-node.ts', 'own-node/my-node.py'])
      t.regex(installed.run(['singlefailure.conf', '--protocol', file]).stdout, /10\/30 points/);
  },
);

test.serial('below the project, a missing package is to be installed into the project', (t) => {
  const below = `${installed.folder}/below`;
  mkdirSync(below);
  const words = [installed.command, 'worker', '--queue', 'redis://127.0.0.1:1'];
  const { stderr } = spawnSync(process.execPath, words, { cwd: below, encoding: 'utf8' });
  t.true(
    stderr.includes(`npm install --prefix ${realpathSync(installed.folder)} bullmq@6 ioredis@6`),
    stderr,
  );
});

test.serial('a node that lacks the packages for tracing says so, and leaves no lock in its folder', (t) => {
  const line = 'serve --data traced --listen 127.0.0.1:0 --otlp-endpoint http://127.0.0.1:1';
  const { status, stderr } = installed.run(line.split(' '));
  t.is(status, 3);
  t.regex(stderr, /npm install @opentelemetry/);
  t.deepEqual(readdirSync(`${installed.folder}/traced`), []);
});

test.serial(
  'a cluster runs from the package, for its commands and for a program with the client',
  async (t) => {
    const port = await freePorts(5);
    const data = `${installed.folder}/cluster`;
    const words = ['cluster', '--nodes', '3', '--port', `${port}`, '--data', data];
    const cluster = new Running(words, {}, installed.command);
    const node = `127.0.0.1:${port + 1}`;
    const say = (line: string): string => {
      const ended = installed.run([...line.split(' '), '--at', node]);
      t.is(ended.status, 0, `${line}: ${ended.stdout}${ended.stderr}`);
      return ended.stdout;
    };
    try {
      await cluster.says('ready');
      say('put greeting hello');
      t.regex(say('get greeting'), /hello/);
      for (const page of ['status', 'nodes', 'ring']) t.regex(say(page), /127\.0\.0\.1/);
      const watching = new Running(['watch', 'greeting', '--at', node], {}, installed.command);
      await watching.says('hello');
      await watching.stop('SIGINT');
      say('snapshot saved.ndjson');
      say('delete greeting');
      say('restore saved.ndjson');
      const typed = installed.run(
        ['shell', '--at', node],
        installed.command,
        'get greeting\ninsert answer 42\nget answer\n',
      );
      t.is(typed.status, 0, typed.stderr);
      t.regex(typed.stdout, /hello.*42/s);
      const controller = `127.0.0.1:${port}`;
      t.is(installed.run(['add-node', '--at', controller]).status, 0);
      t.is(installed.run(['remove-node', '4', '--at', controller]).status, 0);
      installed.write(
        'ask.js',
        `import { Client } from 'orrery-sim/client';
      const client = new Client({ nodes: ['${node}'] });
      const { body } = await client.get('greeting');
      console.log(body.value);
      await client.close();`,
      );
      t.is(installed.run(['ask.js'], process.execPath).stdout, 'hello\n');
    } finally {
      t.is(await cluster.stop('SIGINT'), 0);
    }
  },
);

test.serial('the player is served from the package', async (t) => {
  const playing = new Running(['play', 'read.conf', '--port', '0'], {}, installed.command);
  try {
    await playing.says('http://');
    const [address = ''] = /http:\/\/\S+/.exec(playing.output) ?? [];
    t.regex(await (await fetch(address)).text(), /<script type="module"/);
  } finally {
    await playing.stop();
  }
});
