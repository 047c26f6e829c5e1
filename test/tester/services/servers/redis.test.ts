import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import test, { type ExecutionContext } from 'ava';
import { APPLICATION_FILE } from '../../../../src/base/os/home.ts';
import { simulate } from '../../../../src/entries/library.ts';
import { hashProject } from '../../../../src/runner/search/queue/queued-testcases.ts';
import { loadTestcase } from '../../../../src/tester/load.ts';
import { findRedis } from '../../../../src/tester/services/servers/redis.ts';
import { filesIn, runApplication } from '../../../cli/application.ts';
import { needs, REDIS } from '../../../needs.ts';
import { TRACER } from '../../tracer.ts';
import { load } from '../explain/traffic/tell.ts';
import { runProject, writeProject } from '../hosting/run-project.ts';

const { serial } = needs(TRACER, REDIS);

/** Answers each request with how many there were, which Redis counts. */
const COUNTER = `
  import { createServer } from 'node:http';
  import { connect } from 'node:net';
  createServer((_, response) => {
    const redis = connect(6379, 'redis', () => redis.write('INCR visits\\r\\n'));
    redis.on('data', (reply) => {
      response.end(reply.toString().trim());
      redis.end();
    });
  }).listen(process.env.PORT);
`;

/** Returns what a client prints. `send(options, ...words)` prints the reply to a command, over a new connection. */
async function runClient(
  t: ExecutionContext,
  fields: string,
  code: string,
  files: Readonly<Record<string, string>> = {},
) {
  const client = `const Redis = ${load('ioredis')};
    const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
    async function send(options, ...words) {
      const redis = new Redis({ host: 'redis', ...options }).on('error', () => {});
      console.log('got', JSON.stringify(await redis.call(...words).catch(({ message }) => message.split(' ')[0])));
      redis.disconnect();
    }
    (async () => { ${code} })();`;
  const scenario = `${fields}\nclients: client.cjs\nend: 3000`;
  const { log, digest } = await runProject(t, scenario, { ...files, 'client.cjs': client });
  const replies = log.flatMap((line) => /^client1 prints got (.*)/.exec(line)?.[1] ?? []);
  return { replies: replies.map((reply): unknown => JSON.parse(reply)), digest };
}

serial('services share a Redis, which is empty after a crash', async (t) => {
  const folder = dirname(writeProject(t, '', { 'counter.mjs': COUNTER }));
  const services = {
    counter: { file: 'counter.mjs', port: 80, hosts: 2 },
    redis: { use: 'redis' },
  } as const;
  const { runs } = await simulate({ services, folder, seeds: 3 }, async (world) => {
    const count = async (host: string) => (await world.fetch(`http://${host}/`)).text();
    assert.deepEqual(world.hosts, ['counter1', 'counter2', 'redis1']);
    assert.equal(await count('counter1'), ':1');
    assert.equal(await count('counter2'), ':2');
    world.crash('redis1');
    world.restart('redis1');
    assert.equal(await count('counter1'), ':1');
  });
  t.is(runs, 3);
});

/** `signal` sends SIGTERM, at which a Redis with its default settings would save. */
const FAULTS = ['crash', 'kill', 'signal'];
const COUNT_TWICE = "await send({}, 'INCR', 'n'); await sleep(2000); await send({}, 'INCR', 'n');";

for (const fault of FAULTS) {
  const faults = `faults: [{ at: 500, ${fault}: redis1 }, { at: 600, restart: redis1 }]`;
  serial(`Redis is empty after a ${fault}`, async (t) => {
    const { replies } = await runClient(t, `services: { redis: { use: redis } }\n${faults}`, COUNT_TWICE);
    t.deepEqual(replies, [1, 1]);
  });

  serial(`with args for a log, Redis keeps its keys after a ${fault}`, async (t) => {
    const redis = '{ use: redis, args: [--appendonly, "yes", --appendfsync, always] }';
    const { replies } = await runClient(t, `services: { redis: ${redis} }\n${faults}`, COUNT_TWICE);
    t.deepEqual(replies, [1, 2]);
  });
}

serial('with the args that init writes, Redis keeps its keys over a graceful restart', async (t) => {
  const fields = `services: { redis: { use: redis, args: [--save, "3600", "1"] } }
faults: [{ at: 500, signal: redis1 }, { at: 600, restart: redis1 }]`;
  t.deepEqual((await runClient(t, fields, COUNT_TWICE)).replies, [1, 2]);
});

