import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import type { Page } from 'puppeteer-core';
import { testcases } from '../cli/application.ts';
import { inBothBrowsers } from './both-browsers.ts';
import { serveSite } from './site-server.ts';

let site: ReturnType<typeof serveSite> | undefined;
test.after.always(async () => (await site)?.close());

async function openPlayer(page: Page, fragment = '') {
  site ??= serveSite();
  await page.goto((await site).url + fragment);
  await linkHas(page, 'at=225');
}

const until = (page: Page, condition: string) => page.waitForFunction(condition, { polling: 50 });
const linkHas = (page: Page, part: string) => until(page, `location.hash.includes(${JSON.stringify(part)})`);
const shows = (page: Page, selector: string, text: string) =>
  until(page, `document.querySelector('${selector}')?.textContent.includes(${JSON.stringify(text)})`);
const click = (page: Page, selector: string) => page.locator(selector).click();
const textOf = (page: Page, selector: string) => page.$eval(selector, ({ textContent }) => textContent);
const readTime = (page: Page) => page.$eval('[data-time]', ({ value }) => Number(value));

async function pauseAt(page: Page, time: number) {
  await page.$eval(
    '[data-time]',
    (input, value) => Object.assign(input, { value }).dispatchEvent(new Event('input')),
    time,
  );
  await linkHas(page, `at=${time}&`);
}

async function crash(page: Page, node: number, time: number) {
  await pauseAt(page, time);
  await page.$eval(`[data-node="${node}"]`, (shape) => shape.focus());
  await page.keyboard.press('Enter');
  await click(page, '[role="menuitem"]::-p-text(Crash)');
  await shows(page, 'h1', `n${node} crashes at ${time}`);
  await pauseAt(page, time + 15);
}

/** All that the link must bring back. */
async function readView(page: Page) {
  await until(page, `!document.querySelector('main[aria-busy="true"], #detail [role="status"]')`);
  const parts =
    'h1, [data-branch], figcaption, [data-divergence], [aria-selected="true"][data-tab], #detail, .centre';
  return page.$$eval(parts, (elements) => elements.map(({ textContent }) => textContent));
}

inBothBrowsers('Back shows a fork as it was, compared with the run that it came from', async (t, page) => {
  await openPlayer(page);
  await crash(page, 10, 120);
  await pauseAt(page, 210);
  const first = await readView(page);
  await crash(page, 5, 210);
  await page.evaluate('history.back()');
  await shows(page, 'h1', 'n10 crashes at 120');
  t.deepEqual(await readView(page), first);
  await page.evaluate('history.forward()');
  await shows(page, '[data-divergence]', 'diverges from n10 crashes at 120');
  await click(page, '[data-branch]:nth-of-type(2)');
  await shows(page, '[data-divergence]', 'diverges from as written');
  t.is(await textOf(page, 'h1'), first[0]);
});

inBothBrowsers('Back, Forward and a reload show the same forks, failure and moment', async (t, page) => {
  await openPlayer(page);
  await crash(page, 9, 200);
  await crash(page, 5, 225);
  await click(page, '[data-next-failure]');
  await pauseAt(page, 230);
  const view = await readView(page);
  await page.evaluate('history.back()');
  await shows(page, 'h1', 'n9 crashes at 200');
  await page.evaluate('history.back()');
  await until(page, `!document.querySelector('figcaption')`);
  await page.evaluate('history.go(2)');
  await shows(page, 'h1', 'n5 crashes at 225');
  t.deepEqual(await readView(page), view);
  await page.reload();
  await shows(page, 'h1', 'n5 crashes at 225');
  t.deepEqual(await readView(page), view);
  await click(page, '[data-play]');
  await until(
    page,
    `Number(/at=([\\d.]+)/.exec(location.hash)[1]) > 235 && document.querySelector('[aria-label="Pause"]')`,
  );
  await page.reload();
  await shows(page, 'h1', 'n5 crashes at 225');
  t.true((await readTime(page)) > 235);
});

