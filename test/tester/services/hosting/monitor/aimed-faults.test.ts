import test from 'ava';
import { formatScenario } from '../../../../../src/runner/open/parse/format-scenario.ts';
import { readScenarioFile } from '../../../../../src/tester/scenario/read.ts';
import { loadPrograms, runPrograms } from '../../node/run-programs.ts';
import { runProject, testTraced } from '../run-project.ts';

const LOG_EVENTS = `const log = (socket) => socket
  .on('data', (bytes) => console.log('reads', \`\${bytes}\`))
  .on('end', () => console.log('end'))
  .on('error', ({ syscall, code }) => console.log(syscall, code));`;
const PROGRAMS = {
  server: `import net from 'node:net'; ${LOG_EVENTS}
console.log('starts');
net.createServer((socket) => log(socket).on('data', () => socket.write('done'))).listen(80);`,
  client: `import net from 'node:net'; ${LOG_EVENTS}
const socket = log(net.connect(80, 'server'));
for (const [index, text] of ['#first..', '#second.'].entries()) setTimeout(() => socket.write(text), 100 * (index + 1));`,
};
const FIRST_EXCHANGE = ['server1: starts', 'server1: reads #first..', 'client1: reads done'];
const SECOND_REQUEST = 'server1: reads #second.';

/** What is printed after the first exchange, with a fault at the second. */
const OUTCOMES: readonly (readonly [kind: string, fields: object, printed: readonly string[]])[] = [
  ['request', { do: 'reset', when: 'before' }, ['client1: write ECONNRESET', 'server1: read ECONNRESET']],
  ['request', { do: 'reset' }, ['server1: read ECONNRESET', 'client1: read ECONNRESET']],
  ['request', { do: 'close', when: 'before' }, ['client1: write EPIPE', 'server1: end']],
  [
    'request',
    { do: 'close', when: 'inside' },
    ['server1: reads #sec', 'server1: end', 'client1: reads done', 'client1: end'],
  ],
  ['request', { do: 'drop' }, []],
  ['request', { do: 'drop', for: 500 }, ['server1: read ECONNRESET', 'client1: read ECONNRESET']],
  ['reply', { do: 'reset' }, [SECOND_REQUEST, 'client1: read ECONNRESET', 'server1: read ECONNRESET']],
  ['reply', { do: 'close' }, [SECOND_REQUEST, 'client1: end', 'server1: end']],
  [
    'reply',
    { do: 'reset', when: 'inside' },
    [SECOND_REQUEST, 'client1: reads do', 'client1: read ECONNRESET', 'server1: read ECONNRESET'],
  ],
  [
    'reply',
    { do: 'close', when: 'after' },
    [SECOND_REQUEST, 'client1: reads done', 'client1: end', 'server1: end'],
  ],
  [
    'reply',
    { do: 'hold', when: 'inside', for: 500 },
    [SECOND_REQUEST, 'client1: reads do', 'client1: reads ne'],
  ],
  [
    'reply',
    { do: 'kill', for: 500 },
    [
      SECOND_REQUEST,
      'server1: gets SIGKILL',
      'server1: is ended by SIGKILL',
      'client1: end',
      'server1: starts',
    ],
  ],
  [
    'request',
    { do: 'term', for: 500 },
    ['server1: gets SIGTERM', 'server1: is ended by SIGTERM', 'client1: read ECONNRESET', 'server1: starts'],
  ],
  ['reply', { do: 'crash', for: 500 }, [SECOND_REQUEST, 'server1: starts']],
];

for (const [kind, fields, expected] of OUTCOMES)
  test(`${JSON.stringify(fields)} at the second ${kind} does what it says`, async (t) => {
    const faults = [{ aim: { [kind]: 'any', nth: 2 }, ...fields }];
    const { printed } = await runPrograms(t, PROGRAMS, { faults, end: 2000 });
    t.deepEqual(printed, [...FIRST_EXCHANGE, ...expected]);
  });

const SHOP = {
  server: `import http from 'node:http'; http.createServer((_, response) => response.end()).listen(80);`,
  client: `for (const path of ['a/1', 'b/1', 'a/2', 'a/3']) {
  const start = performance.now();
  const error = await fetch(\`http://server/\${path}\`).then(() => undefined, ({ cause }) => cause.code);
  console.log(path, error ?? (performance.now() - start < 300 ? 'quick' : 'slow'));
  await new Promise((resolve) => setTimeout(resolve, 100));
}`,
};

for (const [fault, expected] of [
  [{ aim: { reply: 'get /a', nth: 2 }, do: 'hold', for: 300 }, 'quick quick slow quick'],
  [
    { at: 150, aim: { request: 'GET /a', client: 'client1', server: 'server1' }, do: 'pause', for: 300 },
    'quick quick slow quick',
  ],
  [{ aim: { request: 'GET /b' }, do: 'reset', for: 150 }, 'quick ECONNRESET ECONNREFUSED quick'],
  [{ aim: { connect: 'server1' }, do: 'reset' }, 'ECONNREFUSED quick quick quick'],
  [{ aim: { connect: 'server1' }, do: 'hold', for: 300 }, 'slow quick quick quick'],
  [{ aim: { lookup: 'server' }, do: 'fail', for: 150 }, 'ENOTFOUND ENOTFOUND quick quick'],
] as const)
  test(`${JSON.stringify(fault)} hits only what it names, and is written as it was read`, async (t) => {
    const fields = { faults: [fault], end: 5000 };
    const { printed } = await runPrograms(t, SHOP, fields);
    t.is(printed.map((line) => line.split(' ')[2]).join(' '), expected);
    const scenario = loadPrograms(t, SHOP, fields);
    t.deepEqual(readScenarioFile(formatScenario(scenario), 'again.yaml').build(1).acts, scenario.acts);
  });

