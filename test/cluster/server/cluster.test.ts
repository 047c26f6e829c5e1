import test from 'ava';
import { Client } from '../../../src/cluster/client/client.ts';
import type { Change } from '../../../src/cluster/client/events.ts';
import { IS_SOAK } from '../../soak.ts';
import { until } from '../../until.ts';
import { Load, send } from './clients.ts';
import { sendInvalidFrames } from './invalid-peer.ts';
import { Running, TestCluster } from './running.ts';

const SIZE = 4;
/** Far longer than anything takes, even on a busy machine. */
const LONG_MS = 600_000;
let cluster: TestCluster;

test.before(async () => {
  cluster = await TestCluster.start(SIZE);
});

test.after.always(async () => {
  await cluster?.stop();
});

const urlOf = (number: number, path: string): string => `http://${cluster.node(number)}${path}`;
const put = (number: number, key: string, value: unknown, query = '') =>
  send('PUT', urlOf(number, `/kv/${key}${query}`), JSON.stringify({ value }));

test.serial(
  'a put succeeds when a quorum has it, and reaches the third replica in the background',
  async (t) => {
    const { status, body } = await put(1, 'latent', { any: ['JSON', 1, null] });
    t.is(status, 200);
    t.is(body, '{"status":"success","replicas":2,"note":"background_write_active"}');
    const holders = await until('three replicas', async () => {
      const dumps = await Promise.all(cluster.nodes.map((node) => send('GET', `http://${node}/debug/dump`)));
      const held = dumps.flatMap(({ body: dump }, index) => (dump.includes('"latent"') ? [index + 1] : []));
      return held.length === 3 ? held : undefined;
    });
    const { body: partition } = await send('GET', `${cluster.controller}/partition/latent`);
    const partitionInfo = JSON.parse(partition) as { replica_node_ids: number[]; primary_address: string };
    t.deepEqual(
      partitionInfo.replica_node_ids.toSorted((a, b) => a - b),
      holders,
    );
    t.is(partitionInfo.primary_address, cluster.node(partitionInfo.replica_node_ids[0] ?? 0));
  },
);

test.serial('every node serves every key', async (t) => {
  await put(2, 'everywhere', 'x');
  for (let number = 1; number <= SIZE; number += 1) {
    const { status, body } = await send('GET', urlOf(number, '/kv/everywhere'));
    t.is(status, 200);
    t.deepEqual(JSON.parse(body), { found: true, value: 'x', node_id: number });
  }
  t.is((await send('DELETE', urlOf(4, '/kv/everywhere'))).status, 200);
  const gone = await send('GET', urlOf(1, '/kv/everywhere'));
  t.deepEqual([gone.status, gone.body], [404, '{"found":false}']);
  t.is((await send('DELETE', urlOf(3, '/kv/everywhere'))).status, 404);
});

test.serial('a page of keys has their values, those of other nodes too', async (t) => {
  const keys = Array.from({ length: 20 }, (_, index) => `paged-${String(index).padStart(2, '0')}`);
  for (const [index, key] of keys.entries()) await put(1 + (index % SIZE), key, index);
  for (let number = 1; number <= SIZE; number += 1) {
    const found: [string, unknown][] = [];
    for (let cursor: string | undefined = ''; cursor !== undefined;) {
      const { body } = await send('GET', urlOf(number, `/kv?prefix=paged-&values=true&limit=8${cursor}`));
      const page = JSON.parse(body) as { results: Record<string, { value: unknown }>; cursor?: string };
      for (const [key, { value }] of Object.entries(page.results)) found.push([key, value]);
      cursor = page.cursor === undefined ? undefined : `&cursor=${page.cursor}`;
    }
    t.deepEqual(
      found,
      keys.map((key, index) => [key, index]),
    );
  }
});

test.serial(
  'conditional writes are exact: create once, update an existing key, replace a value that was read',
  async (t) => {
    const create = () => send('POST', urlOf(1, '/kv/once'), '{"value":1}');
    t.is((await create()).status, 201);
    t.is((await create()).status, 409);
    const seen = await send('GET', urlOf(2, '/kv/once'));
    const condition = { 'if-match': String(seen.headers['etag']) };
    const replace = (number: number, value: number) =>
      send('PUT', urlOf(number, '/kv/once'), JSON.stringify({ value }), condition);
    const both = await Promise.all([replace(3, 2), replace(4, 3)]);
    t.deepEqual(both.map(({ status }) => status).sort(), [200, 412]);
    t.is((await send('PUT', urlOf(1, '/kv/never'), '{"value":1}', { 'if-match': '*' })).status, 404);
    t.is((await send('DELETE', urlOf(1, '/kv/once'), undefined, condition)).status, 412);
  },
);

