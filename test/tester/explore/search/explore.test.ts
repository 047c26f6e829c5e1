import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import test, { type ExecutionContext } from 'ava';
import { eventually, SimulationError, simulate } from '../../../../src/entries/library.ts';
import { temporaryFolder, testcases } from '../../../cli/application.ts';
import { follow } from '../../../cli/follow.ts';
import { IS_SOAK } from '../../../soak.ts';
import { writeProject } from '../../services/hosting/run-project.ts';

const SERVER = `import net from 'node:net';
net.createServer((socket) => socket.on('error', () => {}).on('data', () => socket.write('#pong'))).listen(80);`;

/** A client that calls three times. After a close it connects again, and then does `onReconnect`. */
const createClient = (onReconnect: string) => `import net from 'node:net';
import { settles } from 'orrery-sim';
let socket, waiting, failures = 0;
const send = () => socket.write('#ping');
const connect = () => {
  socket = net.connect(80, 'server').on('error', () => {}).on('data', () => ((failures = 0), waiting?.()));
  socket.on('close', () => setTimeout(() => { connect(); failures += 1; ${onReconnect} }, 1000));
};
connect();
for (let call = 0; call < 3; call += 1) await settles(new Promise((resolve) => ((waiting = resolve), send())));
process.exit(0);`;
const SCENARIO =
  'services: { server: { file: server.mjs, port: 80 } }\nclients: { client: { file: client.mjs, after: server } }';

async function explore(t: ExecutionContext, client: string, ...flags: string[]) {
  const folder = dirname(writeProject(t, SCENARIO, { 'server.mjs': SERVER, 'client.mjs': client }));
  return { folder, ...(await follow(['explore', 'orrery.yaml', '--workers', '1', ...flags], folder)) };
}

/** Without a limit, a search ends only after a hundred random runs without news. */
const limitRuns = (count: number): string[] => (IS_SOAK ? ['--time', '24h'] : ['--runs', `${count}`]);

function findSaved(folder: string): string {
  const [name = ''] = readdirSync(join(folder, 'out/explore/orrery'));
  return join(folder, 'out/explore/orrery', name);
}

test('a correct client passes, and the search says what it covered', async (t) => {
  const { status, stdout } = await explore(t, createClient('send();'), ...limitRuns(100));
  t.is(status, 0, stdout);
  t.regex(
    stdout,
    /(\d+) of \1 points, no failure\n.* (\d+) of \2 with one fault, (\d+) of \3 with a second, [1-9]\d+ random/,
  );
});

test('a forgotten call is one failure, shrunk to a scenario that shows it, with any number of workers', async (t) => {
  const runs = IS_SOAK ? '60' : '30';
  const { status, stdout, folder } = await explore(t, createClient(''), '--runs', runs);
  t.is(status, 1);
  t.regex(
    stdout,
    /the promise of client.mjs:10, .* never settles; its connection to server1 broke.*\n +when the connection is reset in place of a reply/,
  );
  t.regex(stdout, /points, 1 distinct failure\n/);
  const saved = findSaved(folder);
  t.regex(
    readFileSync(saved, 'utf8'),
    /faults:\n {2}- \{ aim: \{ reply: any, client: client1, server: server1 \}, do: reset \}\nexpect/,
  );
  t.is((await follow([saved], folder)).status, 1);
  const inWorkers = await follow(['explore', 'orrery.yaml', '--workers', '2', '--runs', runs], folder);
  t.is(inWorkers.stdout, stdout);
  await follow(['explore', 'orrery.yaml', '--workers', '1', '--runs', '1'], folder);
  t.is(findSaved(folder), saved, 'a search without the failure keeps its file');
});