serial('a reference to a file of variables is refused, and not taken for the password', async (t) => {
  const fields = `services: { redis: { use: redis, password: "\${envFile.PW}" } }`;
  await t.throwsAsync(runClient(t, fields, ''), { message: /redis: use: redis reads no envFile/ });
});

/** Runs a client that connects at once, with a script as the first server in PATH. Returns the client's log. */
function connectAtOnce(t: ExecutionContext, script: string): string {
  const client = `require('node:net').connect(6379, 'redis').on('error', ({ code }) => console.log(code))
    .on('data', (reply) => console.log(String(reply).trim())).write('PING\\r\\n');`;
  const file = writeProject(
    t,
    'services: { redis: { use: redis }, client: { file: client.cjs } }\nend: 200',
    {
      'client.cjs': client,
    },
  );
  const cwd = dirname(file);
  writeFileSync(`${cwd}/valkey-server`, `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  runApplication([file], cwd, { PATH: `${cwd}:${process.env['PATH']}` });
  return Object.entries(filesIn(`${cwd}/out`)).find(([path]) => path.endsWith('client1.log'))?.[1] ?? '';
}

serial('a connection waits for a server that listens late, as Valkey does, unless the server ends', (t) => {
  t.regex(connectAtOnce(t, `/bin/sleep 0.03; exec ${findRedis()} "$@"`), /\+PONG/);
  t.regex(connectAtOnce(t, '/bin/sleep 0.03'), /ECONNREFUSED/);
});

serial("a queue's workers must have the same server", (t) => {
  const testcase = loadTestcase(writeProject(t, 'services: { redis: { use: redis } }\nend: 10'));
  t.true(hashProject(testcase).some(([path]) => path === findRedis()));
});

serial("Redis does not read a dump in the user's project", async (t) => {
  const files = { 'dump.rdb': 'no dump' };
  const { replies } = await runClient(t, 'services: { redis: { use: redis } }', COUNT_TWICE, files);
  t.deepEqual(replies, [1, 2]);
});

serial('Redis runs scripts and has streams, and a seed repeats', async (t) => {
  const code = `await send({}, 'EVAL', "return redis.call('XADD', KEYS[1], '*', 'a', 'b') and 7", 1, 'events');
    await send({}, 'XLEN', 'events');
    await send({}, 'XRANGE', 'events', '-', '+');`;
  const first = await runClient(t, 'services: { redis: { use: redis } }', code);
  t.deepEqual(first.replies.slice(0, 2), [7, 1]);
  t.deepEqual(await runClient(t, 'services: { redis: { use: redis } }', code), first);
});

serial('each host of Redis has its own keys, also on another port and with real addresses', async (t) => {
  const fields =
    'services: { redis: { use: redis, hosts: 2, port: 7000, start: 20 } }\nnetwork: { addresses: real }';
  const code = `for (const host of ['redis1', 'redis1', 'redis2']) await send({ host, port: 7000 }, 'INCR', 'n');`;
  t.deepEqual((await runClient(t, fields, code)).replies, [1, 2, 1]);
});

serial('with a password, Redis refuses a client that does not send it', async (t) => {
  const code = `await send({ password: "it's open" }, 'INCR', 'n'); await send({}, 'INCR', 'n');`;
  const { replies } = await runClient(t, `services: { redis: { use: redis, password: "it's open" } }`, code);
  t.deepEqual(replies, [1, 'NOAUTH']);
});

/** Runs a scenario with Redis in a process that first runs `preload`, which may change what the machine seems to have. */
function runAfter(t: ExecutionContext, preload: string) {
  const file = writeProject(t, 'services: { cache: { use: redis } }\nend: 10', { 'preload.cjs': preload });
  const words = ['--require', './preload.cjs', APPLICATION_FILE, file];
  return spawnSync(process.execPath, words, { cwd: dirname(file), encoding: 'utf8' });
}

needs(TRACER).serial('without the program, the error says what to install', (t) => {
  const { status, stderr } = runAfter(
    t,
    `const fs = require('node:fs'), { existsSync } = fs;
    fs.existsSync = (path) => !/(redis|valkey)-server$/.test(path) && existsSync(path);`,
  );
  t.is(status, 3);
  t.regex(
    stderr,
    /cache: neither redis-server nor valkey-server is installed.*install (redis-server|valkey)/s,
  );
});

test.serial('on another platform, the error says that Redis needs Linux', (t) => {
  const { status, stderr } = runAfter(t, "Object.defineProperty(process, 'platform', { value: 'darwin' });");
  t.is(status, 3);
  t.regex(stderr, /cache: use: redis starts the installed server.*only on Linux.*docker build/s);
});