test.serial('every consistency level is served, and level one reads what was written', async (t) => {
  for (const level of ['one', 'quorum', 'linearizable', 'cas']) {
    t.is((await put(1, `level-${level}`, level, `?level=${level}`)).status, 200, level);
    // At level `one`, the read may reach a replica that does not have the value yet.
    const { body } = await until(`what was written at level ${level}`, async () => {
      const found = await send('GET', urlOf(1, `/kv/level-${level}?level=${level}`));
      return level === 'one' && found.status === 404 ? undefined : found;
    });
    t.is((JSON.parse(body) as { value: unknown }).value, level);
  }
});

test.serial('keys are listed by prefix, page by page, and several are read at once', async (t) => {
  const names = ['list/a', 'list/b', 'list/c', 'list/d', 'list/é'];
  for (const name of names) await put(1, encodeURIComponent(name), name);
  const listed: string[] = [];
  for (let cursor = ''; ;) {
    const { body } = await send('GET', urlOf(2, `/kv?prefix=list/&limit=2${cursor}`));
    const page = JSON.parse(body) as { keys: string[]; cursor?: string };
    listed.push(...page.keys);
    if (page.cursor === undefined) break;
    cursor = `&cursor=${page.cursor}`;
  }
  t.deepEqual(listed, names);
  const { body } = await send('GET', urlOf(3, '/kv?key=list/a&key=nobody'));
  t.deepEqual(JSON.parse(body), {
    results: { 'list/a': { found: true, value: 'list/a' }, nobody: { found: false } },
  });
});

test.serial('a value with a time to live expires', async (t) => {
  await put(1, 'short', 'lived', '?ttl_ms=50');
  const gone = await until('its end', async () => {
    const { status } = await send('GET', urlOf(2, '/kv/short'));
    return status === 404 ? status : undefined;
  });
  t.is(gone, 404);
});

const bad: readonly (readonly [
  what: string,
  method: string,
  path: string,
  body: string | undefined,
  status: number,
])[] = [
  ['a body that is no JSON', 'PUT', '/kv/k', '{"value":', 400],
  ['no value in the body', 'PUT', '/kv/k', '{"valeu":1}', 400],
  ['a body that is no object', 'PUT', '/kv/k', '[1]', 400],
  ['an empty key', 'GET', '/kv/', undefined, 400],
  ['half of a percent-encoding', 'GET', '/kv/%E', undefined, 400],
  ['bytes that are no UTF-8', 'GET', '/kv/%ff%fe', undefined, 400],
  ['a key that is too long', 'GET', `/kv/${'k'.repeat(1_025)}`, undefined, 414],
  ['a value that is too large', 'PUT', '/kv/k', JSON.stringify({ value: 'v'.repeat(1_100_000) }), 413],
  ['a level that there is not', 'GET', '/kv/k?level=strong', undefined, 400],
  ['a time-out that is no number', 'GET', '/kv/k?timeout_ms=soon', undefined, 400],
  ['a parameter that there is not', 'GET', '/kv/k?lvl=one', undefined, 400],
  ['an invalid cursor', 'GET', '/kv?cursor=%00', undefined, 400],
  ['a method that is not for keys', 'PATCH', '/kv/k', '{}', 405],
  ['a page that there is not', 'GET', '/nowhere', undefined, 404],
  ['headers without end', 'GET', '/kv/k', undefined, 431],
];

test.serial('an invalid request is refused with what is allowed', async (t) => {
  for (const [what, method, path, body, status] of bad) {
    const headers: Record<string, string> = status === 431 ? { bomb: 'x'.repeat(20_000) } : {};
    const answer = await send(method, urlOf(1, path), body, headers);
    t.is(answer.status, status, what);
    if (status === 431) continue;
    t.is(answer.headers['content-type'], 'application/problem+json', what);
    t.true((JSON.parse(answer.body) as { detail: string }).detail.length > 10, what);
  }
  t.is((await send('GET', urlOf(1, '/health'))).status, 200);
});

test.serial(
  'a node serves its metrics and its ring, and the controller its replication factor',
  async (t) => {
    await put(1, 'measured', 1);
    const { body: metrics } = await send('GET', urlOf(1, '/metrics'));
    t.regex(metrics, /orrery_http_requests_total\{method="PUT",status="200"\} \d+/);
    t.regex(metrics, /^orrery_ring_owners 4$/m);
    t.regex(metrics, /^orrery_ring_owners_away 0$/m);
    t.regex(metrics, /^orrery_ring_change_pending 0$/m);
    t.is((await send('GET', urlOf(1, '/ready'))).status, 200);
    const { body } = await send('GET', urlOf(1, '/ring'));
    t.is((JSON.parse(body) as { members: unknown[] }).members.length, SIZE);
    const config = (count: unknown) =>
      send('POST', `${cluster.controller}/config`, JSON.stringify({ replica_count: count }));
    t.deepEqual(
      [(await config(3)).status, (await config(2)).status, (await config('x')).status],
      [200, 409, 400],
    );
  },
);

