/** The page of a cluster while nodes fail, join and leave. */
import test from 'ava';
import { browserPath } from '../../browser/chromium.ts';
import { inBrowser, openAt } from '../../browser/page.ts';
import { freePorts } from '../../free-ports.ts';
import { until } from '../../until.ts';
import { send } from '../server/clients.ts';
import { Running, TestCluster } from '../server/running.ts';
import { cards, green, PATIENCE, put, SIZE } from './dashboard.ts';

let cluster: TestCluster;

test.before(async () => {
  if (browserPath !== undefined) cluster = await TestCluster.start(SIZE);
});
test.after.always(async () => {
  await cluster?.stop();
});

inBrowser(
  'a card shows that its process was killed, by a signal or by its button, and restarted',
  async (t) => {
    t.timeout(2 * PATIENCE.timeout);
    const { page, complaints } = await openAt(`${cluster.controller}/`);
    await green(page, SIZE);
    const restarted = (node: number) =>
      cards(page, `[data-card="${node}"]`).filter({ hasText: 'started 2 times' }).waitFor(PATIENCE);
    await cluster.kill([3]);
    await restarted(3);
    await page.getByRole('button', { name: 'Kill n2' }).click();
    await page.locator('[data-confirm-dialog]', { hasText: 'even without a sync' }).waitFor();
    await page.locator('[data-confirm-button]').click();
    await restarted(2);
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
    t.is(await page.locator('button:focus').getAttribute('aria-label'), 'Continue n3');
    await cards(page, '[data-card="3"]').filter({ hasText: 'suspected by n1, n2, n4, n5' }).waitFor(PATIENCE);
    await page.locator('svg [data-node="3"][aria-label*="suspected"]').waitFor(PATIENCE);
    const fault = page.locator('[data-fault="3"]').first();
    await fault.getByText('n3 paused').waitFor(PATIENCE);
    // These nodes record nothing: the page says how they would, and offers no replay.
    await page.locator('[data-unrecorded]', { hasText: '--flight FILE' }).waitFor(PATIENCE);
    t.is(await page.locator('[data-replay]').count(), 0);
    await fault.locator('td:nth-child(2)', { hasText: /^\d+$/ }).waitFor(PATIENCE);
    await page.locator('[data-action="random"]').click();
    // A linearizable write leaves no hint.
    for (let key = 0; key < 20; key += 1)
      await send('PUT', `http://${cluster.nodes[0]}/kv/hinted-${key}?level=quorum`, '{"value":1}');
    await cards(page)
      .filter({ hasText: /[1-9]\d* hints/ })
      .first()
      .waitFor(PATIENCE);
    // A node that does not answer has no opinion.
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

inBrowser('is my data safe? the page says so while two nodes are paused, killed and restarted', async (t) => {
  t.timeout(3 * PATIENCE.timeout);
  const { page, complaints } = await openAt(`${cluster.controller}/`);
  await green(page, SIZE);
  await put(page, 'greeting', 'hello');
  await page.locator('[data-holders]', { hasText: `3 of ${SIZE} nodes have it` }).waitFor(PATIENCE);
  const safety = page.locator('[data-safety]');
  await safety.getByText(/^The \d+ keys? stored now (is|are) safe$/).waitFor(PATIENCE);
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
    /^What is stored is readable again when/,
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
  await safety.getByText(/^The \d+ keys? stored now (is|are) safe$/).waitFor(PATIENCE);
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

inBrowser('a node is added and another removed, and the ring follows', async (t) => {
  t.timeout(2 * PATIENCE.timeout);
  const { page, complaints } = await openAt(`${cluster.controller}/`);
  await green(page, SIZE);
  await page.locator('[data-safety]', { hasText: /(safe|kv)$/ }).waitFor(PATIENCE);
  await page.evaluate(`window.seen = new Set();
    const headline = document.querySelector('[data-safety]').parentElement;
    new MutationObserver(() => seen.add(headline.textContent)).observe(headline, { subtree: true, childList: true, characterData: true })`);
  await page.locator('[data-add]').click();
  await green(page, SIZE + 1);
  await page.locator(`svg [data-node="${SIZE + 1}"]`).waitFor(PATIENCE);
  await page.locator(`[data-card="${SIZE + 1}"]`, { hasText: /[1-9]\d*\.\d % of ring/ }).waitFor(PATIENCE);
  t.notRegex(await page.evaluate<string>('[...seen].join()'), /are not ready/);
  await page.getByRole('button', { name: 'Remove n4' }).click();
  await page.locator('[data-confirm-button]').click();
  await cards(page, '[data-card="4"]').waitFor({ ...PATIENCE, state: 'detached' });
  await green(page, SIZE);
  t.is(await page.locator('svg [data-node="4"]').count(), 0);
  t.deepEqual(complaints, []);
  await page.close();
});

inBrowser('a node that is lost for good is reported while it owns keys, and can be removed', async (t) => {
  t.timeout(2 * PATIENCE.timeout);
  const forgetful = await TestCluster.start(3, ['--storage', 'memory']);
  // The controller restarts its own nodes, and a new node at the same address replaces the lost one at once.
  const flags = ['--node', '9', '--listen', `127.0.0.1:${await freePorts(1)}`, '--join', forgetful.node(1)];
  const outsider = new Running(['serve', '--storage', 'memory', ...flags]);
  try {
    for (const node of forgetful.nodes)
      await until('a fourth owner', async () => {
        const { members, pending } = JSON.parse((await send('GET', `http://${node}/ring`)).body);
        return (members.length === 4 && pending === null) || undefined;
      });
    await outsider.stop('SIGKILL');
    await until('the loss to be noticed', async () => {
      const views = await Promise.all(forgetful.nodes.map((node) => send('GET', `http://${node}/nodes`)));
      return views.every(({ body }) => body.split('"alive"').length - 1 === 3) || undefined;
    });
    const { page, complaints } = await openAt(`${forgetful.controller}/`);
    await green(page, 3);
    const lost = page.locator('[data-lost="9"]', {
      hasText: /n9 is lost and still owns \d+\.\d % of the ring/,
    });
    await lost.getByRole('button', { name: 'Remove n9' }).click(PATIENCE);
    await page.locator('[data-confirm-button]').click();
    await lost.waitFor({ ...PATIENCE, state: 'detached' });
    await green(page, 3);
    t.deepEqual(complaints, []);
    await page.close();
  } finally {
    await outsider.stop('SIGKILL');
    await forgetful.stop();
  }
});

inBrowser('a loss of keys in memory is announced and stays on the page, and its fault ends', async (t) => {
  t.timeout(2 * PATIENCE.timeout);
  const forgetful = await TestCluster.start(2, ['--storage', 'memory', '--replicas', '1']);
  t.teardown(() => forgetful.stop());
  for (let key = 0; key < 30; key += 1)
    await send('PUT', `${forgetful.controller}/kv/k${key}`, '{"value":1}');
  const { page } = await openAt(`${forgetful.controller}/`);
  const headline = (hasText: RegExp) => page.locator('[data-safety]', { hasText }).waitFor(PATIENCE);
  await headline(/^The 30 keys stored now are safe$/);
  await page.getByRole('button', { name: 'Kill n2' }).click();
  await page.locator('[data-confirm-dialog]', { hasText: 'the last copy' }).waitFor();
  await page.locator('[data-confirm-button]').click();
  await page.locator('[data-fault="2"] td:last-child', { hasText: /^\d+$/ }).waitFor(PATIENCE);
  await page.reload();
  await headline(/^Keys may have been lost\. The \d+ keys stored now are readable$/);
  await forgetful.kill([1, 2]);
  await headline(/^Keys were lost\. There are no keys under \/kv$/);
  t.regex(await page.locator('[data-outlook]').innerText(), /began again empty/);
  t.regex(forgetful.output, /n2 is up as node 3/);
  await page.close();
});

inBrowser("a node's warning is on its card", async (t) => {
  t.timeout(PATIENCE.timeout);
  const full = await TestCluster.start(1, ['--max-memory', '2000000']);
  t.teardown(() => full.stop());
  const body = JSON.stringify({ value: 'x'.repeat(200_000) });
  for (let key = 0; key < 12; key += 1) await send('PUT', `${full.controller}/kv/k${key}`, body);
  const { page } = await openAt(`${full.controller}/`);
  await cards(page).filter({ hasText: 'writes that add data are refused' }).waitFor(PATIENCE);
  t.regex(await page.locator('[data-outlook]').innerText(), /n1 has a warning/);
  await page.close();
});
