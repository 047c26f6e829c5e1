import { dirname } from 'node:path';
import test, { type ExecutionContext } from 'ava';
import { simulate } from '../../../src/entries/library.ts';
import { runProject, writeProject } from '../services/hosting/run-project.ts';

const FILES = {
  'app.js':
    'setTimeout(() => require("node:http").createServer((_, response) => response.end("ok")).listen(80), 300);',
  'fail.js': 'process.exitCode = 1;',
};
const services = { app: { file: 'app.js', port: 80, ready: { path: '/' } } };
const getFolder = (t: ExecutionContext) => dirname(writeProject(t, '', FILES));

test('the test function of simulate starts when all is ready, and its faults act at once', async (t) => {
  await simulate({ services, seeds: 1, folder: getFolder(t) }, async ({ now, fetch, kill }) => {
    t.true(now() > 300);
    t.is(await (await fetch('http://app/')).text(), 'ok');
    kill('app1');
    await t.throwsAsync(fetch('http://app/'));
  });
});

test('a set-up client that fails is no pass of simulate, whatever it expects', async (t) => {
  const clients = { seed: { file: 'fail.js', setup: true } };
  const options = { services, clients, expect: {}, seeds: 1, folder: getFolder(t) };
  await t.throwsAsync(
    simulate(options, () => t.fail()),
    { message: /seed1 exited with status 1/ },
  );
});

test('a request without await is noticed after a set-up too', async (t) => {
  const run = simulate(
    { services, seeds: 1, folder: getFolder(t) },
    ({ client }) => void client.put('k', 'v'),
  );
  await t.throwsAsync(run, { message: /await client.put/ });
});

const TABLE = {
  'table.js': `let hasTable = false;
require('node:http').createServer((request, response) => response.writeHead((hasTable ||= request.method === 'POST') ? 200 : 404).end()).listen(80);`,
  'create.js': "setTimeout(() => fetch('http://db/', { method: 'POST' }), 100);",
};

function restartAndRead(t: ExecutionContext, ...restarts: string[][]) {
  const options = {
    services: { db: { file: 'table.js', port: 80 } },
    clients: { create: { file: 'create.js', setup: true, after: 'db' } },
    folder: dirname(writeProject(t, '', TABLE)),
  };
  return simulate({ ...options, seeds: 1 }, async ({ restart, sleep, fetch }) => {
    for (const hosts of restarts) {
      restart(...hosts);
      await sleep(500);
    }
    throw new Error(`status ${(await fetch('http://db/')).status}`);
  });
}

test('a restart of a set-up client alone runs it again, and the saved run says so', async (t) => {
  const error = await t.throwsAsync(restartAndRead(t, ['db1'], ['create1']), { message: /status 200/ });
  t.like(error, { scenario: { clients: { create: { setup: 'rerun' } } } });
});

test('a test that fails after a set-up client was left out names setup: rerun', async (t) => {
  await t.throwsAsync(restartAndRead(t, ['db1', 'create1']), {
    message: /status 404.*the set-up client create did not run again .* setup: rerun/s,
  });
});

test('only a run that fails after a set-up client was left out has a caveat for that', async (t) => {
  const listCaveats = async (status: number) => {
    const text = `services: { db: { file: table.js, port: 80 } }
clients: { create: { file: create.js, setup: true, after: db }, user: { file: user.js } }
faults: [{ at: 10, restart: [db1, create1] }]`;
    const { judged } = await runProject(t, text, {
      ...TABLE,
      'user.js': `setTimeout(process.exit, 500, ${status})`,
    });
    return (judged.caveats ?? []).map(({ example }) => example).join();
  };
  t.notRegex(await listCaveats(0), /rerun/);
  t.regex(await listCaveats(1), /give it setup: rerun/);
});