test.serial(
  'the client sends requests to the PRIMARY of a key, and to another node if that one is down',
  async (t) => {
    const client = new Client({ nodes: [cluster.node(1), '127.0.0.1:1'], level: 'linearizable' });
    t.teardown(() => client.close());
    for (const key of ['near', 'far', 'elsewhere', 'ünicode/%']) {
      const { body } = await send('GET', urlOf(1, `/partition/${encodeURIComponent(key)}`));
      const { status, address } = await client.put(key, [key, null]);
      t.deepEqual(
        [status, address],
        [200, (JSON.parse(body) as { primary_address: string }).primary_address],
      );
      t.like(await client.get(key, { level: 'quorum' }), { body: { value: [key, null] } });
    }
    const { etag = '' } = await client.get('near');
    t.is((await client.put('near', 1, { etag })).status, 200);
    t.is((await client.put('near', 2, { etag })).status, 412);
    t.is((await client.create('near', 3)).status, 409);
    t.is((await client.delete('near', { level: 'cas' })).status, 200);
    const lost = new Client({ nodes: ['127.0.0.1:1'], timeoutMs: 500 });
    await t.throwsAsync(lost.get('near'), { name: 'UnreachableError' });
  },
);

test.serial(
  'a write with an Idempotency-Key happens once, however often and at whichever node it is sent',
  async (t) => {
    const create = (number: number, id: string, repeated: boolean) =>
      send('POST', urlOf(number, '/kv/named'), '{"value":1}', {
        'idempotency-key': id,
        ...(repeated ? { 'idempotency-repeated': 'true' } : {}),
      });
    const answers = [
      await create(1, 'the-first-name', false),
      await create(2, 'the-first-name', true),
      await create(3, 'another-name', false),
      await create(3, 'short', false),
    ];
    t.deepEqual(
      answers.map(({ status }) => status),
      [201, 201, 409, 400],
    );
  },
);

test.serial('a peer that sends invalid frames is disconnected', async (t) => {
  t.regex(await sendInvalidFrames(cluster.node(1), 'no hello'), /the first frame is not a Hello/);
  t.regex(await sendInvalidFrames(cluster.node(1), 'other cluster'), /it belongs to the cluster 'another'/);
  t.regex(await sendInvalidFrames(cluster.node(1), 'noise'), /it sent an invalid message/);
  t.is((await send('GET', urlOf(1, '/kv/latent'))).status, 200);
});

test.serial(
  'a watch continues from its position, unless deletions since then may be forgotten',
  async (t) => {
    await put(1, 'seen/a', 1);
    await put(2, 'seen/b', 2);
    const client = new Client({ nodes: [cluster.node(3)] });
    t.teardown(() => client.close());
    const next = async (changes: AsyncGenerator<Change>, isIt: (change: Change) => boolean) => {
      for (;;) {
        const { value } = await changes.next();
        if (isIt(value as Change)) return value as Change;
      }
    };
    const changes = client.watch({ prefix: 'seen/' });
    t.like(await next(changes, ({ key }) => key === 'seen/b'), { value: 2, isDeleted: false });
    await send('DELETE', urlOf(4, '/kv/seen%2Fa'));
    await next(changes, ({ key, isDeleted }) => key === 'seen/a' && isDeleted);
    await put(4, 'seen/c', [3]);
    const { position = '', etag = '' } = await next(changes, ({ key }) => key === 'seen/c');
    await put(1, 'seen/c', 4, '?level=cas');
    const later = client.watch({ key: 'seen/c' }, { after: position });
    t.like(await next(later, ({ value }) => value === 4), { key: 'seen/c', isDeleted: false });
    t.is((await client.put('seen/c', 5, { etag })).status, 412);
    await Promise.all([changes.return(undefined), later.return(undefined)]);
    const old = Buffer.from('[1,[[1,1,1]]]').toString('base64url');
    await t.throwsAsync(client.watch({ key: 'k' }, { after: old }).next(), { message: /watch without it/ });
    await t.throwsAsync(client.watch({ key: 'k' }, { after: 'x' }).next(), { message: /not a position/ });
  },
);

const requests = (load: Load, more: number) => {
  const enough = load.requests + more;
  return until('some requests', async () => (load.requests >= enough ? true : undefined));
};