inBothBrowsers(
  'Enter chooses a testcase and closes the picker, and Back undoes each step',
  async (t, page) => {
    await openPlayer(page);
    await click(page, '[data-tab="nodes"]');
    await linkHas(page, 'tab=nodes');
    await click(page, '[data-testcase]');
    await page.keyboard.type('singlefailure');
    await page.waitForSelector('[data-choice="singlefailure.conf"][aria-selected="true"]');
    await page.keyboard.press('Enter');
    await linkHas(page, 'file=singlefailure');
    t.is(await page.$('dialog[open]'), null);
    await page.evaluate('history.back()');
    await shows(page, 'h1', 'failed at tick 245');
    t.is(await textOf(page, '[data-tab][aria-selected="true"]'), 'nodes');
    await page.evaluate('history.back()');
    await page.waitForSelector('[data-tab="story"][aria-selected="true"]');
  },
);

inBothBrowsers('a link without its forks is compared with the run as written', async (t, page) => {
  await openPlayer(page);
  await crash(page, 9, 200);
  await crash(page, 5, 225);
  await page.evaluate(`location.hash = location.hash.replace(/&forks=[^&]*/, '')`);
  await shows(page, '[data-divergence]', 'diverges from as written');
  await linkHas(page, 'forks=');
  const view = await readView(page);
  await page.reload();
  await shows(page, 'h1', 'n5 crashes at 225');
  t.deepEqual(await readView(page), view);
});

inBothBrowsers('a reloaded lesson leads back to the list of all', async (t, page) => {
  await openPlayer(page);
  await click(page, 'button::-p-text(Lessons)');
  await click(page, '.lesson-list button');
  await linkHas(page, 'lesson=0');
  await page.reload();
  await click(page, 'button::-p-text(all lessons)');
  t.regex(await textOf(page, '[data-lessons] h2'), /^\d+ lessons$/);
});

const EDITOR = '[data-scenario] >>> .cm-content';
const TYPO = 'title: Mine 0/+ # kept\ncluster: { nodes: 3 }\nfaults: [{ at: 300, crash: n9 }]\nend: 500';

async function typeScenario(page: Page, text: string) {
  await click(page, '[data-tab="scenario"]');
  await page.waitForSelector('[data-run]:enabled');
  await page.focus(EDITOR);
  await page.keyboard.down('Control');
  await page.keyboard.press('a');
  await page.keyboard.up('Control');
  await page.keyboard.type(text);
}

inBothBrowsers(
  'typed text survives other tabs, a reload and its run, and is no shortcut',
  async (t, page) => {
    await openPlayer(page);
    await click(page, '[data-tab="events"]');
    await page.type('[data-event-search]', 'crashes');
    const text = TYPO.replace('n9', 'n3');
    await typeScenario(page, text);
    await click(page, '[data-tab="events"]');
    t.is(await page.$eval('[data-event-search]', ({ value }) => value), 'crashes');
    await until(page, `/^\\d of/.test(document.querySelector('#detail [role="status"]').textContent)`);
    await click(page, '[data-tab="scenario"]');
    await linkHas(page, 'tab=scenario');
    await page.reload();
    await shows(page, '.scenario', 'Your text.');
    await click(page, '[data-run]');
    await shows(page, 'h1', 'the group went through 1 crash');
    t.is(await textOf(page, EDITOR), text.replaceAll('\n', ''));
    await page.goBack();
    await shows(page, '.scenario', 'stays with that run');
  },
);

inBothBrowsers('on a phone and after a damaged link, a typo is in view with its line', async (t, page) => {
  await page.setViewport({ width: 390, height: 844 });
  await openPlayer(page, '#v=1&file=a.conf&text=AAAAAAAA');
  t.regex(await textOf(page, '[data-error]'), /link is damaged/);
  await typeScenario(page, TYPO);
  await click(page, '[data-run]');
  await shows(page, '[data-error]', 'scenario.yaml:3');
  t.true(await (await page.$('[data-error]')).isIntersectingViewport({ threshold: 0.9 }));
  t.regex(await textOf(page, '[data-scenario] >>> .marked'), /crash: n9/);
  t.regex(await textOf(page, '[data-scenario] >>> .cm-lineNumbers'), /1234$/);
  await typeScenario(page, readFileSync(join(testcases, 'singlefailure.conf'), 'utf8'));
  await click(page, '[data-run]');
  await linkHas(page, 'file=scenario.conf');
  t.is(await page.$('[data-error]'), null);
});
