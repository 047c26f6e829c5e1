import test from 'ava';
import type { Page } from 'playwright-core';
import { send } from '../store/server/clients.ts';
import { TestCluster, until } from '../store/server/running.ts';
import { axe, barriers } from './barriers.ts';
import { browserPath, isRequired } from './chromium.ts';
import { inBrowser, openAt } from './page.ts';

const SIZE = 6;
/** Far above what anything takes on a machine with much else to do. */
const PATIENCE = { timeout: 60_000 };
const BAIT = '<img src=x onerror="window.hacked=1"><script>window.hacked=1</script>';

let cluster: TestCluster;

test.before(async () => {
  if (browserPath !== undefined || isRequired) cluster = await TestCluster.start(SIZE);
});
test.after.always(async () => {
  await cluster?.stop();
});

const cards = (page: Page, of = '') => page.locator(`[data-card]${of}`);
const put = async (page: Page, key: string, value: string): Promise<void> => {
  await page.locator('[data-key]').fill(key);
  await page.locator('[data-value]').fill(value);
  await page.locator('[data-action="put"]').click();
};
const green = async (page: Page, count: number): Promise<void> => {
  await until(`${count} green cards`, async () =>
    (await cards(page, '[data-node-state="up"]').count()) === count && (await cards(page).count()) === count
      ? true
      : undefined,
  );
};

inBrowser('the controller serves a page that shows all nodes as up', async (t) => {
  t.timeout(PATIENCE.timeout);
  const { page, complaints } = await openAt(`${cluster.controller}/`);
  await green(page, SIZE);
  t.is(await page.locator('svg [data-node]').count(), SIZE);
  t.like(JSON.parse((await send('GET', `${cluster.controller}/`)).body), { status: 'alive' });
  t.deepEqual(complaints, []);
  await page.close();
});

inBrowser('the page shows who holds a lock, as text, until it is released', async (t) => {
  t.timeout(PATIENCE.timeout);
  const { page, complaints } = await openAt(`${cluster.controller}/`);
  const url = `http://${cluster.node(1)}/locks/door`;
  const granted = await send('POST', url, JSON.stringify({ holder: BAIT.slice(0, 40), ttl_ms: 600_000 }));
  const row = page.locator('[data-lock]', { hasText: BAIT.slice(0, 40) });
  await row.waitFor(PATIENCE);
  const { token } = JSON.parse(granted.body) as { readonly token: number };
  t.regex((await row.textContent()) ?? '', new RegExp(`^door.*${token}`));
  await send('DELETE', `${url}?token=${token}`);
  await page.locator('[data-locks]').waitFor({ state: 'detached', ...PATIENCE });
  t.deepEqual(complaints, []);
  await page.close();
});

inBrowser(
  'a written key is on the cards of its three replicas, and its value is shown as text',
  async (t) => {
    t.timeout(PATIENCE.timeout);
    const { page, complaints } = await openAt(`${cluster.controller}/`);
    await green(page, SIZE);
    await put(page, BAIT, BAIT);
    await page.locator('[data-holders]', { hasText: `3 of ${SIZE} nodes have it` }).waitFor(PATIENCE);
    const holders = cards(page, '[data-has-key="true"]');
    t.is(await holders.count(), 3);
    t.deepEqual((await holders.locator('.role').allTextContents()).toSorted(), [
      'PRIMARY',
      'SECONDARY',
      'TERTIARY',
    ]);
    const stored = page.locator('[data-record]', { hasText: JSON.stringify(BAIT) });
    await stored.nth(2).waitFor(PATIENCE);
    t.is(new Set(await stored.locator('td:last-child').allTextContents()).size, 1);
    const node = await holders.first().getAttribute('data-card');
    await holders.first().locator('.summary-button').click();
    await page.locator('[data-keys]', { hasText: `Keys on n${node}` }).waitFor(PATIENCE);
    await page.locator('[data-keys] li', { hasText: BAIT }).waitFor(PATIENCE);
    await page.locator('[data-action="get"]').click();
    await page.locator('[data-request-status]', { hasText: JSON.stringify(BAIT) }).waitFor(PATIENCE);
    t.is(await page.locator('main img, main script').count(), 0);
    t.is(await page.evaluate('window.hacked'), undefined);
    await page.locator('[data-action="delete"]').click();
    await page.locator('[data-holders]', { hasText: `0 of ${SIZE} nodes have it` }).waitFor(PATIENCE);
    t.deepEqual(complaints, []);
    await page.close();
  },
);

