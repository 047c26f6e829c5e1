import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { deflateRawSync } from 'node:zlib';
import type { ExecutionContext } from 'ava';
import type { Page } from 'playwright-core';
import { pageParts } from '../../../src/runner/report/pages/page-parts.ts';
import { listSteps } from '../../../src/tester/services/explain/traffic/steps.ts';
import type { ServicesRun } from '../../../src/tester/services/recording/services-run.ts';
import { formatServicesPage } from '../../../src/tester/services/report/services-page.ts';
import { axe, barriers } from '../../browser/barriers.ts';
import { inBrowser, openAt } from '../../browser/page.ts';
import { temporaryFolder } from '../../cli/application.ts';
import { createExampleRun, MARKUP } from '../services/recording/example-run.ts';

function openRun(t: ExecutionContext, run: ServicesRun) {
  const file = join(temporaryFolder(t), 'report.html');
  const encodedRun = deflateRawSync(JSON.stringify(run)).toString('base64');
  const frame = { ...run, testcase: 'wallet', file, version: '1', odds: undefined, encodedRun };
  writeFileSync(
    file,
    formatServicesPage(run, { ...frame, command: 'again', playCommand: 'play' }, pageParts()),
  );
  return openAt(`file://${file}`, { width: 1280, height: 720 });
}

const readText = async (page: Page, selector: string): Promise<string> =>
  (await page.locator(selector).allInnerTexts()).join(' | ').replace(/\s+/g, ' ');

inBrowser(
  'the first screen tells which two requests clashed over which row, and a click the rest',
  async (t) => {
    const { page, complaints } = await openRun(t, createExampleRun(2, 60));
    await page.locator('[data-layout="columns"] [data-step="failure"]').waitFor();
    t.is(
      await readText(page, '[data-headline] h1'),
      'Both requests read balance = 0 before either wrote it.',
    );
    t.is(
      await readText(page, '[data-clash-summary]'),
      'A POST /deposit (user1) and B POST /deposit (user2) clash over wallet (id = 7)',
    );
    const boxes = await Promise.all(
      (await page.locator('[data-clash] .cell').all()).map((cell) => cell.boundingBox()),
    );
    t.deepEqual(
      boxes.map((box) => box && box.y + box.height < 700 && (box.x < 300 ? 'left' : 'right')),
      ['left', 'right', 'left', 'right'],
    );
    t.regex(
      await readText(page, '[data-step="fault"], [data-step="connection"]'),
      /db1 is slow.*app1 resets/,
    );
    t.notRegex(await readText(page, 'body'), /\b(?:ring|gossip|repair|replica|node|tick|claim)s?\b/i);

    await page.locator('[data-clash="B"]').first().click();
    t.is(await readText(page, '[data-parameters] dd'), '7');
    t.is(await readText(page, '[data-rows] td'), `0 | ${MARKUP}`);
    t.is(await readText(page, '[data-source] [aria-current]'), '2 await read();');
    t.true((await readText(page, '[data-log]')).endsWith(`app1 deposits for ${MARKUP}`));
    t.is(await page.locator('img').count(), 0);
    await page.keyboard.press('ArrowDown');
    await page.locator('[aria-selected="true"]', { hasText: 'SELECT 0' }).waitFor();
    t.is(await page.locator('[data-step="folded"]').count(), 0);

    await page.emulateMedia({ media: 'print' });
    t.regex(
      await readText(page, '#summary'),
      /POST \/deposit \(user2\) SELECT \* FROM wallet WHERE id = 7 → 0 app.js:2/,
    );
    t.deepEqual(complaints, []);
    await page.close();
  },
);

inBrowser(
  'the keyboard reaches each of 10,000 statements, of which only a screenful is rendered',
  async (t) => {
    const run = createExampleRun(2000, 0);
    const { page, complaints } = await openRun(t, run);
    const waitForSelected = (hasText: string) =>
      page.locator('[aria-selected="true"]', { hasText }).waitFor();
    await waitForSelected('no deposit is lost');
    for (const key of ['a', 'Home']) await page.keyboard.press(key);
    await waitForSelected('GET /items/0');
    t.true((await page.locator('[data-step]').count()) < 80);
    await page.keyboard.press('/');
    await page.keyboard.insertText('part3 from item1234');
    await page.keyboard.press('Enter');
    await waitForSelected('SELECT part3 FROM item1234');
    await page.keyboard.press('l');
    await page.locator('[data-lane]', { hasText: 'GET /items/1234' }).waitFor();
    t.is(await page.locator('[data-lane]').count(), 3);
    // The address changes after a delay, and may still name the failure or the first step.
    const { id } = listSteps(run.traffic).find(({ text }) => text.includes('part3 FROM item1234'));
    await page.waitForURL(new RegExp(`step=${id}$`));
    await page.reload();
    await waitForSelected('SELECT part3 FROM item1234');
    await page.keyboard.press('f');
    await waitForSelected('no deposit is lost');
    t.deepEqual(complaints, []);
    await page.close();
  },
);

inBrowser('axe finds no problem on the page of services, dark and wide, light and narrow', async (t) => {
  const { page } = await openRun(t, createExampleRun(1, 0));
  const session = await page.context().newCDPSession(page);
  await session.send('Page.setBypassCSP', { enabled: true });
  await page.reload();
  await page.locator('[data-clash]').first().click();
  await page.addScriptTag({ path: axe });
  for (const [theme, width, layout] of [
    ['Dark colours', 1280, 'columns'],
    ['Light colours', 390, 'indented'],
  ] as const) {
    await page.setViewportSize({ width, height: 844 });
    const button = page.getByRole('button', { name: theme });
    if (await button.isVisible()) await button.click();
    await page.locator(`[data-layout="${layout}"]`).waitFor();
    t.deepEqual(await barriers(page), [], theme);
    t.true(Number(await page.evaluate('document.documentElement.scrollWidth')) <= width, theme);
  }
  await page.close();
});