test('heal ends an aimed fault that would last', async (t) => {
  const faults = [{ aim: { reply: 'any' }, do: 'hold', for: 100_000 }];
  const { printed } = await runPrograms(t, SHOP, { faults, heal: 1000, end: 3000 });
  t.is(printed.length, 4);
});

test('a crash at a sync loses the write, and one after it does not', async (t) => {
  const app = `import fs from 'node:fs';
if (fs.existsSync('a')) console.log(fs.readFileSync('a', 'utf8'));
else fs.open('a', 'w', (_, file) => fs.write(file, 'saved', () => fs.fsync(file, () => {})));`;
  const run = async (when: string) => {
    const faults = [
      { at: 0, disk: { host: 'app1', [when === 'after' ? 'torn' : 'stall']: true }, until: 100 },
      { aim: { sync: 'app1' }, do: 'crash', when, for: 200 },
    ];
    return (await runPrograms(t, { app }, { faults, end: 1000 })).printed;
  };
  t.deepEqual([await run('instead'), await run('after')], [[], ['app1: saved']]);
});

const PROJECT = `services: { server: { file: server.mjs, port: 80 } }
clients: { client: { file: client.mjs, after: server } }`;
const FILES = { 'server.mjs': SHOP.server, 'client.mjs': SHOP.client };

test('a fault that never happens makes the run undecided, unless it is optional', async (t) => {
  const run = (optional: boolean) =>
    runProject(
      t,
      `${PROJECT}\nfaults: [{ aim: { reply: GET /a, nth: 4 }, do: reset, optional: ${optional} }]`,
      FILES,
    );
  const missed = await run(false);
  t.is(missed.met, 'undecided');
  t.regex(missed.seen, /"GET \/a" never happened: it waits for match 4, and there were 3/);
  t.is((await run(true)).met, 'yes');
});

test('a fault that matches nothing names what it could have matched', async (t) => {
  const { seen } = await runProject(t, `${PROJECT}\nfaults: [{ aim: { request: /a }, do: reset }]`, FILES);
  t.regex(seen, /there were 0; the run had the request "GET \/a\/\?" from client1 to server1/);
});

testTraced('faults of a lookup and of a reply also hit a command', async (t) => {
  const { log } = await runProject(
    t,
    `services: { server: { file: server.mjs, port: 80 } }
clients: { client: { command: node client.mjs, after: server } }
faults: [{ aim: { lookup: server }, do: fail, for: 50 }, { aim: { reply: GET /a }, do: reset }]`,
    FILES,
  );
  t.deepEqual(
    log.flatMap((line) => /prints .\/\d (.*)/.exec(line)?.[1] ?? []),
    ['ENOTFOUND', 'quick', 'ECONNRESET', 'quick'],
  );
});

for (const [fault, message] of [
  [{ aim: { lookup: 'server' }, do: 'reset' }, /reset does not apply to a lookup; allowed: fail/],
  [{ aim: { reply: 'any' }, do: 'hold' }, /hold has no length/],
  [{ aim: { reply: 'any' }, do: 'reset', host: 'server1' }, /reset hits no process/],
  [{ aim: { reply: 'any', request: 'any' }, do: 'reset' }, /exclude each other/],
  [{ aim: { connect: 'server1' }, do: 'reset', when: 'inside' }, /a connect has no such position/],
] as const)
  test(`${JSON.stringify(fault)} is refused`, (t) => {
    t.throws(() => loadPrograms(t, SHOP, { faults: [fault] }), { message });
  });

test('the store has nothing to aim at', (t) => {
  const faults = [{ aim: { reply: 'any' }, do: 'reset' }];
  t.throws(() => loadPrograms(t, {}, { services: undefined, faults }), { message: /only services/ });
});

test('time passes while a client tries a refusing server again and again', async (t) => {
  const client = `import net from 'node:net';
const connect = () => net.connect(80, 'server', () => console.log(performance.now() > 150)).on('error', connect);
connect();`;
  const faults = [{ aim: { connect: 'server1' }, do: 'reset', for: 50 }];
  const { printed } = await runPrograms(t, { server: SHOP.server, client }, { faults, end: 300 });
  t.deepEqual(printed, ['client1: true']);
});

test('a first message that is too short to be recognized is held like any other', async (t) => {
  const server = `import net from 'node:net';
net.createServer((socket) => socket.on('data', () => console.log(performance.now() > 600))).listen(80);`;
  const client = "import net from 'node:net'; net.connect(80, 'server').write('hi');";
  const faults = [{ aim: { request: 'any' }, do: 'hold', for: 500 }];
  t.deepEqual((await runPrograms(t, { server, client }, { faults, end: 1000 })).printed, ['server1: true']);
});

test('a swarm of the store refuses the kinds of services', (t) => {
  const swarm = { faults: ['kill'] };
  t.throws(() => loadPrograms(t, {}, { services: undefined, swarm }), {
    message: /kill applies only to services/,
  });
});