inBrowser(
  'a card shows that its process was killed, by a signal or by its button, and restarted',
  async (t) => {
    t.timeout(2 * PATIENCE.timeout);
    const { page, complaints } = await openAt(`${cluster.controller}/`);
    await green(page, SIZE);
    const red = cards(page, '[data-card="3"][data-node-state="gone"]');
    await Promise.all([red.waitFor(PATIENCE), cluster.kill([3])]);
    await green(page, SIZE);
    t.regex((await cards(page, '[data-card="3"]').textContent()) ?? '', /started 2 times/);
    const gone = cards(page, '[data-card="2"][data-node-state="gone"]').waitFor(PATIENCE);
    await page.getByRole('button', { name: 'Kill n2' }).click();
    await page.locator('[data-confirm-dialog]', { hasText: 'What is on its disk stays' }).waitFor();
    await page.locator('[data-confirm-button]').click();
    await gone;
    await green(page, SIZE);
    t.deepEqual(complaints, []);
    await page.close();
  },
);

inBrowser(
  'a paused node is suspected, others keep hints for it, and all agree soon after it continues',
  async (t) => {
    t.timeout(3 * PATIENCE.timeout);
    const { page, complaints } = await openAt(`${cluster.controller}/`);
    await green(page, SIZE);
    await page.getByRole('button', { name: 'Pause n3' }).click();
    await cards(page, '[data-card="3"][data-node-state="paused"]').waitFor(PATIENCE);
    await cards(page, '[data-card="3"]').filter({ hasText: 'suspected by n1, n2, n4, n5' }).waitFor(PATIENCE);
    await page.locator('svg [data-node="3"][aria-label*="suspected"]').waitFor(PATIENCE);
    const fault = page.locator('[data-fault="3"]').first();
    await fault.getByText('n3 paused').waitFor(PATIENCE);
    // These nodes record nothing: the page says how they would, and offers no replay.
    await page.locator('[data-unrecorded]', { hasText: '--flight FILE' }).waitFor(PATIENCE);
    t.is(await page.locator('[data-replay]').count(), 0);
    await fault.locator('td:nth-child(2)', { hasText: /^\d+$/ }).waitFor(PATIENCE);
    await page.locator('[data-action="random"]').click();
    await cards(page)
      .filter({ hasText: /[1-9]\d* hints/ })
      .first()
      .waitFor(PATIENCE);
    // What it said last of the others: then nobody was suspected.
    await cards(page, '[data-card="3"]').locator('.summary-button').click();
    await page.locator('svg [data-node="3"]:not([aria-label*="suspected"])').waitFor(PATIENCE);
    await page.getByRole('button', { name: 'Continue n3' }).click();
    await green(page, SIZE);
    await fault.locator('td:last-child', { hasText: /^\d+$/ }).waitFor(PATIENCE);
    t.is(
      await cards(page)
        .filter({ hasText: /[1-9]\d* hints/ })
        .count(),
      0,
    );
    t.deepEqual(complaints, []);
    await page.close();
  },
);

inBrowser(
  'keys of other clients appear by themselves, and a click shows the record at each replica',
  async (t) => {
    t.timeout(PATIENCE.timeout);
    const { page, complaints } = await openAt(`${cluster.controller}/`);
    await green(page, SIZE);
    await send('PUT', `http://${cluster.node(1)}/kv/from-elsewhere`, '{"value":"first"}');
    await page.locator('[data-keys] button', { hasText: 'from-elsewhere' }).click(PATIENCE);
    await page.locator('[data-record]', { hasText: '"first"' }).nth(2).waitFor(PATIENCE);
    await send('PUT', `http://${cluster.node(2)}/kv/from-elsewhere`, '{"value":"second"}');
    const records = page.locator('[data-record]', { hasText: '"second"' });
    await records.nth(2).waitFor(PATIENCE);
    t.regex((await records.first().textContent()) ?? '', /^n\dPRIMARY"second"\d+@2\.\d+$/);
    await page.locator('[data-action="delete"]').click();
    await page.locator('[data-record]', { hasText: 'deleted' }).nth(2).waitFor(PATIENCE);
    t.deepEqual(complaints, []);
    await page.close();
  },
);

