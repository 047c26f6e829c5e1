/** What the page of a cluster claims, compared with what the nodes answer. The tests share a cluster, which they wear down. */
import { once } from 'node:events';
import { createServer } from 'node:net';
import test from 'ava';
import type { Page } from 'playwright-core';
import { browserPath } from '../../browser/chromium.ts';
import { inBrowser, openAt } from '../../browser/page.ts';
import { until } from '../../until.ts';
import { send } from '../server/clients.ts';
import { TestCluster } from '../server/running.ts';
import { cards, green, put } from './dashboard.ts';

const KEYS = Array.from({ length: 300 }, (_, index) => `k${String(index).padStart(3, '0')}`);
const SAFE = 'The 300 keys stored now are safe';

let cluster: TestCluster;

test.before(async () => {
  if (browserPath === undefined) return;
  cluster = await TestCluster.start(4);
  await Promise.all(KEYS.map((key) => store(cluster, key)));
});
test.after.always(async () => {
  await cluster?.stop();
});

const store = (at: TestCluster, path: string) =>
  send('PUT', `http://${at.node(1)}/kv/${path}`, '{"value":1}');
const signal = (node: number, action: string) =>
  send('POST', `${cluster.controller}/cluster/nodes/${node}/${action}`);
const headline = (page: Page, hasText: string | RegExp) =>
  page.locator('[data-safety]', { hasText }).waitFor();
const card = (page: Page, node: number, hasText: string) =>
  cards(page, `[data-card="${node}"]`).filter({ hasText }).waitFor();
const listed = (page: Page) => page.locator('[data-keys] li bdi');

async function openSafe(size?: { width: number; height: number }): Promise<Page> {
  const { page } = await openAt(`${cluster.controller}/`, size);
  await headline(page, SAFE);
  return page;
}

/** Returns the warning for n2 and n3, from the replicas of each key. */
async function expectWarning(): Promise<string> {
  const replies = await Promise.all(
    KEYS.map((key) => send('GET', `http://${cluster.node(1)}/partition/${key}`)),
  );
  const count = replies.filter(({ body }) =>
    [2, 3].every((node) => JSON.parse(body).replica_node_ids.includes(node)),
  ).length;
  return `About ${count} of 300 keys cannot be read: n2 and n3 do not reply`;
}

inBrowser('all keys are found by paging and by prefix, and are counted while nodes are paused', async (t) => {
  const page = await openSafe();
  const found: string[] = [];
  for (;;) {
    await listed(page)
      .getByText(KEYS[found.length] ?? '')
      .waitFor();
    found.push(...(await listed(page).allTextContents()));
    if (found.length >= KEYS.length) break;
    await page.getByRole('button', { name: 'Next' }).click();
  }
  t.deepEqual(found, KEYS);
  await page.getByRole('button', { name: 'Previous' }).click();
  await listed(page).getByText('k200').waitFor();
  const warning = await expectWarning();
  for (const node of [2, 3]) await signal(node, 'pause');
  await headline(page, warning);
  await page.locator('[data-prefix]').fill('k19');
  await listed(page).getByText('k199').waitFor();
  t.deepEqual(await listed(page).allTextContents(), KEYS.slice(190, 200));
  t.regex(await page.locator('[data-unlisted]').innerText(), /^n2 and n3 gave no list/);
  for (const node of [2, 3]) await signal(node, 'continue');
  await headline(page, SAFE);
  await page.close();
});

inBrowser(
  'an expired key disappears from the list and the count, also while a node is selected',
  async (t) => {
    const page = await openSafe();
    await store(cluster, 'a');
    await headline(page, 'The 301 keys');
    const { primary_node_id: node } = JSON.parse(
      (await send('GET', `${cluster.controller}/partition/a`)).body,
    );
    await cards(page, `[data-card="${node}"]`).locator('.summary-button').click();
    const key = listed(page).getByText('a', { exact: true });
    await key.waitFor();
    await store(cluster, 'a?ttl_ms=1200');
    await key.waitFor({ state: 'detached' });
    await headline(page, SAFE);
    const counts = (await cards(page).allInnerTexts()).map((text) => Number(/(\d+) keys/.exec(text)?.[1]));
    t.is(
      counts.reduce((sum, count) => sum + count),
      3 * KEYS.length,
    );
    await page.close();
  },
);

