import test from 'ava';
import type { Locator, Route } from 'playwright-core';
import { formatKeyName } from '../../../src/cluster/dashboard/key-name.ts';
import { axe, barriers } from '../../browser/barriers.ts';
import { browserPath } from '../../browser/chromium.ts';
import { inBrowser, openAt } from '../../browser/page.ts';
import { send } from '../server/clients.ts';
import { TestCluster } from '../server/running.ts';
import { cards, deleteKey, green, PATIENCE, put, SIZE } from './dashboard.ts';

const BAIT = '<img src=x onerror="window.hacked=1"><script>window.hacked=1</script>';

let cluster: TestCluster;

test.before(async () => {
  if (browserPath !== undefined) cluster = await TestCluster.start(SIZE);
});
test.after.always(async () => {
  await cluster?.stop();
});

inBrowser('the controller serves a page that shows all nodes as up', async (t) => {
  t.timeout(PATIENCE.timeout);
  const { page, complaints } = await openAt(`${cluster.controller}/`);
  await green(page, SIZE);
  t.is(await page.locator('svg [data-node]').count(), SIZE);
  t.like(JSON.parse((await send('GET', `${cluster.controller}/`)).body), { status: 'alive' });
  t.deepEqual(complaints, []);
  await page.close();
});

inBrowser('the cards of the nodes are visible on a small laptop', async (t) => {
  t.timeout(PATIENCE.timeout);
  const { page } = await openAt(`${cluster.controller}/`);
  await page.setViewportSize({ width: 1366, height: 768 });
  await green(page, SIZE);
  const box = await cards(page).last().boundingBox();
  t.true(box !== null && box.y + box.height <= 768);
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
    await page
      .locator('[data-request-status]', { hasText: JSON.stringify(BAIT).slice(0, 60) })
      .waitFor(PATIENCE);
    t.is(await page.locator('main img, main script').count(), 0);
    t.is(await page.evaluate('window.hacked'), undefined);
    await deleteKey(page);
    await page.locator('[data-holders]', { hasText: `0 of ${SIZE} nodes have it` }).waitFor(PATIENCE);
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
    await deleteKey(page);
    await page.locator('[data-request-status]', { hasText: 'not as shown here' }).waitFor(PATIENCE);
    await page.locator('[data-action="get"]').click();
    await page.locator('[data-request-status]', { hasText: '"second"' }).waitFor(PATIENCE);
    await deleteKey(page);
    await page.locator('[data-record]', { hasText: 'deleted' }).nth(2).waitFor(PATIENCE);
    t.regex(complaints.join('\n'), /^.*status of 412.*$/);
    await page.close();
  },
);

inBrowser('the buttons of the form keep the focus, and a chosen key shows its own value', async (t) => {
  t.timeout(PATIENCE.timeout);
  const { page } = await openAt(`${cluster.controller}/`);
  const status = page.locator('[data-request-status]');
  await send('PUT', `http://${cluster.node(1)}/kv/chosen`, '{"value":"its own"}');
  await send('PUT', `http://${cluster.node(1)}/kv/lengthy`, JSON.stringify({ value: 'x'.repeat(50_000) }));
  for (const action of ['put', 'get']) {
    await page.locator(`[data-action="${action}"]`).press('Enter');
    await status.getByText(`${action} greeting: `).waitFor();
    t.is(await page.locator('button:focus').getAttribute('data-action'), action);
  }
  await page.locator('[data-keys] button', { hasText: 'chosen' }).click();
  await status.getByText('its own').waitFor();
  t.is(await page.locator('[data-value]').inputValue(), 'its own');
  await page.locator('[data-keys] button', { hasText: 'lengthy' }).click();
  await status.getByText('characters').waitFor();
  t.is(await page.locator('[data-value]').inputValue(), 'x'.repeat(50_000));
  await page.close();
});

inBrowser('the form does not replace a value that it has not shown', async (t) => {
  const { page } = await openAt(`${cluster.controller}/`);
  const url = `http://${cluster.node(1)}/kv/precious`;
  await send('PUT', url, '{"value":"mine"}');
  await put(page, 'precious', 'unseen');
  await page.locator('[data-request-status]').getByText('it exists already').waitFor();
  t.is(JSON.parse((await send('GET', url)).body).value, 'mine');
  await page.locator('[data-action="get"]').click();
  await page.locator('[data-action="restore"]').click();
  await page.locator('[data-action="put"]').click();
  await page.locator('[data-request-status]').getByText(': stored').waitFor();
  t.is(JSON.parse((await send('GET', url)).body).value, 'unseen');
  await page.close();
});

