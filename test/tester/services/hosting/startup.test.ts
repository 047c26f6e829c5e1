import test from 'ava';
import { formatScenario } from '../../../../src/runner/open/parse/format-scenario.ts';
import { loadTestcase } from '../../../../src/tester/load.ts';
import { runProject, writeProject } from './run-project.ts';

const FILES = {
  'app.js': `
    const start = Date.now();
    const server = require('node:http').createServer((request, response) => {
      if (request.url === '/health' && Date.now() - start < 700) response.statusCode = 503;
      response.end('ok');
    });
    console.log('starting');
    setTimeout(() => server.listen(process.env.LISTEN ?? process.env.PORT), 300);
    setTimeout(() => console.log('caches are warm'), 900);`,
  'migrate.js': 'setTimeout(() => console.log("migrated"), 200);',
  'worker.js': 'setInterval(() => {}, 50); console.log("working");',
  'user.mjs': 'console.log(await (await fetch("http://app:80/")).text());',
  'slow.mjs': 'await new Promise((resolve) => setTimeout(resolve, 500)); await fetch("http://app:80/");',
  'fail.js': 'console.log("expected 2, got 3"); process.exitCode = 4;',
};
const APP = 'app: { file: app.js, port: 80 }';

test('a service starts when what it comes after has ended, and a client when all listen', async (t) => {
  const { met, tickOf, log } = await runProject(
    t,
    `services: { app: { file: app.js, port: 80, after: migrate }, migrate: { file: migrate.js } }
clients: { user: { file: user.mjs, after: app } }`,
    FILES,
  );
  t.is(met, 'yes');
  t.is(tickOf('app1 host-started'), tickOf('migrate1 prints exits with code 0'));
  t.is(tickOf('user1 host-started'), tickOf('app1 host-started') + 300);
  t.deepEqual(log.slice(-2), ['user1 prints ok', 'user1 exited']);
  t.true(tickOf('user1 exited') < 600, 'an idle connection does not keep the client alive');
});

for (const [ready, earliest, latest] of [
  ['{ path: /health }', 700, 1300],
  ['{ output: are warm }', 900, 900],
] as const)
  test(`ready: ${ready} holds the clients back until it passes`, async (t) => {
    const scenario = `services: { app: { file: app.js, port: 80, ready: ${ready} } }\nclients: user.mjs`;
    const { tickOf } = await runProject(t, scenario, FILES);
    const tick = tickOf('client1 host-started');
    t.true(tick >= earliest && tick <= latest, `${tick}`);
  });

test('a worker that never listens does not hold the run back', async (t) => {
  const scenario = `services: { ${APP}, worker: { file: worker.js, after: app } }\nclients: user.mjs`;
  t.is((await runProject(t, scenario, FILES)).met, 'yes');
});

test('set-up clients end before the others start, which can wait for each other', async (t) => {
  const { log } = await runProject(
    t,
    `services: { ${APP} }
clients:
  last: { file: user.mjs, after: first }
  first: { file: slow.mjs }
  seed: { file: slow.mjs, setup: true }`,
    FILES,
  );
  t.deepEqual(
    log.filter((line) => /(started|ready|exited|ended)$/.test(line)),
    [
      ...['app1 host-started', 'app1 ready', 'seed1 host-started', 'seed1 exited', 'seed1 set-up-ended'],
      ...['first1 host-started', 'first1 exited', 'last1 host-started', 'last1 exited'],
    ],
  );
});

for (const [faults, setup, runCount] of [
  ['{ at: 10, crash: all, until: 20 }, { at: 30, crash: all, until: 40 }', true, 1],
  ['{ at: 10, restart: [app1, seed1] }, { at: 30, restart: all, disk: lost }', true, 1],
  ['{ at: 10, restart: seed1 }', true, 2],
  ['{ at: 10, rolling-restart: { every: 600, down: 10 } }', 'rerun', 2],
] as const)
  test(`a client with setup: ${setup} runs ${runCount} times under ${faults}`, async (t) => {
    const { log, seen } = await runProject(
      t,
      `services: { ${APP} }\nclients: { seed: { file: user.mjs, setup: ${setup} } }\nfaults: [${faults}]\nend: 1000`,
      FILES,
    );
    t.is(log.filter((line) => line === 'seed1 prints ok').length, runCount);
    t.regex(seen, new RegExp(`^${runCount} clients? exited with status 0`));
  });