inBrowser('is my data safe? the page says so while two nodes are paused, killed and restarted', async (t) => {
  t.timeout(3 * PATIENCE.timeout);
  const { page, complaints } = await openAt(`${cluster.controller}/`);
  await green(page, SIZE);
  await put(page, 'greeting', 'hello');
  await page.locator('[data-holders]', { hasText: `3 of ${SIZE} nodes have it` }).waitFor(PATIENCE);
  const safety = page.locator('[data-safety]');
  await safety.getByText(/^(All \d+ keys are|greeting is) safe$/).waitFor(PATIENCE);
  const names = await cards(page, '[data-has-key="true"]').evaluateAll((found) =>
    found.map((card) => card.getAttribute('data-card')),
  );
  const [first = '', second = ''] = names.map(String);
  for (const node of [first, second])
    await page.getByRole('button', { name: `Pause n${node}` }).click(PATIENCE);
  await safety
    .getByText(new RegExp(`cannot be read: n${first} and n${second} do not reply`))
    .waitFor(PATIENCE);
  await page
    .locator('[data-holders]', {
      hasText: `stored on n${names[2]}; n${first} and n${second} had it when last seen`,
    })
    .waitFor(PATIENCE);
  t.regex(
    (await page.locator(`[data-record="${first}"]`).textContent()) ?? '',
    /"hello" did not reply; last seen \d+ s ago/,
  );
  t.regex(
    (await page.locator('[data-outlook]').textContent()) ?? '',
    /^Nothing is known to be lost.*readable again when/,
  );
  await page.locator('[data-action="get"]').click();
  const told = page.locator('[data-request-status]', { hasText: /^get greeting: / });
  await told.filter({ hasNotText: '…' }).waitFor(PATIENCE);
  t.regex(
    (await told.textContent()) ?? '',
    new RegExp(`no reply from n${first} and n${second}; nothing was changed`),
  );
  const { page: fresh } = await openAt(`${cluster.controller}/`);
  await fresh.locator('[data-keys] li', { hasText: 'greeting' }).waitFor(PATIENCE);
  await fresh.locator('[data-safety]', { hasText: 'cannot be read' }).waitFor(PATIENCE);
  await fresh.close();
  await page.getByRole('button', { name: `Continue n${first}` }).click();
  await page.getByRole('button', { name: `Kill n${second}` }).click();
  await page.locator('[data-confirm-button]').click();
  await green(page, SIZE);
  await safety.getByText(/^(All \d+ keys are|greeting is) safe$/).waitFor(PATIENCE);
  await page.locator('[data-holders]', { hasText: `3 of ${SIZE} nodes have it` }).waitFor(PATIENCE);
  t.regex(
    (await page.locator('[data-hour]').getAttribute('aria-label')) ?? '',
    new RegExp(`n${first}( n\\d)* n${second}( n\\d)* paused`),
  );
  // The get that found no quorum.
  t.deepEqual(
    complaints.filter((complaint) => !complaint.includes('status of 503')),
    [],
  );
  await page.close();
});

inBrowser('the menu of a node on the ring pauses it, and its record is dated from then', async (t) => {
  t.timeout(2 * PATIENCE.timeout);
  const { page } = await openAt(`${cluster.controller}/`);
  await green(page, SIZE);
  await put(page, 'idle', '1');
  await page.locator('[data-holders]', { hasText: `3 of ${SIZE} nodes have it` }).waitFor(PATIENCE);
  const node = await page.locator('[data-record]').first().getAttribute('data-record');
  // An idle cluster sends no updates, so these requests are the page's own.
  for (let nth = 0; nth < 5; nth += 1) await page.waitForResponse(/\/cluster\/records\/idle/);
  await page.locator(`svg [data-node="${node}"]`).click();
  await page.getByRole('menuitem', { name: 'Pause' }).click();
  await page.locator(`[data-record="${node}"]`, { hasText: 'last seen' }).waitFor(PATIENCE);
  await page.locator(`svg [data-node="${node}"].paused`).press('Enter');
  t.deepEqual((await page.getByRole('menuitem').allTextContents()).slice(1), [
    'Continue',
    'Kill …',
    'Remove …',
  ]);
  await page.getByRole('menuitem', { name: 'Continue' }).click();
  await green(page, SIZE);
  await page.close();
});