test.serial(
  'killing or restarting nodes one by one under load fails no request elsewhere, and loses no acknowledged write',
  async (t) => {
    t.timeout(LONG_MS);
    const load = new Load(cluster.nodes, 8, 'load');
    const watched = new Map<string, unknown>();
    const client = new Client({ nodes: cluster.nodes, timeoutMs: 60_000 });
    const watching = watchInto(watched, client.watch({ prefix: 'load-' }));
    await requests(load, 100);
    // Two nodes are enough for both signals.
    for (const [index, node] of cluster.nodes.slice(0, IS_SOAK ? undefined : 2).entries()) {
      const starts = (await cluster.report()).map(({ starts: so }, other) => (other === index ? so + 1 : so));
      load.excuse(node);
      await cluster.kill([index + 1], index % 2 === 0 ? 'SIGKILL' : 'SIGTERM');
      await requests(load, 100);
      await cluster.waitUntilHealthy(starts);
      load.endExcuse(node);
      await requests(load, 100);
    }
    await load.stop();
    t.deepEqual(load.failures, []);
    t.true(load.acknowledged.size > 0);
    await allFound(t, load);
    await until('the watch to tell what was acknowledged', async () =>
      [...load.acknowledged].every(([key, value]) => watched.get(key) === value) ? true : undefined,
    );
    await client.close();
    await watching;
    // A power failure of all nodes at once.
    const starts = (await cluster.report()).map(({ starts: so }) => so + 1);
    await cluster.kill([1, 2, 3, 4]);
    await cluster.waitUntilHealthy(starts);
    await allFound(t, load);
  },
);

test.serial('a node joins and another leaves under load, and no acknowledged write is lost', async (t) => {
  t.timeout(LONG_MS);
  const load = new Load(cluster.nodes, 8, 'ring');
  await requests(load, 100);
  const run = (...words: string[]) =>
    new Running([...words, '--at', cluster.controller.replace('http://', '')]);
  const add = run('add-node');
  t.is(await add.ended, 0, add.output);
  t.regex(add.output, /epoch \d+, joining: 5/);
  await requests(load, 100);
  load.excuse(cluster.node(2));
  const remove = run('remove-node', '2');
  t.is(await remove.ended, 0, remove.output);
  t.regex(remove.output, /epoch \d+, leaving: 2/);
  await until('the end of its process', async () =>
    (await cluster.report()).some(({ node_id: id }) => id === 2) ? undefined : true,
  );
  await requests(load, 100);
  await load.stop();
  t.deepEqual(load.failures, []);
  const { body } = await send('GET', urlOf(1, '/ring'));
  const owners = JSON.parse(body) as { members: { node_id: number; share: number }[]; pending: unknown };
  const { members, pending } = owners;
  t.deepEqual([members.map(({ node_id: id }) => id), pending], [[1, 3, 4, 5], null]);
  t.true(Math.abs(members.reduce((sum, { share }) => sum + share, 0) - 1) < 0.001);
  await allFound(t, load, [1, 3, 4, 5]);
  const gone = (await cluster.report()).find(({ node_id: id }) => id === 5);
  t.is((await send('DELETE', `${cluster.controller}/cluster/nodes/5?dead=true`)).status, 409);
  t.is((await send('DELETE', `${cluster.controller}/cluster/nodes/9`)).status, 404);
  t.is((await send('POST', urlOf(1, '/cluster/change'), '{"action":"cancel"}')).status, 409);
  t.is((await send('POST', urlOf(1, '/cluster/change'), '{"action":"stop"}')).status, 400);
  t.is(gone?.status, 'online');
  // Lost for good before it is restarted. The others restore three replicas of each key.
  await until('its burial', async () => {
    await cluster.kill([4]);
    const { status } = await send('DELETE', `${cluster.controller}/cluster/nodes/5?dead=true`);
    return status === 202 ? true : undefined;
  });
  await until('a ring without it', async () => {
    const ring = JSON.parse((await send('GET', urlOf(1, '/ring'))).body) as typeof owners;
    return ring.pending === null && ring.members.length === 3 ? true : undefined;
  });
  t.deepEqual(
    (await cluster.report()).map(({ node_id: id }) => id),
    [1, 3, 4],
  );
  await allFound(t, load, [1, 3, 4]);
});

/** Resolves when the client is closed. */
async function watchInto(watched: Map<string, unknown>, changes: AsyncGenerator<Change>): Promise<void> {
  for await (const { key, value } of changes) watched.set(key, value);
}

async function allFound(
  t: { readonly deepEqual: (a: unknown, b: unknown) => unknown },
  load: Load,
  nodes: readonly number[] = [1, 2, 3, 4],
): Promise<void> {
  const lost: string[] = [];
  let turn = 0;
  for (const [key, value] of load.acknowledged) {
    turn += 1;
    const { body } = await send('GET', urlOf(nodes[turn % nodes.length] ?? 1, `/kv/${key}`));
    if (!body.startsWith(`{"found":true,"value":${value},`)) lost.push(`${key}=${value}: ${body}`);
  }
  t.deepEqual(lost, []);
}