test('a set-up client that a fault has cut short runs again', async (t) => {
  const { log } = await runProject(
    t,
    `services: { ${APP} }\nclients: { seed: { file: migrate.js, setup: true } }
timeFrom: start\nfaults: [{ at: 400, restart: all }]\nend: 1000`,
    FILES,
  );
  t.true(log.includes('seed1 prints migrated'));
});

test('faults count from the moment when all is ready, unless timeFrom says start', async (t) => {
  const scenario = `services: { ${APP} }\nclients: { user: { file: worker.js, after: app } }
faults: [{ at: 400, crash: app1 }]\nend: 1000`;
  t.is((await runProject(t, scenario, FILES)).tickOf('app1 host-crashed'), 700);
  t.is((await runProject(t, `${scenario}\ntimeFrom: start`, FILES)).tickOf('app1 host-crashed'), 400);
});

test('a fault that comes after the clients have ended is reported as skipped', async (t) => {
  const scenario = `services: { ${APP} }\nclients: { user: { file: user.mjs, after: app } }
faults: [{ at: 400, crash: app1 }]`;
  const { log, unreachedGoals } = await runProject(t, scenario, FILES);
  t.is(log.at(-1), 'skipped the faults from 400 on');
  t.deepEqual(unreachedGoals, ['the faults from 400 on'], 'a sweep that never reaches them is undecided');
});

for (const setup of [false, true])
  test(`a failing client fails the run with its output, with setup: ${setup}`, async (t) => {
    const scenario = `services: { ${APP} }
clients: { user: { file: fail.js, setup: ${setup} }, next: { file: user.mjs, after: user } }`;
    const { met, judged, log } = await runProject(t, scenario, FILES);
    t.is(met, 'no');
    t.is(judged.rows[0]?.witness?.why, 'user1 exited with status 4');
    t.regex(JSON.stringify(judged.rows[0]?.witness?.events), /expected 2, got 3/);
    t.false(log.includes('next1 host-started'));
  });

test('a client whose top-level await never settles fails, as in Node', async (t) => {
  const scenario = `services: { ${APP} }\nclients: { user: { file: stuck.mjs, after: app } }`;
  const { seen } = await runProject(t, scenario, { ...FILES, 'stuck.mjs': 'await new Promise(() => {});' });
  t.regex(seen, /user1 exited with status 13/);
});

test('timers and servers keep a client alive unless they are unreferenced', async (t) => {
  const client = `
    setInterval(() => {}, 10).unref();
    AbortSignal.timeout(9000);
    require('node:net').createServer().listen(1).unref();
    const server = require('node:net').createServer().listen(2);
    setTimeout(() => server.close(), 100).unref();
    process.once('beforeExit', () => require('node:fs').promises.writeFile('a', 'b', { flush: true }).then(() => console.log('synced')));`;
  const scenario = `services: { ${APP} }\nclients: { user: { file: idle.js, after: app } }`;
  const { tickOf, log } = await runProject(t, scenario, { ...FILES, 'idle.js': client });
  t.true(tickOf('user1 prints synced') >= 400 && tickOf('user1 exited') < 450);
  t.true(log.includes('user1 user1 has succeeded without talking to any service'));
});

test('a client that does not end, or never starts, is no pass', async (t) => {
  const services = `services: { ${APP} }`;
  const endless = await runProject(
    t,
    `${services}\nclients: { user: { file: worker.js, after: app } }`,
    FILES,
  );
  t.not(endless.met, 'yes');
  t.regex(endless.seen, /user1 had not exited/);
  const hanging = `${services}\nclients: { user: { file: worker.js, after: app } }\nend: 500`;
  t.like(await runProject(t, hanging, FILES), { met: 'undecided' });
  const late = `${services}\nclients: { user: { file: user.mjs, after: app, start: 900 } }\nend: 100`;
  t.like(await runProject(t, late, FILES), { met: 'undecided' });
});