test('explore and sweep report a failure as JSON and JUnit, and accept it by its key', async (t) => {
  const runs = IS_SOAK ? '20' : '6';
  const flags = ['--json', '--junit', 'result.xml'];
  const { stdout, folder } = await explore(t, createClient(''), '--runs', runs, ...flags);
  const read = (name: string) => readFileSync(join(folder, name), 'utf8');
  const [{ key }] = JSON.parse(stdout).findings;
  t.is(read('out/explore/orrery.json'), stdout);
  t.true(read('result.xml').includes(`name="${key}"><failure`));
  const rerun = async (...words: string[]) =>
    JSON.parse(
      (await follow([...words, '--workers', '1', '--accepted', 'known.txt', ...flags], folder)).stdout,
    );
  writeFileSync(join(folder, 'known.txt'), key);
  t.like(await rerun('explore', 'orrery.yaml', '--runs', runs), {
    verdict: 'undecided',
    findings: [{ key, isAccepted: true }],
  });
  writeFileSync(
    join(folder, 'client.mjs'),
    createClient('').replace('exit(0)', 'exit(Math.random() < 0.5 ? 1 : 0)'),
  );
  const swept = await rerun('sweep', 'orrery.yaml', '--seeds', '8');
  const [
    {
      failure,
      seeds: [seed],
    },
  ] = swept.testcases[0].groups;
  t.is(swept.verdict, 'broken');
  writeFileSync(join(folder, 'known.txt'), failure);
  t.is((await rerun('sweep', 'orrery.yaml', '--seeds', '8')).verdict, 'holds');
  t.regex(read('result.xml'), /failures="0" errors="0" skipped="1"/);
  t.is(
    (await rerun('sweep', 'orrery.yaml', '--seeds', `${seed}..${seed}`)).verdict,
    'undecided',
    'no seed has passed',
  );
});

test('a client that gives up is found by a long outage, which is shrunk to what it takes', async (t) => {
  const { stdout, folder } = await explore(t, createClient('if (failures < 8) send();'), '--runs', '40');
  t.regex(stdout, /never settles/);
  const [, ms] = /for: (\d+)/.exec(readFileSync(findSaved(folder), 'utf8')) ?? [];
  t.true(Number(ms) > 6000 && Number(ms) < 8000, ms);
});

test('a bug that needs a second fault during the recovery is found', async (t) => {
  const client = createClient(
    "if (failures === 1 || socket.bytesRead === 0 && !globalThis.wasOpen) send(); globalThis.wasOpen = false; socket.on('connect', () => (globalThis.wasOpen = true));",
  );
  t.regex((await explore(t, client, ...limitRuns(60))).stdout, /never settles.*\n +when .*\n +and /);
});

test('a search that is cut short, or has nothing to aim at, does not pass', async (t) => {
  const short = await explore(t, createClient('send();'), '--runs', '3');
  t.is(short.status, 2);
  t.regex(short.stdout, /undecided: the budget ended/);
  const idle = await explore(t, '');
  t.is(idle.status, 2);
  t.regex(idle.stdout, /no fault could be aimed/);
});

test('the status of a client is a failure, unless it is to be ignored', async (t) => {
  const client = `import net from 'node:net';
net.connect(80, 'server').on('error', () => process.exit(1)).on('data', () => process.exit(0)).write('#ping');`;
  const strict = await explore(t, client, '--runs', '5');
  t.is(strict.status, 1);
  t.regex(strict.stdout, /--ignore-status/);
  t.is((await explore(t, client, '--ignore-status')).status, 0);
});

test('a flag of the search of packets chooses that search', async (t) => {
  t.regex(
    (await explore(t, createClient('send();'), '--deviations', '0')).stdout,
    /0 deviations +1 schedule/,
  );
});

test('simulate explores the faults of a test, and says how to repeat a failure', async (t) => {
  const relay = `import http from 'node:http';
const charge = (headers) => fetch('http://bank/', { method: 'POST', headers }).then((answer) => answer.text());
http.createServer(async (_, response) => {
  const headers = { 'x-order': 'tea', ...(process.env.KEY && { 'idempotency-key': 'tea' }) };
  response.end(await charge(headers).catch(() => charge(headers)).catch(() => 'failed'));
}).listen(80);`;
  const folder = dirname(writeProject(t, '', { 'relay.mjs': relay }));
  const runTest = (env: Record<string, string>, options: object = { faults: 'explore', seeds: 1 }) => {
    const services = {
      bank: { file: join(testcases, 'services/bank.js'), port: 80, spared: true },
      relay: { file: 'relay.mjs', port: 80, after: 'bank', env, spared: true },
    };
    return simulate({ services, folder, ...options }, async ({ fetch }) => {
      assert.equal((await fetch('http://relay/')).status, 200);
    });
  };
  const error = await t.throwsAsync(runTest({}), {
    instanceOf: SimulationError,
    message: /an order is charged once/,
  });
  const faults = JSON.parse(/faults: (\[.*\])$/.exec(error.message)?.[1] ?? '');
  await t.throwsAsync(runTest({}, { faults, seeds: 1 }), { instanceOf: SimulationError });
  t.true((await runTest({ KEY: 'yes' })).runs > 20);
});

