import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'ava';
import { simulate } from '../../../../src/api/index.ts';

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

test('services share a simulated Redis, which is empty after a crash', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-redis-'));
  t.teardown(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'counter.mjs'), COUNTER);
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
    await world.sleep(5);
    assert.equal(await count('counter1'), ':1');
  });
  t.is(runs, 3);
});
