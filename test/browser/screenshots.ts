/** Makes the pictures of the docs: `make screenshots`, or only some: `make screenshots PICTURES=services`. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { formatFragment } from '../../src/cli/play/link.ts';
import { TestCluster } from '../cluster/server/running.ts';
import { repositoryRoot } from '../tidy/repository.ts';
import { launch } from './chromium.ts';
import { serveSite } from './site-server.ts';

const FOLDER = join(repositoryRoot, 'src', 'web', 'pictures');

/** Until what moves has come to rest. */
const SETTLED_MS = 400;

interface Picture {
  readonly name: string;
  readonly file: string;
  readonly width: number;
  readonly height: number;
  readonly scheme: 'dark' | 'light';
  readonly pose: (page: Page) => Promise<void>;
}

const PICTURES: readonly Picture[] = [
  {
    name: 'player',
    file: 'read.conf',
    width: 1240,
    height: 800,
    scheme: 'dark',
    pose: (page) => page.locator('[data-story]').waitFor(),
  },
  {
    name: 'branches',
    file: 'read.conf',
    width: 1240,
    height: 800,
    scheme: 'light',
    pose: async (page) => {
      await page.locator('[data-fork-without-cause]').click();
      await page.locator('[data-divergence]').waitFor();
      await timeTo(page, 236.5);
    },
  },
  {
    name: 'phone',
    file: 'read.conf',
    width: 390,
    height: 844,
    scheme: 'dark',
    pose: (page) => page.locator('[data-story]').waitFor(),
  },
];

async function timeTo(page: Page, time: number): Promise<void> {
  await page.locator('[data-time]').evaluate((input, value) => {
    Object.assign(input, { value: `${value}` });
    input.dispatchEvent(new Event('input', { bubbles: true }));
  }, time);
}

async function take(
  browser: Browser,
  url: string,
  { name, file, width, height, scheme, pose }: Picture,
): Promise<void> {
  const page = await browser.newPage({
    viewport: { width, height },
    colorScheme: scheme,
    reducedMotion: 'reduce',
  });
  const text = readFileSync(join(repositoryRoot, 'testcases', file), 'utf8');
  await page.goto(url + formatFragment({ file, text, seed: 1, digest: undefined }));
  await page.locator('main[aria-busy="false"] [data-time]').waitFor();
  await pose(page);
  await page.evaluate('document.fonts.ready');
  await page.waitForTimeout(SETTLED_MS);
  await page.screenshot({ path: join(FOLDER, `${name}.png`) });
  await page.close();
}

/** The page of a cluster in which a node stands still, and the others have noticed. */
async function takeLive(browser: Browser): Promise<void> {
  const cluster = await TestCluster.start(5);
  try {
    const page = await browser.newPage({
      viewport: { width: 1320, height: 900 },
      colorScheme: 'dark',
      reducedMotion: 'reduce',
    });
    await page.goto(`${cluster.controller}/`);
    await page.locator('[data-card="5"][data-node-state="up"]').waitFor();
    await page.locator('[data-action="random"]').click();
    await page.locator('[data-request-status]', { hasText: 'were written' }).waitFor();
    await page.getByRole('button', { name: 'Pause n4' }).click();
    await page.locator('[data-fault="4"] .detection').waitFor();
    await page.locator('[data-action="put"]').click();
    await page.locator('[data-record]').nth(2).waitFor();
    await page.locator('[data-keys] button', { hasText: 'greeting' }).waitFor();
    await page.mouse.click(1, 1);
    await page.waitForTimeout(SETTLED_MS);
    await page.screenshot({ path: join(FOLDER, 'live.png'), fullPage: true });
    await page.close();
  } finally {
    await cluster.stop();
  }
}

/** The page that `explain` writes for a testcase of real programs, which must be installed. */
async function takeReport(
  browser: Browser,
  name: string,
  testcase: string,
  pose?: (page: Page) => Promise<void>,
): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-picture-'));
  try {
    const args = ['explain', testcase, '--time', '0', '--report', folder];
    execFileSync(join(repositoryRoot, 'Application'), args, { cwd: folder });
    const page = await browser.newPage({ viewport: { width: 1320, height: 800 }, colorScheme: 'dark' });
    await page.goto(`file://${join(folder, 'report.html')}`);
    await pose?.(page);
    await page.waitForTimeout(SETTLED_MS);
    await page.screenshot({ path: join(FOLDER, `${name}.png`) });
    await page.close();
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const names = process.argv.slice(2);
const isWanted = (name: string): boolean => names.length === 0 || names.includes(name);
const site = await serveSite();
const browser = await launch();
try {
  for (const picture of PICTURES) if (isWanted(picture.name)) await take(browser, site.url, picture);
  if (isWanted('services')) {
    const wallet = 'services/a-balance-read-before-it-is-written-loses-a-deposit.yaml';
    await takeReport(browser, 'services', wallet, (page) => page.locator('[data-clash]').last().click());
  }
  if (isWanted('cluster'))
    await takeReport(browser, 'cluster', 'databases/rounds/sentinel-loses-writes.yaml');
  if (isWanted('live')) await takeLive(browser);
} finally {
  await browser.close();
  site.close();
}