inBrowser('a list of keys that cannot be refreshed stays, with the reason', async (t) => {
  t.timeout(PATIENCE.timeout);
  const { page } = await openAt(`${cluster.controller}/`);
  await put(page, 'before', '1');
  const listed = (key: string) => page.locator('[data-keys] li', { hasText: key });
  await listed('before').waitFor(PATIENCE);
  const listing = /\/kv\?limit=/;
  await page.route(listing, (route) => route.fulfill({ status: 503, json: { detail: 'too few answered' } }));
  await put(page, 'meanwhile', '1');
  const why = page.locator('[data-unlisted]', {
    hasText: 'The full list is not available now (too few answered)',
  });
  await why.waitFor(PATIENCE);
  t.is(await listed('before').count(), 1);
  await page.unroute(listing);
  await put(page, 'after', '1');
  await why.waitFor({ ...PATIENCE, state: 'detached' });
  t.is(await listed('meanwhile').count(), 1);
  await page.close();
});

inBrowser('a node is added and another removed, and the ring follows', async (t) => {
  t.timeout(2 * PATIENCE.timeout);
  const { page, complaints } = await openAt(`${cluster.controller}/`);
  await green(page, SIZE);
  await page.locator('[data-add]').click();
  await green(page, SIZE + 1);
  await page.locator(`svg [data-node="${SIZE + 1}"]`).waitFor(PATIENCE);
  await page.locator(`[data-card="${SIZE + 1}"]`, { hasText: /\d % of ring/ }).waitFor(PATIENCE);
  await page.getByRole('button', { name: 'Remove n4' }).click();
  await page.locator('[data-confirm-button]').click();
  await cards(page, '[data-card="4"]').waitFor({ ...PATIENCE, state: 'detached' });
  await green(page, SIZE);
  t.is(await page.locator('svg [data-node="4"]').count(), 0);
  t.deepEqual(complaints, []);
  await page.close();
});

inBrowser(
  'axe finds no accessibility problem on the page of a cluster, dark and light, wide and narrow',
  async (t) => {
    t.timeout(PATIENCE.timeout);
    const { page } = await openAt(`${cluster.controller}/`);
    const session = await page.context().newCDPSession(page);
    await session.send('Page.setBypassCSP', { enabled: true });
    await page.reload();
    await green(page, SIZE);
    await put(page, 'seen', '1');
    await cards(page).first().locator('.summary-button').click();
    await page.locator('[data-record]').nth(2).waitFor(PATIENCE);
    await page.addScriptTag({ path: axe });
    for (const [theme, width] of [
      ['Dark colours', 1360],
      ['Light colours', 1360],
      ['Dark colours', 390],
    ] as const) {
      await page.setViewportSize({ width, height: 900 });
      const button = page.getByRole('button', { name: theme });
      if ((await button.count()) > 0) await button.click();
      await page.evaluate('Promise.allSettled(document.getAnimations().map(({ finished }) => finished))');
      t.deepEqual(await barriers(page), [], `${theme}, ${width}`);
      t.true(Number(await page.evaluate('document.documentElement.scrollWidth')) <= width);
    }
    await page.close();
  },
);

inBrowser('keys and values of any kind are shown as text', async (t) => {
  t.timeout(PATIENCE.timeout);
  const { page, complaints } = await openAt(`${cluster.controller}/`);
  await green(page, SIZE);
  const odd = ['__proto__', '\u{1f469}\u200d\u{1f680}\u202e', 'a/../b?c#d%2f', 'javascript:alert(1)'];
  for (const key of odd) {
    await put(page, key, 'x');
    await page.locator('[data-holders]', { hasText: `3 of ${SIZE} nodes have it` }).waitFor(PATIENCE);
    await page.locator('[data-action="get"]').click();
    await page
      .locator('[data-request-status]', { hasText: `get ${key.replace('\u202e', '\ufffd')}: "x"` })
      .waitFor(PATIENCE);
  }
  await put(page, 'large', 'v'.repeat(1_000_000));
  await page
    .locator('[data-request-status]', { hasText: /put large: \d replicas have it/ })
    .waitFor(PATIENCE);
  await page.locator('[data-action="get"]').click();
  await page.locator('[data-request-status]', { hasText: '(1000002 characters)' }).waitFor(PATIENCE);
  await put(page, '..', 'x');
  await page.locator('[data-request-status]', { hasText: 'a browser cannot use the key' }).waitFor(PATIENCE);
  t.deepEqual(complaints, []);
  await put(page, 'number', '9007199254740993');
  await page.locator('[data-request-status]', { hasText: /9007199254740993 does not fit/ }).waitFor(PATIENCE);
  await page.close();
});

