import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { formatFragment } from '../../src/cli/play/link.ts';
import { testcases } from '../cli/application.ts';
import { inBrowser, open, timeIs } from './page.ts';

const linkTo = (file: string) =>
  formatFragment({ file, text: readFileSync(join(testcases, file), 'utf8'), seed: 1, digest: undefined });

const headline = (page: Page) => page.locator('[data-headline] h1');

inBrowser('why did the read at tick 225 fail? the page says it in its first sentence', async (t) => {
  const { page, complaints } = await open(linkTo('read.conf'), { width: 1024, height: 700 });
  await headline(page)
    .getByText(
      'A read of 0FsU9, sent at tick 225, failed at tick 245: two of its three replicas, n2 and n3, had just crashed',
    )
    .waitFor();
  t.is(await page.locator('[data-time]').getAttribute('aria-valuetext'), 'tick 225 of 699');
  t.regex(
    (await page.locator('[data-node="2"]').getAttribute('aria-label')) ?? '',
    /crashed, SECONDARY of 0FsU9/,
  );
  for (const seen of ['[data-band]', '[data-headline]', '.ring', '[data-story]'])
    t.true(((await page.locator(seen).first().boundingBox())?.y ?? 700) < 400, seen);
  t.deepEqual(complaints, []);
  await page.close();
});

inBrowser('what if they had not? the fork plays at once, and says that the read succeeds', async (t) => {
  const { page, complaints } = await open(linkTo('read.conf'));
  await page.locator('[data-fork-without-cause]').click();
  await headline(page).getByText('“read 0FsU9” at tick 225 now succeeds').waitFor();
  // Only playing leads there, and it may be over already.
  const time = page.locator('[data-time]');
  while (Number(await time.inputValue()) < 230) await page.waitForTimeout(50);
  await page.locator('[data-node="2"][aria-label*="differs in the compared run"]').first().waitFor();
  t.deepEqual(complaints, []);
  await page.close();
});

inBrowser('which museum run shows a stale read, and who caused it?', async (t) => {
  const { page } = await open();
  await headline(page).waitFor();
  await page.keyboard.press('/');
  await page.keyboard.type('museum older value');
  const found = page.locator('[data-choice]', { hasText: 'shows a failure' });
  await found.waitFor();
  t.regex((await found.textContent()) ?? '', /a later read may return an older value/);
  await found.click();
  await headline(page)
    .getByText('A read of k returned an outdated value at tick 640: n2 still answers')
    .waitFor();
  await page.close();
});

inBrowser('a moment that is shared opens elsewhere: run, changes, time, stretch, node and tab', async (t) => {
  const { page } = await open(linkTo('read.conf'));
  await headline(page).getByText('failed at tick 245').waitFor();
  await page.locator('[data-node="9"]').click();
  await page.getByRole('menuitem', { name: 'Pause' }).click();
  await page.locator('[data-divergence]').waitFor();
  await page.locator('[data-tab="nodes"]').click();
  await page.locator('[data-card="6"]').click();
  // The fork plays at once, and may have come to its end.
  await timeIs(page, 240.5);
  const digest = await page.locator('[data-digest]').textContent();
  const timeOf = async () => Number(await page.locator('[data-time]').inputValue());
  const timeIn = (link: string) => Number(/&at=([\d.]+)&node=6/.exec(link)?.[1]);
  while (!(Math.abs(timeIn(page.url()) - (await timeOf())) < 0.01)) await page.waitForTimeout(50);
  const link = page.url();
  await page.close();
  const again = await open(new URL(link).hash);
  await again.page.locator(`[data-digest]:text-is("${digest}")`).waitFor();
  t.is(await again.page.locator('[data-digest-check]').textContent(), '= digest matches the link');
  await headline(again.page).getByText('n9 is paused at 225').waitFor();
  await again.page.getByRole('button', { name: 'whole run' }).waitFor();
  await again.page.locator('[data-card="6"][aria-pressed="true"]').waitFor();
  t.true(Math.abs(Number(await again.page.locator('[data-time]').inputValue()) - timeIn(link)) < 0.01);
  t.deepEqual(/&from=.*/.exec(again.page.url())?.[0], /&from=.*/.exec(link)?.[0] ?? 'no stretch in the link');
  await again.page.close();
});

inBrowser('the charts follow the stretch of time', async (t) => {
  const { page } = await open(linkTo('read.conf'));
  await headline(page).getByText('failed at tick 245').waitFor();
  // The simulator answers nothing until the tab has said that it waits.
  await page.evaluate(`{
    const { postMessage } = Worker.prototype;
    const { promise, resolve } = Promise.withResolvers();
    Worker.prototype.postMessage = function (...args) { promise.then(() => postMessage.apply(this, args)); };
    window.answer = resolve;
  }`);
  await page.locator('[data-tab="charts"]').click();
  await page.getByRole('tabpanel').getByText('simulating …').waitFor();
  await page.evaluate('answer()');
  const chart = page.locator('.u-over').first();
  await chart.waitFor();
  const readStretch = (url) => /&from=.*/.exec(url)?.[0];
  for (let nth = 0; nth < 5; nth += 1) {
    const before = readStretch(page.url());
    await page.keyboard.press('+');
    await page.waitForURL(({ href }) => readStretch(href) !== before);
  }
  const from = Number(/&from=([\d.]+)/.exec(page.url())?.[1]);
  await chart.click({ position: { x: 2, y: 20 } });
  const picked = Number(await page.locator('[data-time]').inputValue());
  t.true(from > 50 && Math.abs(picked - from) < 5, `${picked} at the left edge of a stretch from ${from}`);
  await page.close();
});

