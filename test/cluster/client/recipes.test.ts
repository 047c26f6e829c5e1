import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { ExecutionContext } from 'ava';
import test from 'ava';
import { Client } from '../../../src/cluster/client/client.ts';
import { temporaryFolder } from '../../cli/application.ts';
import { repositoryRoot } from '../../tidy/repository.ts';
import { until } from '../../until.ts';
import { openLoneServer } from '../server/lone-server.ts';

interface Recipes {
  readonly count: (client: Client, key: string) => Promise<number>;
  readonly renew: (client: Client, key: string, ttlMs: number) => Promise<boolean>;
  readonly workOnJob: (
    client: Client,
    prefix: string,
    work: (job: unknown) => unknown,
  ) => Promise<string | undefined>;
}

const LONG_MS = 600_000;

/** The recipes of `docs/store/client.md` as functions, and a client for them. */
async function openRecipes(
  t: ExecutionContext,
): Promise<{ readonly recipes: Recipes; readonly client: Client }> {
  const page = readFileSync(join(repositoryRoot, 'docs/store/client.md'), 'utf8');
  const [, text = ''] = /## Recipes.*?```js\n(.*?)```/s.exec(page) ?? [];
  const path = join(temporaryFolder(t), 'recipes.mjs');
  writeFileSync(path, text);
  const { address } = await openLoneServer(t);
  const client = new Client({ nodes: [address], timeoutMs: 60_000 });
  t.teardown(() => client.close());
  return { recipes: (await import(pathToFileURL(path).href)) as Recipes, client };
}

const read = (client: Client, key: string) => client.transact((tx) => tx.get(key));

test.serial('recipes: a counter counts each increment once', async (t) => {
  const { recipes, client } = await openRecipes(t);
  const counting = Array.from({ length: 4 }, async () => {
    for (let nth = 0; nth < 5; nth += 1) await recipes.count(client, 'visits');
  });
  await Promise.all(counting);
  t.is(await read(client, 'visits'), 20);
});

test.serial('recipes: a hundred simultaneous increments all succeed', async (t) => {
  const { recipes, client } = await openRecipes(t);
  const totals = await Promise.all(Array.from({ length: 100 }, () => recipes.count(client, 'visits')));
  t.deepEqual([new Set(totals).size, await read(client, 'visits')], [100, 100]);
});

test.serial('recipes: each job is done by one worker, also that of a worker that has died', async (t) => {
  const { recipes, client } = await openRecipes(t);
  const jobs = ['job/1', 'job/2', 'job/3'];
  await client.txn({ put: [...jobs, 'job/4'].map((key) => ({ key, value: key })) });
  const { body } = await client.ask('POST', '/locks/job/4', { holder: 'dying', ttl_ms: LONG_MS });
  const work = () => recipes.workOnJob(client, 'job/', (job) => `result of ${job}`);
  const done = await Promise.all([work(), work(), work(), work()]);
  t.deepEqual(done.toSorted(), [...jobs, undefined]);
  await client.ask('DELETE', '/locks/job/4', body);
  await client.ask('POST', '/locks/job/4', { holder: 'dead', ttl_ms: 200 });
  t.is(await until('the end of its lock', work), 'job/4');
  t.is(await read(client, 'done/job/4'), 'result of job/4');
  t.is(await work(), undefined);
});

test.serial('recipes: a job is found behind more than a page of finished ones', async (t) => {
  const { recipes, client } = await openRecipes(t);
  const finished = Array.from({ length: 128 }, (_, index) => `job/${100 + index}`);
  for (const keys of [finished.slice(0, 64), finished.slice(64)]) {
    await client.txn({ put: keys.map((key) => ({ key, value: 'work' })) });
    await client.txn({ delete: keys });
  }
  await client.txn({ put: [{ key: 'job/300', value: 'work' }] });
  const conflict = Object.assign(new Error('of the work'), { status: 409 });
  await t.throwsAsync(
    recipes.workOnJob(client, 'job/', () => Promise.reject(conflict)),
    { is: conflict },
  );
  t.is(await recipes.workOnJob(client, 'job/', () => undefined), 'job/300');
});

test.serial('recipes: renewing a session extends it, and an expired session cannot be renewed', async (t) => {
  const { recipes, client } = await openRecipes(t);
  await client.txn({ put: [{ key: 'session', value: { user: 'ann' }, ttl_ms: LONG_MS }] });
  t.true(await recipes.renew(client, 'session', 2 * LONG_MS));
  const { body } = await client.ask('GET', '/txn/kv/session');
  t.like(body, { value: { user: 'ann' } });
  t.true((body as { readonly expires: number }).expires > Date.now() + LONG_MS);
  t.true(await recipes.renew(client, 'session', 1));
  await until('its end', async () => ((await read(client, 'session')) === undefined ? true : undefined));
  t.false(await recipes.renew(client, 'session', LONG_MS));
});