inBrowser('a restored value goes to the key for which it was typed', async (t) => {
  const { page } = await openAt(`${cluster.controller}/`);
  const status = page.locator('[data-request-status]');
  const url = (key) => `http://${cluster.node(1)}/kv/${key}`;
  await send('PUT', url('bystander'), '{"value":"kept"}');
  await page.locator('[data-key]').fill('drafted');
  await page.locator('[data-value]').fill('my draft');
  await page.locator('[data-keys] button', { hasText: 'bystander' }).click();
  await status.getByText('"kept"').waitFor();
  await page.locator('[data-action="restore"]').click();
  await page.locator('[data-action="put"]').click();
  await status.getByText(': stored').waitFor();
  t.is(JSON.parse((await send('GET', url('bystander'))).body).value, 'kept');
  t.is(JSON.parse((await send('GET', url('drafted'))).body).value, 'my draft');
  await send('DELETE', url('drafted'));
  await page.locator('[data-action="put"]').click();
  await status.getByText('press Put again').waitFor();
  await page.close();
});

inBrowser('a slow response is reported, and undoes neither a later request nor typing', async (t) => {
  const { page } = await openAt(`${cluster.controller}/`);
  const url = `http://${cluster.node(1)}/kv/slow`;
  const [key, value] = [page.locator('[data-key]'), page.locator('[data-value]')];
  const told = (hasText: string) => page.locator('[data-request-status]', { hasText }).waitFor();
  /** Presses Enter in a field, and holds its request back during `meanwhile`. */
  const delay = async (field: Locator, meanwhile: () => Promise<void>) => {
    const held = new Promise<Route>((resolve) => void page.route(/\/kv\/slow/, resolve, { times: 1 }));
    await field.press('Enter');
    const route = await held;
    await meanwhile();
    await route.continue();
    await (await route.request().response())?.finished();
  };
  await send('PUT', url, '{"value":"old"}');
  await key.fill('slow');
  await delay(key, () => value.fill('typed'));
  await told('get slow: "old"');
  t.is(await value.inputValue(), 'typed');
  await key.press('Enter');
  await page.locator('[data-action="restore"]').click();
  await delay(value, async () => {
    await key.press('Enter');
    await told('get slow: "old"');
  });
  await told(': stored');
  await value.press('Enter');
  await told('not as shown here');
  t.is(JSON.parse((await send('GET', url)).body).value, 'typed');
  await page.close();
});

inBrowser('an expiry is announced only until the value has expired or is replaced', async (t) => {
  const { page } = await openAt(`${cluster.controller}/`);
  const url = `http://${cluster.node(1)}/kv/mortal`;
  const expiry = page.locator('[data-expiry]');
  await send('PUT', `${url}?ttl_ms=600000`, '{"value":1}');
  await page.locator('[data-key]').fill('mortal');
  await page.locator('[data-action="get"]').click();
  await expiry.getByText('Expires at').waitFor();
  await send('PUT', url, '{"value":2}');
  await expiry.waitFor({ state: 'detached' });
  await send('PUT', `${url}?ttl_ms=2500`, '{"value":3}');
  await page.locator('[data-action="get"]').click();
  t.regex(await expiry.getByText('expired').innerText(), /^The value that was read expired at/);
  await page.close();
});

inBrowser('the form stays in place when another key is selected', async (t) => {
  const { page } = await openAt(`${cluster.controller}/`, { width: 1366, height: 900 });
  await green(page, SIZE);
  const get = page.locator('[data-action="get"]');
  await put(page, 'placed', '1');
  await cards(page, '[data-has-key="true"]').nth(2).waitFor();
  const box = await get.boundingBox();
  await page.locator('[data-key]').fill('absent');
  await get.click({ delay: 100 });
  t.deepEqual(await get.boundingBox(), box);
  await page.locator('[data-request-status]', { hasText: 'get absent: there is no such key' }).waitFor();
  await page.close();
});