inBrowser(
  'at 320 px the form is in view, a value has the width of its table, and each button fits a finger',
  async (t) => {
    const page = await openSafe({ width: 320, height: 700 });
    t.true(((await page.locator('[data-action="put"]').boundingBox())?.y ?? 700) < 650);
    await listed(page).first().click();
    const cell = page.locator('[data-record] .value').first();
    t.true(((await cell.boundingBox())?.width ?? 0) > 240);
    const heights = await page
      .locator('main button:visible')
      .evaluateAll((buttons) => buttons.map((button) => button.getBoundingClientRect().height));
    t.true(Math.min(...heights) >= 44);
    t.is(await page.evaluate('document.documentElement.scrollWidth'), 320);
    await page.close();
  },
);

inBrowser('a key that is too long gets only the refusal', async (t) => {
  const page = await openSafe();
  await put(page, 'x'.repeat(1_025), '1');
  await page.locator('[data-request-status]', { hasText: 'more than 1024 bytes' }).waitFor();
  await page.waitForResponse(/\/cluster\/records\//);
  t.is(await page.locator('[data-records]').count(), 0);
  await page.close();
});

inBrowser('a write avoids a frozen node, and a page that is opened later shows the fault', async (t) => {
  const url = `${cluster.controller}/kv/written-while-frozen`;
  await cluster.kill([1], 'SIGSTOP');
  const statuses = [(await send('PUT', url, '{"value":1}')).status, (await send('DELETE', url)).status];
  await until('the silence', async () => cluster.output.includes('n1 does not reply') || undefined);
  await cluster.kill([1], 'SIGCONT');
  t.deepEqual(statuses, [200, 200]);
  const page = await openSafe();
  await page.locator('[data-hour][aria-label*="not replying"]').waitFor();
  t.regex(await page.locator('[data-fault="1"]').first().innerText(), /^n1 not replying.*not known$/s);
  await page.close();
});

inBrowser(
  'frozen nodes get the warning of paused ones, and a frozen controller withdraws all claims',
  async (t) => {
    const page = await openSafe();
    const warning = await expectWarning();
    await cluster.kill([2, 3], 'SIGSTOP');
    await headline(page, warning);
    t.regex(await page.locator('[data-cluster]').innerText(), /2 of 4 nodes up/);
    await page.locator('[data-fault="2"]', { hasText: /^n2 not replying [\d:]+\s*\d+–$/ }).waitFor();
    await cluster.kill([2, 3], 'SIGCONT');
    await page.locator('[data-prefix]').fill('k1');
    await page.getByRole('button', { name: 'Next' }).click();
    cluster.signalController('SIGSTOP');
    await page.getByText('The controller does not reply').waitFor();
    t.notRegex(await page.locator('body').innerText(), /safe|nodes up/);
    cluster.signalController('SIGCONT');
    await headline(page, SAFE);
    await listed(page).getByText('k150').waitFor();
    t.is(await page.locator('[data-prefix]').inputValue(), 'k1');
    await page.close();
  },
);

inBrowser(
  'a hidden page withdraws its claims, and knows no times of a fault that it has missed',
  async (t) => {
    const page = await openSafe();
    const setHidden = (isHidden: boolean) =>
      page.evaluate(`Object.defineProperty(document, 'hidden', { value: ${isHidden}, configurable: true });
      document.dispatchEvent(new Event('visibilitychange'))`);
    await signal(2, 'pause');
    await card(page, 2, 'paused');
    await setHidden(true);
    t.notRegex(await page.locator('body').innerText(), /keys are|nodes up/);
    await signal(2, 'continue');
    await setHidden(false);
    await headline(page, SAFE);
    t.is(await page.locator('[data-fault="2"]').first().locator('td').last().innerText(), 'not known');
    await page.close();
  },
);

inBrowser('a restarted node is shown as recovering, and not as empty', async (t) => {
  const page = await openSafe();
  await listed(page).first().click();
  await page.locator('[data-holders]', { hasText: '3 of 4 nodes have it' }).waitFor();
  const node = Number(await page.locator('[data-record]').first().getAttribute('data-record'));
  // Without the others, it cannot finish.
  const others = [1, 2, 3, 4].filter((other) => other !== node);
  for (const other of others) await signal(other, 'pause');
  await signal(node, 'kill');
  await until('the restart', async () => {
    const { starts, status } = (await cluster.report())[node - 1] ?? {};
    return (starts === 2 && status === 'online') || undefined;
  });
  for (const _ of [1, 2]) await page.waitForResponse(/\/cluster\/records\//);
  await card(page, node, 'recovering');
  await headline(page, 'Nothing can be read');
  t.regex(await page.locator(`[data-record="${node}"]`).innerText(), /recovering/);
  t.notRegex(await page.locator('main').innerText(), /does not have it|\b0 keys/);
  for (const other of others) await signal(other, 'continue');
  await headline(page, SAFE);
  await page.close();
});

inBrowser('a paused node that is removed shows what it waits for', async (t) => {
  const page = await openSafe();
  await page.getByRole('button', { name: 'Pause n4' }).click();
  await card(page, 4, 'paused');
  await page.getByRole('button', { name: 'Remove n4' }).click();
  t.regex(
    await page.locator('dialog[open]').innerText(),
    /leaves only when it is back.*keeps its 3 replicas/,
  );
  await page.locator('[data-confirm-button]').click();
  await card(page, 4, 'leaving, waits for n4');
  await page.getByRole('button', { name: 'Continue n4' }).click();
  await green(page, 3);
  // Its pause has ended.
  t.not(await page.locator('[data-fault="4"]').first().locator('td').last().innerText(), '–');
  await page.close();
});

inBrowser('removing nodes below the replication factor warns that keys lose copies', async (t) => {
  const page = await openSafe();
  for (const left of [2, 1]) {
    await page.getByRole('button', { name: `Remove n${left + 1}` }).click();
    t.regex(await page.locator('dialog[open]').innerText(), new RegExp(`lose copies.*only ${left} of 3`));
    await page.locator('[data-confirm-button]').click();
    await green(page, left);
    await headline(
      page,
      new RegExp(`^The 300 keys stored now are readable, though each key has only ${left} of 3 replicas$`),
    );
  }
  t.is(
    await page.locator('[data-cluster]').innerText(),
    'Live cluster, 1 of 1 node up, only 1 of 3 replicas of each key',
  );
  await page.getByRole('button', { name: 'Remove n1' }).click();
  await page.getByText('add one first').waitFor();
  await page.close();
});

inBrowser('a double click adds one node', async (t) => {
  const { page } = await openAt(`${cluster.controller}/`);
  await green(page, 1);
  await page.locator('[data-add]').dblclick();
  await cards(page).nth(1).waitFor();
  t.is((await cluster.report()).length, 2);
  await page.close();
});

inBrowser('a node that cannot start shows the reason, and can be removed', async (t) => {
  const { page } = await openAt(`${cluster.controller}/`);
  await green(page, 2);
  const lastPort = Number((await cluster.report()).at(-1)?.address.split(':')[1]);
  const occupant = createServer().listen(lastPort + 1, '127.0.0.1');
  t.teardown(() => void occupant.close());
  await once(occupant, 'listening');
  await page.locator('[data-add]').click();
  const failing = page.getByText(/cannot start: .*in use/);
  await failing.waitFor();
  t.is((await send('DELETE', `${cluster.controller}/cluster/workers/1`)).status, 409);
  await page.getByRole('button', { name: 'Remove the new node' }).click();
  await failing.waitFor({ state: 'detached' });
  t.is((await cluster.report()).length, 2);
  await page.close();
});

inBrowser('the link to the player opens it', async (t) => {
  const { page, complaints } = await openAt(`${cluster.controller}/`);
  await page.getByRole('link', { name: 'Simulation player' }).click();
  await page.locator('[data-digest]').waitFor();
  t.deepEqual(complaints, []);
  await page.close();
});

inBrowser('a request that hangs times out', async (t) => {
  const { page } = await openAt(`${cluster.controller}/`);
  await green(page, 2);
  await page.route(/\/kv\//, () => {});
  await page.evaluate('AbortSignal.timeout = AbortSignal.timeout.bind(AbortSignal, 200); 0');
  await page.locator('[data-action="put"]').click();
  await page.locator('[data-request-status]', { hasText: 'may have happened' }).waitFor();
  t.true(await page.locator('[data-action="put"]').isEnabled());
  await page.close();
});

inBrowser('a cache shows capacity, use, evictions and holders, and counts no expired copy', async (t) => {
  const cache = await TestCluster.start(4, [
    '--capacity',
    '5',
    '--cache',
    'invalidate',
    '--storage',
    'memory',
  ]);
  t.teardown(() => cache.stop());
  for (const key of KEYS.slice(0, 20)) await store(cache, key);
  const { page } = await openAt(`${cache.controller}/`);
  await headline(page, /^The cache holds about \d keys/);
  for (const node of [1, 2, 3, 4]) {
    const { body } = await send('GET', `http://${cache.node(node)}/metrics`);
    await card(page, node, `capacity: 5 of 5 keys, ${/"record-evicted"\} (\d+)/.exec(body)?.[1]} evicted`);
  }
  const dumps = await Promise.all(cache.nodes.map((node) => send('GET', `http://${node}/debug/dump`)));
  const findHolders = (key: string) => [1, 2, 3, 4].filter((node) => dumps[node - 1]?.body.includes(key));
  const evicted = KEYS.find((key) => [1, 2].includes(findHolders(key).length)) ?? '';
  const holders = findHolders(evicted);
  await page.locator('[data-keys] li', { hasText: `${evicted} ${holders.length}/3` }).waitFor();
  // Unlike Get, this does not read the key.
  await page.locator('[data-key]').fill(evicted);
  await page.locator('[data-key]').blur();
  for (const node of holders) await card(page, node, 'holds the selected key');
  t.is(await page.getByText('holds the selected key').count(), holders.length);
  // The holders learn of the eviction only from a read whose quorum has the evicting replica.
  await until('a read that meets the eviction', async () => {
    await page.locator('[data-action="get"]').click();
    return (await page.locator('[data-record]', { hasText: 'evicted' }).count()) > 0 || undefined;
  });
  await until('a cached copy', async () => {
    await send('GET', `http://${cache.node(1)}/kv/k019`);
    return (await cards(page).first().innerText()).includes('1 cached') || undefined;
  });
  await card(page, 1, '0 cached');
  for (const name of ['Random data', 'Remove n4']) {
    await page.getByRole('button', { name }).click();
    t.regex(await page.locator('dialog[open]').innerText(), /have a capacity.*evict/);
    await page.getByRole('button', { name: 'Cancel' }).click();
  }
  await page.close();
});

inBrowser('a cache keeps its most read keys when a node is added', async (t) => {
  const cache = await TestCluster.start(3, ['--capacity', '10', '--storage', 'memory']);
  t.teardown(() => cache.stop());
  const favourites = KEYS.slice(0, 6);
  const readFavourites = () =>
    Promise.all(favourites.map(async (key) => (await send('GET', `${cache.controller}/kv/${key}`)).status));
  for (const key of KEYS.slice(0, 20)) {
    await store(cache, key);
    await readFavourites();
  }
  const { page } = await openAt(`${cache.controller}/`);
  await green(page, 3);
  await page.locator('[data-add]').click();
  await green(page, 4);
  await page.locator('[data-card="4"]', { hasText: /[1-9]\d*\.\d % of ring/ }).waitFor();
  t.deepEqual(await readFavourites(), Array(6).fill(200));
  await page.close();
});

inBrowser('Get shows the stored value, although the nodes have cached an older one', async (t) => {
  const cached = await TestCluster.start(2, ['--cache', 'ttl', '--cache-ttl-ms', '600000']);
  t.teardown(() => cached.stop());
  await store(cached, 'greeting');
  for (const node of cached.nodes) await send('GET', `http://${node}/kv/greeting`);
  await send('PUT', `http://${cached.node(2)}/kv/greeting`, '{"value":2}');
  const { page } = await openAt(`${cached.controller}/`);
  // The controller may ask either node.
  for (const _ of cached.nodes) {
    await page.locator('[data-action="get"]').click();
    await page.locator('[data-request-status]', { hasText: 'get greeting: ' }).waitFor();
    t.is(await page.locator('[data-value]').inputValue(), '2');
  }
  await page.close();
});
