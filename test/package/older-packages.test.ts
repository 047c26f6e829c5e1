import { execSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import test from 'ava';
import { OPTIONAL_PACKAGES } from '../../src/base/os/optional-packages.ts';
import { listen, send } from '../cluster/server/clients.ts';
import { Running } from '../cluster/server/running.ts';
import { freePorts } from '../free-ports.ts';
import { needs } from '../needs.ts';
import { redisFor } from '../runner/search/sweep/redis-server.ts';
import { until } from '../until.ts';
import { InstalledPackage, NPM_ENVIRONMENT } from './installed.ts';

test('the package installs beside ioredis 5, and --queue gets its own version by the command that it prints', (t) => {
  const installed = new InstalledPackage({ ioredis: '^5' });
  t.teardown(() => installed.remove());
  const startWorker = (): string => installed.run(['worker', '--queue', 'redis://127.0.0.1:1']).stderr;
  const message = startWorker();
  t.regex(message, /--queue needs ioredis 6\.0\.0 to 6\.x \(found 5\./);
  const [command] = /npm install .*/.exec(message) ?? [];
  execSync(`${command} --no-audit --no-fund --silent`, { cwd: installed.folder, env: NPM_ENVIRONMENT });
  t.regex(startWorker(), /cannot connect to Redis/);
  t.regex(
    readFileSync(join(installed.folder, 'node_modules/ioredis/package.json'), 'utf8'),
    /"version": "5\./,
  );
});

needs('redis-server').test('the oldest version of each optional package works', async (t) => {
  const versions = Object.entries(OPTIONAL_PACKAGES).map(([name, { oldest }]) => [name, oldest]);
  const installed = new InstalledPackage(Object.fromEntries(versions));
  t.teardown(() => installed.remove());
  const start = (line) => {
    const running = new Running(line.split(' '), {}, installed.command);
    t.teardown(() => running.stop());
    return running;
  };

  let spans = '';
  const collector = await listen(t, async (request, response) => {
    spans += await text(request);
    response.end('{}');
  });
  const address = `127.0.0.1:${await freePorts(1)}`;
  await start(
    `serve --listen ${address} --replicas 1 --storage lmdb --otlp-endpoint http://${collector}`,
  ).says('the ring has these owners');
  t.is((await send('PUT', `http://${address}/kv/a`, '{"value":1}')).status, 200);
  await until('the span of the write', async () => spans.includes('PUT /kv') || undefined);

  const { url } = await redisFor(t);
  start(`worker --queue ${url} --workers 1`);
  t.regex(installed.run(`sweep create.conf --seeds 1..3 --queue ${url}`.split(' ')).stdout, /3 runs/);
});