inBrowser('a list of keys that cannot be refreshed gives the reason, and is tried again', async (t) => {
  t.timeout(PATIENCE.timeout);
  const { page } = await openAt(`${cluster.controller}/`);
  await put(page, 'before', '1');
  const listed = (key: string) => page.locator('[data-keys] li', { hasText: key });
  await listed('before').waitFor(PATIENCE);
  const listing = /\/cluster\/keys\?/;
  await page.route(listing, (route) => route.fulfill({ status: 503, json: { detail: 'too few answered' } }));
  await put(page, 'meanwhile', '1');
  const why = page.locator('[data-unlisted]', {
    hasText: 'The keys cannot be listed: too few answered',
  });
  await why.waitFor(PATIENCE);
  await page.unroute(listing);
  await why.waitFor({ ...PATIENCE, state: 'detached' });
  t.is(await listed('meanwhile').count(), 1);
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
      .locator('[data-request-status]', { hasText: `get ${formatKeyName(key)}: "x"` })
      .waitFor(PATIENCE);
  }
  await put(page, 'large', 'v'.repeat(1_000_000));
  await page.locator('[data-request-status]', { hasText: 'put large: stored' }).waitFor(PATIENCE);
  await page.locator('[data-action="get"]').click();
  await page.locator('[data-request-status]', { hasText: '(1000002 characters)' }).waitFor(PATIENCE);
  await put(page, '..', 'x');
  await page.locator('[data-request-status]', { hasText: 'a browser cannot use the key' }).waitFor(PATIENCE);
  t.deepEqual(complaints, []);
  await page.locator('[data-type]').selectOption('json');
  await put(page, 'number', '[9007199254740993]');
  await page.locator('[data-request-status]', { hasText: /9007199254740993 does not fit/ }).waitFor(PATIENCE);
  await page.close();
});

inBrowser('a key that changes the direction of text scrambles no sentence', async (t) => {
  const { page } = await openAt(`${cluster.controller}/`);
  await page.locator('[data-safety].safe').waitFor(PATIENCE);
  await put(page, 'אב\u202e', 'hello');
  await page.locator('[data-request-status]', { hasText: ': stored' }).waitFor(PATIENCE);
  t.regex(
    (await page.locator('[data-request-status]').textContent()) ?? '',
    /^put "\u2067אב\u2069\\u202e": /,
  );
  t.notRegex((await page.locator('main').textContent()) ?? '', /\u202e/);
  await page.close();
});

inBrowser('a cluster with a token shows nothing before it is entered', async (t) => {
  t.timeout(PATIENCE.timeout);
  const guarded = await TestCluster.start(1, [
    '--token',
    'opens',
    '--read-token',
    'reads',
    '--storage',
    'memory',
  ]);
  try {
    const { page } = await openAt(`${guarded.controller}/`);
    await page.locator('[data-token]').fill('reads');
    t.is(await cards(page).count(), 0);
    await page.locator('[data-token]').press('Enter');
    await green(page, 1);
    // A change that is refused brings the field back.
    await page.locator('[data-action="random"]').click();
    await page.getByText('0 were written; the others were refused').waitFor();
    await page.locator('[data-token]').fill('opens');
    await page.locator('[data-token]').press('Enter');
    await put(page, 'k', '1');
    await page.locator('[data-holders]', { hasText: '1 of 1 nodes' }).waitFor(PATIENCE);
    await page.close();
    t.is((await send('GET', `${guarded.controller}/cluster/events`)).status, 401);
    t.is((await send('GET', `${guarded.controller}/cluster/records/k`)).status, 401);
    t.is((await send('GET', `${guarded.controller}/cluster/keys`)).status, 401);
    t.is((await send('GET', `http://${guarded.node(1)}/debug/keys`)).status, 401);
    for (const what of ['kill', 'pause', 'continue'])
      t.is((await send('POST', `${guarded.controller}/cluster/nodes/1/${what}`)).status, 401, what);
    t.is((await send('GET', `${guarded.controller}/cluster/nodes/1/dump`)).status, 401);
    t.is((await send('PUT', `${guarded.controller}/kv/k`, '{"value":2}')).status, 401);
  } finally {
    await guarded.stop();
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