/** `make soak` explores all correct examples. */
const SAMPLES = /^a-(file-synced|reconnect|repeated-invalidation|retry-with-a-key)/;

for (const name of readdirSync(join(testcases, 'services')).filter((file) => file.endsWith('.yaml'))) {
  const path = join(testcases, 'services', name);
  const text = readFileSync(path, 'utf8');
  if (!text.includes('always: holds') || (!IS_SOAK && !SAMPLES.test(name))) continue;
  test.serial(`${name} has no failure under explore`, async (t) => {
    const budget = IS_SOAK ? ['--time', '24h'] : ['--runs', '8', '--workers', '1'];
    const { status, stdout } = await follow(['explore', path, ...budget], temporaryFolder(t));
    t.regex(stdout, /points, no failure/);
    t.notRegex(stdout, /undecided: (?!the budget)/);
    t.is(status, IS_SOAK ? 0 : 2);
  });
}

test('a search in which hangs could not be judged does not pass', async (t) => {
  const scenario = `${SCENARIO.replace('{ server:', '{ other: { file: server.mjs, port: 80 }, server:')}
faults: [{ at: 0, crash: other1 }]\nend: 3000`;
  const folder = dirname(writeProject(t, scenario, { 'server.mjs': SERVER, 'client.mjs': createClient('') }));
  const { status, stdout } = await follow(['explore', 'orrery.yaml', '--workers', '1'], folder);
  t.is(status, 2);
  t.regex(stdout, /undecided: exercised: a fault never ends/);
});

test('an optional fault of the scenario that never happens does not count against the search', async (t) => {
  const scenario = `${SCENARIO}\nfaults: [{ aim: { reply: any, nth: 1000 }, do: reset, optional: true }]`;
  const files = { 'server.mjs': SERVER, 'client.mjs': createClient('send();') };
  const folder = dirname(writeProject(t, scenario, files));
  const { status, stdout } = await follow(
    ['explore', 'orrery.yaml', '--workers', '1', '--runs', '60'],
    folder,
  );
  t.is(status, 0, stdout);
  t.regex(stdout, /the budget ended before all second faults were tried/);
});

async function exploreScenario(t: ExecutionContext, extra: string, client: string, runs: number) {
  const folder = dirname(
    writeProject(t, `${SCENARIO}\n${extra}`, { 'server.mjs': SERVER, 'client.mjs': client }),
  );
  return {
    folder,
    ...(await follow(['explore', 'orrery.yaml', '--workers', '1', '--runs', String(runs)], folder)),
  };
}

test('a client that never gets through does not pass', async (t) => {
  const client = "import net from 'node:net'; net.connect(81, 'server').on('error', () => {});";
  const { status, stdout, folder } = await exploreScenario(t, '', client, 10);
  t.regex(
    (await follow(['orrery.yaml'], folder)).stdout,
    /client1 has succeeded without talking to any service/,
  );
  t.is(status, 2);
  t.regex(stdout, /undecided: client1 reaches no service even without faults/);
});

test('points after heal are counted, and leave the search undecided if only the swarm has set it', async (t) => {
  const client = `import net from 'node:net';
const call = () => net.connect(80, 'server').on('error', () => {}).end('#ping').resume();
call();
setTimeout(() => fetch('http://server/late').catch(() => {}).then(() => process.exit(0)), 4000);
setTimeout(() => process.exit(0), 5000);`;
  const swarm = await exploreScenario(t, 'swarm: true\nend: 9000', client, 60);
  const stated = await exploreScenario(t, 'heal: 3000\nend: 9000', client, 60);
  t.regex(swarm.stdout, /undecided: the swarm heals at 3000 ms by default/);
  t.regex(stated.stdout, /no fault was tried at \d+ more points?, after heal/);
  t.deepEqual([swarm.status, stated.status], [2, 0]);
});

