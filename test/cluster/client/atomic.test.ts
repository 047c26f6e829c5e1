import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ExecutionContext } from 'ava';
import test from 'ava';
import { stringifyDeep } from '../../../src/base/lib/json.ts';
import { Client } from '../../../src/cluster/client/client.ts';
import { UnreachableError } from '../../../src/cluster/client/errors.ts';
import { LockWait } from '../../../src/cluster/client/lock.ts';
import { openLoneServer } from '../server/lone-server.ts';

async function open(t: ExecutionContext, timeoutMs = 60_000) {
  const server = await openLoneServer(t);
  const client = new Client({ nodes: [server.address], timeoutMs });
  t.teardown(() => client.close());
  return { server, client };
}

test.serial('transact repeats on a conflict, so no increment is lost', async (t) => {
  const { client } = await open(t);
  let attempts = 0;
  const increment = () =>
    client.transact(async (tx) => {
      attempts += 1;
      const count = ((await tx.get<number>('count')) ?? 0) + 1;
      tx.put('count', count);
      return tx.get<number>('count');
    });
  const counts = await Promise.all(Array.from({ length: 6 }, increment));
  t.deepEqual(counts.toSorted(), [1, 2, 3, 4, 5, 6]);
  t.true(attempts > 6);
});

test.serial(
  'an error ends a transaction without writes, unless its reads did not fit together',
  async (t) => {
    const { client } = await open(t);
    const setBoth = (value: number) => client.txn({ put: ['a', 'b'].map((key) => ({ key, value })) });
    await setBoth(1);
    const seen = await client.transact(async (tx) => {
      const a = await tx.get('a');
      if (a === 1) await setBoth(2);
      if (a !== (await tx.get('b'))) throw new Error('a and b differ');
      return a;
    });
    t.is(seen, 2);
    const failing = client.transact((tx) => {
      tx.delete('a');
      throw new Error('mine');
    });
    await t.throwsAsync(failing, { message: 'mine' });
    t.is(await client.transact((tx) => tx.get('a')), 2);
  },
);

test.serial(
  'a lock is renewed while it is held, excludes others, and fences only until it is released',
  async (t) => {
    const { client } = await open(t);
    const lease = await client.lock(
      'door',
      async (held) => {
        await t.throwsAsync(
          client.lock('door', () => t.fail(), { waitMs: 2_500 }),
          { name: 'AtomicError', message: /ann holds/ },
        );
        await client.transact((tx) => tx.fence(held));
        return held;
      },
      { ttlMs: 2_000, holder: 'ann' },
    );
    t.true(lease.signal.aborted);
    await t.throwsAsync(
      client.transact((tx) => tx.fence(lease)),
      { name: 'LockLostError' },
    );
  },
);

test.serial('the signal of a lock is aborted when it cannot be renewed', async (t) => {
  const { client, server } = await open(t);
  const holding = client.lock('door', ({ signal }) => Promise.all([once(signal, 'abort'), server.close()]), {
    ttlMs: 1_000,
  });
  await t.throwsAsync(holding, { name: 'LockLostError', message: /could not be renewed/ });
});

test.serial('observers follow an election, also when a leader dies without a word', async (t) => {
  const { client } = await open(t);
  const leaders = client.observe<string>('primary');
  const next = async () => (await leaders.next()).value?.value;
  t.is(await next(), undefined);
  const first = await client.campaign('primary', 'ann');
  t.is(await next(), 'ann');
  const stop = new AbortController();
  const giving = client.campaign('primary', 'bob', { signal: stop.signal });
  await sleep(50);
  stop.abort(new Error('no longer wanted'));
  await t.throwsAsync(giving, { message: 'no longer wanted' });
  await first.update('ann:2');
  t.is(await next(), 'ann:2');
  await first.release();
  t.is(await next(), undefined);
  await client.ask('POST', '/locks/primary', { holder: 'cy', value: 'cy', ttl_ms: 1_500 });
  t.deepEqual([await next(), await next()], ['cy', undefined]);
});

test.serial('a forgotten await or a misspelt option changes nothing', async (t) => {
  const { client } = await open(t);
  await t.throwsAsync(
    client.transact((tx) => tx.put('a', tx.get('b'))),
    { message: /is a promise: await it/ },
  );
  await t.throwsAsync(
    client.transact((tx) => tx.put('a', 1, { ttl_ms: 5 } as never)),
    { message: /allowed: ttlMs/ },
  );
  const hasty = client.transact((tx) => {
    tx.put('a', 1);
    void tx.get('b');
  });
  await t.throwsAsync(hasty, { message: /await every get/ });
  t.is(await client.transact((tx) => tx.get('a')), undefined);
});

test('an acquisition stays unknown after a request of unknown fate, until another holder is seen', async (t) => {
  const getOutcome = (...replies: (readonly [status: number, outcome?: string])[]) => {
    const send = async () => {
      const [status, outcome] = replies.shift() ?? [400];
      if (status === 0) throw new UnreachableError();
      return { status, body: { title: 'No', outcome }, address: 'node' } as never;
    };
    return new LockWait(send, 'door', null, {})
      .run(new AbortController().signal)
      .catch((error) => error.outcome);
  };
  t.is(await getOutcome([503, 'failed']), 'failed');
  t.is(await getOutcome([503, 'unknown'], [503, 'failed']), 'unknown');
  t.is(await getOutcome([503, 'unknown'], [0]), 'unknown');
  t.is(await getOutcome([503, 'unknown'], [409]), 'failed');
});

test.serial('a transaction writes and reads the deepest value', async (t) => {
  const { client } = await open(t);
  const json = `${'{"0":'.repeat(10_000)}1${'}'.repeat(10_000)}`;
  await client.transact((tx) => tx.put('k', JSON.parse(json)));
  t.true(stringifyDeep(await client.transact((tx) => tx.get('k'))) === json);
});
