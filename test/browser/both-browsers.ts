/**
 * Links, history, Enter and typing differ between browsers, so their tests run in Firefox too. Playwright drives only its
 * own build of Firefox, so these tests use Puppeteer for both browsers.
 */
import test, { type ExecutionContext } from 'ava';
import { type Browser, type LaunchOptions, launch, type Page } from 'puppeteer-core';
import { tryFindProgram } from '../../src/systems/process/find-program.ts';
import { needs } from '../needs.ts';
import { browserPath } from './chromium.ts';

/** Only a bound against hangs. */
const TIMEOUT_MS = 60_000;

const BROWSERS: Record<string, LaunchOptions> = {
  Chromium: {
    ...(browserPath && { executablePath: browserPath }),
    headless: browserPath?.endsWith('shell') ? 'shell' : true,
    args: ['--no-sandbox'],
  },
  Firefox: {
    browser: 'firefox',
    executablePath: tryFindProgram('firefox-esr') ?? tryFindProgram('firefox') ?? '',
  },
};

const running = new Map<LaunchOptions, Promise<Browser>>();

test.after.always(async () => {
  for (const browser of running.values()) await (await browser).close();
  running.clear();
});

/** Declares a test for each browser. It gets an empty page, and fails if a script of the page throws. */
export function inBothBrowsers(
  title: string,
  body: (t: ExecutionContext, page: Page) => Promise<void>,
): void {
  for (const [name, options] of Object.entries(BROWSERS))
    needs({ name, isMet: Boolean(options.executablePath) }).serial(`${title}, in ${name}`, async (t) => {
      const browser =
        running.get(options) ??
        launch({ ...options, timeout: TIMEOUT_MS, defaultViewport: { width: 1360, height: 900 } });
      running.set(options, browser);
      const page = await (await browser).newPage();
      page.setDefaultTimeout(TIMEOUT_MS);
      const errors: string[] = [];
      page.on('pageerror', (error) => errors.push(String(error)));
      try {
        await body(t, page);
        t.deepEqual(errors, []);
      } finally {
        await page.close();
      }
    });
}
