import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { ExecutionContext } from 'ava';
import test from 'ava';
import { Client } from '../../../src/store/client/client.ts';
import { UnansweredError } from '../../../src/store/client/errors.ts';
import { temporaryFolder } from '../../cli/application.ts';
import { repositoryRoot } from '../../tidy/repository.ts';
import { openLoneServer } from '../server/lone-server.ts';
import { until } from '../server/running.ts';

interface Recipes {
  readonly count: (client: Client, key: string) => Promise<void>;
  readonly lock: (client: Client, key: string, ttlMs: number) => Promise<string | undefined>;
  readonly unlock: (client: Client, key: string, id: string) => Promise<void>;
  readonly claim: (client: Client, prefix: string, ttlMs: number) => Promise<{ key: string } | undefined>;
  readonly renew: (client: Client, key: string, ttlMs: number) => Promise<boolean>;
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

/**
 * A client that loses replies: of three writes one gets its reply, one is applied without a reply, and one is
 * lost.
 */
function loseReplies(client: Client): Client {
  let writes = 0;
  const loseSome =
    <Given extends unknown[], Told>(write: (...given: Given) => Promise<Told>) =>
    async (...given: Given): Promise<Told> => {
      writes += 1;
      const fate = writes % 3;
      const result = fate === 2 ? undefined : await write.apply(client, given);
      if (result === undefined || fate === 1) throw new UnansweredError('no answer in time');
      return result;
    };
  return Object.assign(Object.create(client) as Client, {
    get: client.get.bind(client),
    create: loseSome(client.create),
    put: loseSome(client.put),
  });
}

test('recipes: a counter counts each increment once, even if replies are lost', async (t) => {
  const { recipes, client } = await openRecipes(t);
  const counting = Array.from({ length: 4 }, async () => {
    const other = loseReplies(client);
    for (let nth = 0; nth < 5; nth += 1) await recipes.count(other, 'visits');
  });
  await Promise.all(counting);
  t.like((await client.get('visits')).body, { value: { total: 20 } });
});

test('recipes: a lock has one holder, until it is released or expires', async (t) => {
  const { recipes, client } = await openRecipes(t);
  // The write of the lock is applied, but its reply is lost.
  const id = (await recipes.lock(loseReplies(client), 'door', LONG_MS)) ?? '';
  t.not(id, '');
  t.is(await recipes.lock(client, 'door', LONG_MS), undefined);
  await recipes.unlock(client, 'door', 'of somebody else');
  t.is(await recipes.lock(client, 'door', LONG_MS), undefined);
  await recipes.unlock(client, 'door', id);
  t.not(await recipes.lock(client, 'door', 500), undefined);
  await until('its end', () => recipes.lock(client, 'door', LONG_MS));
});

test('recipes: each job is claimed by one worker, and a finished job by none', async (t) => {
  const { recipes, client } = await openRecipes(t);
  const jobs = ['job/1', 'job/2', 'job/3'];
  for (const key of jobs) await client.put(key, 'work');
  const workers = [1, 2, 3, 4].map(() => recipes.claim(client, 'job/', LONG_MS));
  const claimed = (await Promise.all(workers)).map((job) => job?.key ?? 'none');
  t.deepEqual(claimed.toSorted(), [...jobs, 'none']);
  await client.put('job/4', 'work');
  const last = await recipes.claim(client, 'job/', 500);
  t.is(last?.key, 'job/4');
  await client.delete('job/4');
  await until('the end of its lock', async () =>
    (await client.get('lock/job/4')).status === 404 ? true : undefined,
  );
  t.is(await recipes.claim(client, 'job/', LONG_MS), undefined);
});

test('recipes: a job is claimed behind more than a page of finished ones', async (t) => {
  const { recipes, client } = await openRecipes(t);
  await Promise.all(Array.from({ length: 101 }, (_, index) => client.put(`job/${100 + index}`, 'work')));
  await client.deletePrefix('job/1');
  t.is((await recipes.claim(client, 'job/', LONG_MS))?.key, 'job/200');
});

test('recipes: renewing a session extends it, and an expired session cannot be renewed', async (t) => {
  const { recipes, client } = await openRecipes(t);
  await client.put('session', { user: 'ann' }, { ttlMs: LONG_MS });
  const { expires = Number.NaN } = await client.get('session');
  t.true(await recipes.renew(client, 'session', 2 * LONG_MS));
  const renewed = await client.get('session');
  t.like(renewed.body, { value: { user: 'ann' } });
  t.true((renewed.expires ?? 0) > expires);
  await client.delete('session');
  t.false(await recipes.renew(client, 'session', LONG_MS));
  t.is((await client.get('session')).status, 404);
});