/** A client that wants one reply, and calls again a while after its connection has broken. */
const createPatientClient = (retryMs: number) => `import net from 'node:net';
import { eventually } from 'orrery-sim';
let isDone = false;
eventually('a reply arrives', () => isDone);
const call = () => net.connect(80, 'server').on('error', () => {}).on('data', () => (isDone = true))
  .on('close', () => isDone || setTimeout(call, ${retryMs})).setTimeout(5000, function () { this.destroy(); }).write('#ping');
setTimeout(call, 500);
setInterval(() => {}, 1e6);`;

test('an eventually gets the time to recover from a fault, also beyond the end', async (t) => {
  const { stdout } = await exploreScenario(t, 'end: 2000', createPatientClient(20_000), 60);
  t.regex(stdout, /(\d+) of \1 points, no failure/);
});

test('a failed eventually is shrunk to a scenario that the fixed program passes', async (t) => {
  const { stdout, folder } = await exploreScenario(t, 'end: 2000', createPatientClient(1e9), 5);
  t.regex(stdout, /FAILS .* eventually a reply arrives/);
  const run = async () => {
    const { stdout, stderr } = await follow([findSaved(folder)], folder);
    return stdout + stderr;
  };
  t.regex(await run(), /never became true/);
  writeFileSync(join(folder, 'client.mjs'), createPatientClient(20_000));
  t.regex(await run(), /passed: 2\/2 expectations met/);
});

test('a client with a wrong name does not pass beside one that works', async (t) => {
  const scenario = SCENARIO.replace('{ client:', '{ lost: { file: lost.mjs, after: server }, client:');
  const lost = "import net from 'node:net'; net.connect(80, 'sever').on('error', () => {});";
  const files = { 'server.mjs': SERVER, 'client.mjs': createClient('send();'), 'lost.mjs': lost };
  const folder = dirname(writeProject(t, scenario, files));
  const { stdout } = await follow(['explore', 'orrery.yaml', '--workers', '1', '--runs', '1'], folder);
  t.regex(stdout, /undecided: lost1 reaches no service/);
});

test('the eventually of a host that is paused at the end is checked after the pause', async (t) => {
  const scenario = `${SCENARIO}\nend: 2000\nexpect: { no-hang: holds }
faults: [{ aim: { reply: any }, do: pause, host: client1, for: 5000 }]`;
  const client = createPatientClient(1).replace('() => isDone);', '() => false);');
  const folder = dirname(writeProject(t, scenario, { 'server.mjs': SERVER, 'client.mjs': client }));
  t.regex((await follow(['orrery.yaml'], folder)).stderr, /never became true/);
});

test('the eventually of a test function gets the time to recover too', async (t) => {
  const relay = `import http from 'node:http';
const ask = () => fetch('http://stock/').then((answer) => answer.text()).catch(() => new Promise((wake) => setTimeout(wake, 200)).then(ask));
http.createServer(async (_, response) => response.end(await ask())).listen(80);`;
  const stock =
    "import http from 'node:http'; http.createServer((_, response) => response.end('tea')).listen(80);";
  const folder = dirname(writeProject(t, '', { 'relay.mjs': relay, 'stock.mjs': stock }));
  const services = {
    stock: { file: 'stock.mjs', port: 80 },
    relay: { file: 'relay.mjs', port: 80, after: 'stock' },
  };
  const faults = [{ aim: { reply: 'any', server: 'stock1' }, do: 'reset' }] as const;
  const options = { services, folder, faults, seeds: 1, expect: { 'no-hang': 'holds' } } as const;
  await t.notThrowsAsync(
    simulate(options, async ({ fetch, sleep }) => {
      const replies: unknown[] = [];
      eventually('a reply arrives', () => replies.length > 0);
      void fetch('http://relay/').then((reply) => replies.push(reply));
      await sleep(100);
    }),
  );
});
