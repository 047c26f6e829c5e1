import assert from 'node:assert/strict';
import test from 'ava';
import { run, SimulationError, simulate } from '../../../../src/entries/library.ts';
import { repositoryRoot } from '../../../tidy/repository.ts';

const shop = { file: `${repositoryRoot}/testcases/services/hasty-shop.js`, port: 8080 };
const services = { shop: { ...shop, hosts: 2 } };

test('a test asks the hosts of a service by their names', async (t) => {
  const { runs } = await simulate({ services, seeds: 3 }, async ({ hosts, fetch, now }) => {
    assert.deepEqual(hosts, ['shop1', 'shop2']);
    const [first, second] = [
      await fetch('http://shop1/buy', { method: 'POST' }),
      await fetch('http://shop1/buy', { method: 'POST' }),
    ];
    assert.deepEqual([first.status, second.status], [200, 409]);
    assert.deepEqual(await first.json(), { left: 0 });
    assert.equal(first.headers.get('date'), 'Wed, 01 Jan 2020 00:00:00 GMT');
    assert.ok(now() < 100);
  });
  t.is(runs, 3);
});

test('a claim that fails while a test takes part is told with the requests that led to it', async (t) => {
  const error = await t.throwsAsync(
    simulate({ services, seeds: 1, expect: { always: 'holds' } }, async ({ fetch }) => {
      await Promise.all([1, 2].map(() => fetch('http://shop1/buy', { method: 'POST' })));
    }),
    { instanceOf: SimulationError },
  );
  t.regex(error.message, /no ticket is sold twice/);
  t.regex(error.message, /shop\.js:11/);
});

test('a test that expects claims fails if no run reaches one of its goals', async (t) => {
  const readHosts = ({ hosts }: { readonly hosts: readonly string[] }) => assert.equal(hosts.length, 2);
  await t.notThrowsAsync(simulate({ services, seeds: 2 }, readHosts));
  await t.throwsAsync(simulate({ services, seeds: 2, expect: { always: 'holds' } }, readHosts), {
    message: 'the test expects checks that had nothing to check in any run: always',
  });
  await t.notThrowsAsync(
    simulate({ services, seeds: 2, expect: { always: 'holds' } }, async ({ fetch }) => {
      await fetch('http://shop1/buy', { method: 'POST' });
    }),
  );
});

test('services and faults of their hosts are options as they are written, with no type of their own', async (t) => {
  const named = { shop, mail: { use: 'smtp' } };
  const { runs } = await simulate(
    {
      services: named,
      seeds: 1,
      faults: [
        { at: 5, crash: 'mail1' },
        { at: 6, partition: [['shop1'], ['mail1']], until: 9 },
        { at: 7, operation: { put: 'GET /', value: '', by: 'shop1' } },
      ],
    },
    ({ sleep }) => sleep(10),
  );
  t.is(runs, 1);
});

test('a host that is down answers nobody, and its memory is gone when it is back', async (t) => {
  await t.notThrowsAsync(
    simulate({ services, seeds: 2 }, async ({ fetch, crash, restart, sleep }) => {
      await fetch('http://shop1/buy', { method: 'POST' });
      crash('shop1');
      await assert.rejects(fetch('http://shop1/buy', { method: 'POST' }), TypeError);
      restart('shop1');
      await sleep(5);
      assert.equal((await fetch('http://shop1/buy', { method: 'POST' })).status, 200);
    }),
  );
});

test('a run says why a claim of a service failed, and where', async (t) => {
  const testcase = 'an-await-between-check-and-sale-sells-a-ticket-twice.yaml';
  const result = await run(`${repositoryRoot}/testcases/services/${testcase}`);
  const check = result.checks.find(({ name }) => name === 'always');
  t.is(check?.why, 'no ticket is sold twice: the condition is false (hasty-shop.js:11:3)');
  t.true(result.events().length > 0);
});