/** Lets go of a file over the page. */
async function drop(page: Page, name: string, text: string): Promise<void> {
  await page.evaluate(
    `((file) => {
      const data = new DataTransfer();
      data.items.add(file);
      window.dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true, cancelable: true }));
    })(new File([${JSON.stringify(text)}], ${JSON.stringify(name)}))`,
  );
}

const event = (process: number, type: string, f: string, value: unknown) =>
  JSON.stringify({ process, type, f, value });

inBrowser('a search works if it is typed before the list of testcases has loaded', async (t) => {
  const { page } = await open(linkTo('read.conf'));
  await headline(page).getByText('failed at tick 245').waitFor();
  let letListCome = (): void => undefined;
  const isTyped = new Promise<void>((resolve) => {
    letListCome = resolve;
  });
  await page.route(/bundled-testcases/, (route) => isTyped.then(() => route.continue()));
  await page.locator('[data-testcase]').click();
  await page.locator('[data-search]').fill('One node crashes, and all');
  await page.keyboard.press('Enter');
  t.true(await page.getByText('searching …').isVisible());
  letListCome();
  await page.waitForURL(/file=singlefailure/);
  await page.close();
});

inBrowser('a history that is dropped in shows the operations that break it', async (t) => {
  const { page, complaints } = await open(linkTo('read.conf'));
  await headline(page).waitFor();
  const lines = [
    event(0, 'invoke', 'write', 1),
    event(0, 'ok', 'write', 1),
    event(1, 'invoke', 'write', 2),
    event(1, 'ok', 'write', 2),
    event(2, 'invoke', 'read', null),
    event(2, 'ok', 'read', 1),
  ];
  await drop(page, 'seen.ndjson', lines.join('\n'));
  await page
    .getByRole('heading', { name: 'failed: a read returned 1 after 2 had taken its place' })
    .waitFor();
  const proof = await page.locator('[data-proof]').allTextContents();
  t.deepEqual(
    proof.map((text) => /(write \d|read → \d)/.exec(text)?.[0]),
    ['write 1', 'write 2', 'read → 1'],
  );
  const transaction = (appended: string, read: string, seen: unknown) => [
    ['append', appended, 1],
    ['r', read, seen],
  ];
  const transactions = [
    event(0, 'invoke', 'txn', transaction('x', 'y', null)),
    event(1, 'invoke', 'txn', transaction('y', 'x', null)),
    event(0, 'ok', 'txn', transaction('x', 'y', [])),
    event(1, 'ok', 'txn', transaction('y', 'x', [])),
  ];
  await drop(page, 'transactions.ndjson', transactions.join('\n'));
  await page.locator('[data-cycle]').getByText('T2 read "x" without 1, which T1 appended').waitFor();
  await drop(page, 'prose.txt', 'no history\nat all');
  t.regex((await page.locator('[data-error]').textContent()) ?? '', /^prose.txt: /);
  t.deepEqual(complaints, []);
  await page.close();
});

inBrowser(
  'testcases run without an extension, classic or as JSON, and a dropped program is told how to run',
  async (t) => {
    const { page, complaints } = await open();
    await headline(page).getByText('failed at tick 245').waitFor();
    await drop(page, 'mine.ts', 'export const protocol = {};\n');
    t.regex((await page.locator('[data-error]').textContent()) ?? '', /^mine.ts is a program.*orrery play/);
    await drop(page, 'pasted', readFileSync(join(testcases, 'singlefailure.conf'), 'utf8'));
    await page.waitForURL(/file=pasted.conf/);
    await drop(page, 'pasted', JSON.stringify({ title: 'Mine', cluster: { nodes: 3 }, end: 200 }, null, 2));
    await page.waitForURL(/file=pasted.yaml/);
    t.deepEqual(complaints, []);
    await page.close();
  },
);

inBrowser('the search reads why a testcase exists and its source, and shows its folder', async (t) => {
  const { page } = await open();
  await page.locator('[data-testcase]').click();
  const exhibit = page.locator('[data-choice="museum/a-paused-node-answers-what-it-knew.yaml"]');
  for (const typed of ['stale read', 'museum stale', 'process that slept']) {
    await page.locator('[data-search]').fill(typed);
    t.is(await exhibit.locator('[data-folder]').textContent(), 'museum', typed);
  }
  await exhibit.click();
  await page.locator('[data-verdict].intended', { hasText: 'fails as intended' }).waitFor();
  await page.close();
});

inBrowser('a link to a fork shows no run until the fork is ready', async (t) => {
  const { page } = await open(linkTo('read.conf'));
  await page.locator('[data-fork-without-cause]').click();
  await page.waitForURL(/changes=/);
  const digest = await page.locator('[data-digest]').textContent();
  await page.addInitScript(`{
    window.digests = new Set();
    new MutationObserver(() => {
      const shown = document.querySelector('[data-digest]');
      if (shown !== null) digests.add(shown.textContent);
    }).observe(document, { subtree: true, childList: true, characterData: true });
  }`);
  await page.reload();
  await headline(page).getByText('now succeeds').waitFor();
  t.deepEqual(await page.evaluate('[...digests]'), [digest]);
  await page.close();
});

inBrowser('lessons push the rings of a fork down, and their text stays off the band', async (t) => {
  const { page } = await open(linkTo('read.conf'), { width: 1024, height: 700 });
  await page.locator('[data-fork-without-cause]').click();
  await page.locator('[data-divergence]').waitFor();
  await page.getByRole('button', { name: 'Lessons' }).click();
  await page.getByText('10 lessons').waitFor();
  const band = await page.locator('[data-band]').last().boundingBox();
  const label = await page.locator('.ring .label').first().boundingBox();
  t.true(band !== null && label !== null && label.y > band.y + band.height);
  await page.close();
});
