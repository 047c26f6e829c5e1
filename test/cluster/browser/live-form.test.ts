/** Typing and Enter on the page of a cluster. */
import test from 'ava';
import type { Page } from 'puppeteer-core';
import { inBothBrowsers } from '../../browser/both-browsers.ts';
import { send } from '../server/clients.ts';
import { TestCluster } from '../server/running.ts';

const TOKEN = 'opens';
const AUTHORIZED = { authorization: `Bearer ${TOKEN}` };

let started: Promise<TestCluster> | undefined;
const getCluster = () => {
  started ??= TestCluster.start(1, ['--token', TOKEN, '--storage', 'memory']);
  return started;
};

test.after.always(async () => {
  await (await started)?.stop();
});

const getUrl = async (path: string) => `${(await getCluster()).controller}/kv/${path}`;
const store = async (path: string, value: unknown) =>
  send('PUT', await getUrl(path), JSON.stringify({ value }), AUTHORIZED);

async function read(key: string) {
  const response = await fetch(await getUrl(key), { headers: AUTHORIZED });
  const { value } = (await response.json()) as { value: unknown };
  return { value, expires: response.headers.get('record-expires') };
}

const waitForText = (page: Page, selector: string, text: string) =>
  page.waitForFunction(
    `document.querySelector('${selector}')?.textContent.includes(${JSON.stringify(text)})`,
  );
const getValue = (page: Page) => page.evaluate(`document.querySelector('[data-value]').value`);

/** Replaces the text of a field, as somebody does who types. */
async function type(page: Page, selector: string, text: string): Promise<void> {
  await page.waitForSelector(selector, { visible: true });
  await page.focus(selector);
  await page.evaluate('document.activeElement.select()');
  await page.keyboard.type(text);
}

async function enter(page: Page, selector: string, text: string): Promise<void> {
  await type(page, selector, text);
  await page.keyboard.press('Enter');
}

async function open(page: Page): Promise<void> {
  await page.goto(`${(await getCluster()).controller}/`);
  await enter(page, '[data-token]', TOKEN);
}

async function lookUp(page: Page, key: string): Promise<void> {
  await enter(page, '[data-key]', key);
  await waitForText(page, '[data-request-status]', `get ${key}: `);
}

async function appendAndSave(page: Page, text: string): Promise<void> {
  await page.focus('[data-value]');
  await page.evaluate('document.activeElement.setSelectionRange(1e9, 1e9)');
  await page.keyboard.type(text);
  const reread = page.waitForResponse((response) => response.url().includes('level=linearizable'));
  await page.keyboard.press('Enter');
  await reread;
  await waitForText(page, '[data-request-status]', ': stored');
}

inBothBrowsers('Enter shows a key, and changes nothing', async (t, page) => {
  await open(page);
  for (const key of ['first', 'second']) {
    await store(key, `value of ${key}`);
    await lookUp(page, key);
    t.deepEqual([await getValue(page), (await read(key)).value], [`value of ${key}`, `value of ${key}`]);
  }
});

inBothBrowsers('an edited key shows its expiry, and keeps it', async (t, page) => {
  await store('mortal?ttl_ms=600000', 'some');
  const { expires } = await read('mortal');
  await open(page);
  await lookUp(page, 'mortal');
  await waitForText(page, '[data-expiry]', 'Expires at');
  await appendAndSave(page, ' more');
  const edited = await read('mortal');
  t.is(edited.value, 'some more');
  t.true(Math.abs(Number(edited.expires) - Number(expires)) < 1_000);
});

inBothBrowsers('a value is edited in its own type, until the user chooses another', async (t, page) => {
  await open(page);
  for (const [index, text] of ['milk\neggs', '👩‍🚀', '12', '"a"'].entries()) {
    await store(`text${index}`, text);
    await lookUp(page, `text${index}`);
    t.is(await getValue(page), text);
    await appendAndSave(page, '3');
    t.is((await read(`text${index}`)).value, `${text}3`);
  }
  await store('object', { a: 1 });
  await lookUp(page, 'object');
  await enter(page, '[data-value]', '{"a":2,}');
  await waitForText(page, '[data-request-status]', 'is not JSON');
  t.deepEqual((await read('object')).value, { a: 1 });
  await page.select('[data-type]', 'text');
  await appendAndSave(page, '');
  t.is((await read('object')).value, '{"a":2,}');
});

inBothBrowsers('Delete spares a value that was not shown, and Put shows the true expiry', async (t, page) => {
  await store('moving', 'first');
  await open(page);
  await type(page, '[data-key]', 'absent');
  await page.click('[data-action="delete"]');
  await waitForText(page, '[data-request-status]', 'no such key');
  t.is(await page.$('dialog[open]'), null);
  await type(page, '[data-key]', 'moving');
  await page.click('[data-action="delete"]');
  await waitForText(page, 'dialog[open]', 'Delete moving?');
  await waitForText(page, 'dialog[open]', 'restored: "first"');
  await store('moving', 'second');
  await page.click('[data-confirm-button]');
  await waitForText(page, '[data-request-status]', 'not as shown here');
  await lookUp(page, 'moving');
  let { value } = await read('moving');
  t.is(value, 'second');
  for (const query of ['?ttl_ms=600000', '?ttl_ms=6000000', '']) {
    await store(`moving${query}`, value);
    await appendAndSave(page, '!');
    const stored = await read('moving');
    value = stored.value;
    const time = await page.evaluate(`new Date(${stored.expires}).toLocaleString()`);
    t.is(
      await page.evaluate(`document.querySelector('[data-expiry]')?.textContent`),
      query ? `Expires at ${time}. Put keeps that time.` : undefined,
    );
  }
});

inBothBrowsers(
  'keys that differ in spaces look different, and a long value is edited whole',
  async (t, page) => {
    const keys = ['s a', 's  a', 's a ', 's\u00a0a'];
    for (const key of keys) await store(encodeURIComponent(key), 1);
    await store('long', 'x'.repeat(5_000));
    await open(page);
    await type(page, '[data-prefix]', 's ');
    await page.waitForFunction(`document.querySelectorAll('[data-keys] li').length === 3`);
    t.deepEqual(
      await page.evaluate(`[...document.querySelectorAll('[data-keys] li')].map((item) => item.innerText)`),
      ['"s \\u0020a"', 's a', '"s a "'],
    );
    await lookUp(page, 'long');
    await appendAndSave(page, 'y');
    t.is((await read('long')).value, `${'x'.repeat(5_000)}y`);
  },
);

inBothBrowsers('a wrong token gets a message, and a double click on Delete only asks', async (t, page) => {
  await store('kept', 1);
  await page.goto(`${(await getCluster()).controller}/`);
  await enter(page, '[data-token]', 'wrong');
  await waitForText(page, 'main', 'does not accept that token');
  await enter(page, '[data-token]', TOKEN);
  await lookUp(page, 'kept');
  await page.click('[data-action="delete"]', { count: 2 });
  await waitForText(page, 'dialog[open]', 'Delete kept?');
  t.is((await read('kept')).value, 1);
});