test('a wait that never ends says who waits for whom, why, and the last output', async (t) => {
  const scenario = `services:
  app: { file: app.js, port: 80, env: { LISTEN: 8080 } }
  front: { file: app.js, port: 81, after: app }`;
  const error = await t.throwsAsync(runProject(t, scenario, FILES));
  t.regex(error.message, /front waits for app\napp1 does not listen on its port 80, but on 8080\n/);
  t.regex(error.message, /Its last output:\n {2}starting\n(.*\n)* {2}caches are warm$/);
  const cutShort = runProject(t, `${scenario}\ntimeFrom: start\nend: 100`, FILES);
  await t.throwsAsync(cutShort, { message: /^not ready at the end of the run/ });
});

test('an alias leads to its service, and other names fail at once with a warning', async (t) => {
  const client = `
    console.log(await (await fetch('http://api.pay.example/')).text());
    console.log(await fetch('http://mail.example/').catch((error) => error.cause.code));`;
  const scenario = `services: { app: { file: app.js, port: 80, aliases: api.pay.example } }
clients: { user: { file: names.mjs, after: app } }`;
  const { log } = await runProject(t, scenario, { ...FILES, 'names.mjs': client });
  t.deepEqual(
    log.filter((line) => /prints (ok|E)/.test(line)),
    ['user1 prints ok', 'user1 prints ENOTFOUND'],
  );
  t.truthy(log.find((line) => line.includes('user looks up mail.example, which no service has')));
});

test('envFile gives variables, which env overrides', async (t) => {
  const scenario = 'services: { a: { file: env.js, envFile: .env, env: { B: true } } }\ntimeFrom: ready';
  const files = {
    '.env': '# a comment\nA="one two"\nB=2\n',
    'env.js': 'console.log(process.env.A, process.env.B);',
  };
  t.true((await runProject(t, scenario, files)).log.includes('a1 prints one two true'));
});

for (const [fields, message] of [
  ['a: { file: app.js, after: bb }, b: { file: app.js }', /there is no service bb/],
  ['a: { file: app.js, after: b }, b: { file: app.js, after: a }', /a waits for itself/],
  [
    'a: { file: app.js, after: user }',
    /the client user starts only when all services are ready.*setup: true/s,
  ],
  ['a: { file: app.js }, a1: { file: app.js }', /a1 is already the name of a host/],
  ['a: { file: app.js, aliases: [user] }', /user is already the name/],
  ['user: { file: app.js, ready: { output: x } }', /user is a service too/],
  ['a: { file: app.js, envFile: missing.env }', /envFile: cannot read .*missing.env/],
] as const)
  test(`services: { ${fields} } is refused`, (t) => {
    const scenario = `services: { ${fields} }\nclients: { user: { file: user.mjs } }`;
    t.throws(() => loadTestcase(writeProject(t, scenario, FILES)), { message });
  });

test('a scenario with a set-up is written back with its clients', (t) => {
  const scenario = `services: { app: { file: app.js, port: 80, ready: { path: /health }, aliases: x.example } }
clients: { seed: { file: user.mjs, setup: true }, user: { file: user.mjs, hosts: 2, start: 5 } }\nswarm: true`;
  const text = formatScenario(loadTestcase(writeProject(t, scenario, FILES)).build(3));
  t.regex(text, /seed: \{ file: user.mjs, setup: true \}/);
  t.notRegex(text, /^end:/m);
});

test('a server that answers its ready check but leaves the connection open is ready', async (t) => {
  const scenario = `services: { app: { file: app.js, port: 80, ready: { path: /health } } }
clients: { user: { file: user.mjs } }`;
  const { met } = await runProject(t, scenario, {
    'app.js': `require('node:net').createServer((socket) => socket.on('error', () => {})
      .on('data', () => socket.write('HTTP/1.1 200 OK\\r\\nContent-Length: 0\\r\\n\\r\\n'))).listen(80);`,
    'user.mjs': "await fetch('http://app'); process.exit(0);",
  });
  t.is(met, 'yes');
});
