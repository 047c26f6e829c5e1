import test from 'ava';
import type { Browser, BrowserContext, Page } from 'playwright-core';
import { needs } from '../needs.ts';
import { browserPath, launch } from './chromium.ts';
import { serveSite } from './site-server.ts';

/** An open page of the player, and what it complained of. */
export interface Opened {
  readonly page: Page;
  readonly url: string;
  readonly complaints: string[];
}

interface Surroundings {
  readonly browser: Promise<Browser>;
  readonly profile: Promise<BrowserContext>;
  readonly site: ReturnType<typeof serveSite>;
}

let running: Surroundings | undefined;

/**
 * One browser and one server for all tests of the room; each test has a page of its own. All pages are of one profile: to
 * begin another one takes the browser longer than to show a page.
 */
function surroundings(): Surroundings {
  if (running === undefined) {
    const browser = launch();
    running = { browser, profile: browser.then(newProfile), site: serveSite() };
  }
  return running;
}

/** Far above what anything takes on a machine with much else to do. Unit: milliseconds. */
const TIMEOUT = 60_000;

async function newProfile(browser: Browser): Promise<BrowserContext> {
  const profile = await browser.newContext();
  profile.setDefaultTimeout(TIMEOUT);
  return profile;
}

test.after.always(async () => {
  await (await running?.browser)?.close();
  (await running?.site)?.close();
});

/** Opens the player with this fragment. */
export async function open(fragment = '', size = { width: 1360, height: 900 }): Promise<Opened> {
  const { url } = await surroundings().site;
  return openAt(url + fragment, size);
}

/** Opens what some server answers there. */
export async function openAt(url: string, size = { width: 1360, height: 900 }): Promise<Opened> {
  const profile = await surroundings().profile;
  const page = await profile.newPage();
  await page.setViewportSize(size);
  await forget(page, new URL(url).origin);
  const complaints: string[] = [];
  page.on('pageerror', (error) => complaints.push(String(error)));
  page.on('console', (message) => {
    if (message.type() === 'error') complaints.push(message.text());
  });
  await page.goto(url);
  return { page, url, complaints };
}

/** What pages of this origin have kept. */
async function forget(page: Page, origin: string): Promise<void> {
  const session = await page.context().newCDPSession(page);
  await session.send('Storage.clearDataForOrigin', { origin, storageTypes: 'local_storage' });
  await session.detach();
}

export const inBrowser = needs({ name: 'Chromium', isMet: browserPath !== undefined }).serial;

/** Goes to a moment, in ticks, as somebody does who drags the time. */
export async function timeIs(page: Page, time: number): Promise<void> {
  await page.locator('[data-time]').evaluate((input, value) => {
    Object.assign(input, { value: `${value}` });
    input.dispatchEvent(new Event('input', { bubbles: true }));
  }, time);
}

export async function chooseInMenu(page: Page, time: number, node: number, name: string): Promise<void> {
  await timeIs(page, time);
  await page.locator(`[data-node="${node}"]`).first().click();
  await page.getByRole('menuitem', { name }).click();
}