inBrowser('a key that changes the direction of text scrambles no sentence', async (t) => {
  const { page } = await openAt(`${cluster.controller}/`);
  await page.locator('[data-safety].safe, [data-safety].degraded').waitFor(PATIENCE);
  await put(page, 'אב\u202e', 'hello');
  await page.locator('[data-request-status]', { hasText: 'replicas have it' }).waitFor(PATIENCE);
  t.regex((await page.locator('[data-request-status]').textContent()) ?? '', /^put \u2067אב\u2069\ufffd: /);
  t.notRegex((await page.locator('main').textContent()) ?? '', /\u202e/);
  await page.close();
});

inBrowser('a cluster with a token shows nothing before it is entered', async (t) => {
  t.timeout(PATIENCE.timeout);
  const guarded = await TestCluster.start(1, ['--token', 'opens', '--storage', 'memory', '--cache', 'ttl']);
  try {
    const { page } = await openAt(`${guarded.controller}/`);
    for (const token of ['wrong', 'opens']) {
      await page.locator('[data-token]').fill(token);
      t.is(await cards(page).count(), 0);
      await page.locator('[data-token]').press('Enter');
    }
    await green(page, 1);
    await put(page, 'k', '1');
    await page.locator('[data-holders]', { hasText: '1 of 1 nodes' }).waitFor(PATIENCE);
    await page.locator('[data-action="get"]').click();
    await cards(page, '[data-card="1"]').filter({ hasText: '1 cached' }).waitFor(PATIENCE);
    await page.close();
    t.is((await send('GET', `${guarded.controller}/cluster/events`)).status, 401);
    t.is((await send('GET', `${guarded.controller}/cluster/records/k`)).status, 401);
    for (const what of ['kill', 'pause', 'continue'])
      t.is((await send('POST', `${guarded.controller}/cluster/nodes/1/${what}`)).status, 401, what);
    t.is((await send('GET', `${guarded.controller}/cluster/nodes/1/dump`)).status, 401);
    t.is((await send('PUT', `${guarded.controller}/kv/k`, '{"value":2}')).status, 401);
  } finally {
    await guarded.stop();
  }
});

inBrowser('a node that is lost for good is reported while it owns keys, and can be removed', async (t) => {
  t.timeout(2 * PATIENCE.timeout);
  const forgetful = await TestCluster.start(3, ['--storage', 'memory']);
  try {
    const { page, complaints } = await openAt(`${forgetful.controller}/`);
    await green(page, 3);
    await forgetful.kill([3]);
    const lost = page.locator('[data-lost="3"]', {
      hasText: /n3 is lost and still owns \d+\.\d % of the ring/,
    });
    await lost.getByRole('button', { name: 'Remove n3' }).click(PATIENCE);
    await page.locator('[data-confirm-button]').click();
    await lost.waitFor({ ...PATIENCE, state: 'detached' });
    await green(page, 3);
    t.deepEqual(complaints, []);
    await page.close();
  } finally {
    await forgetful.stop();
  }
});

inBrowser('pages of other sites cannot change the cluster through a browser', async (t) => {
  const foreign = { 'sec-fetch-site': 'cross-site' };
  const refused = async (method: string, path: string) =>
    (await send(method, `${cluster.controller}${path}`, undefined, foreign)).status;
  t.is(await refused('POST', '/cluster/nodes'), 403);
  t.is(await refused('POST', '/cluster/nodes/1/kill'), 403);
  t.is(await refused('PUT', '/kv/stolen'), 403);
  t.is((await send('POST', `${cluster.controller}/cluster/nodes/99/kill`)).status, 404);
  t.is((await send('POST', `${cluster.controller}/cluster/nodes/1/continue`)).status, 409);
});
