import { TABS } from '../../src/web/player/tabs.ts';
import { axe, barriers } from './barriers.ts';
import { inBrowser, open, timeIs } from './page.ts';

inBrowser('axe finds no accessibility problem in any panel, dark and light, wide and narrow', async (t) => {
  const { page } = await open();
  await page.locator('[data-digest]').waitFor();
  await timeIs(page, 180);
  // The policy admits no script but the page's own; a test may bring one along past it.
  const session = await page.context().newCDPSession(page);
  await session.send('Page.setBypassCSP', { enabled: true });
  await page.reload();
  await page.locator('[data-digest]').waitFor();
  await page.addScriptTag({ path: axe });
  await timeIs(page, 180);
  const looks = [
    { theme: 'Dark colours', width: 1360, tabs: TABS },
    { theme: 'Light colours', width: 1360, tabs: TABS },
    { theme: 'Dark colours', width: 390, tabs: ['story', 'events'] },
  ];
  for (const { theme, width, tabs } of looks) {
    await page.setViewportSize({ width, height: 900 });
    await page.getByRole('button', { name: theme }).click();
    for (const tab of tabs) {
      await page.locator(`[data-tab="${tab}"]`).click();
      t.deepEqual(await barriers(page), [], `${tab}, ${theme}, ${width}`);
    }
  }
  await page.close();
});

inBrowser('the keyboard alone plays, steps, chooses a node and opens a panel', async (t) => {
  const { page } = await open();
  await page.locator('[data-digest]').waitFor();
  const at = async () => Number(await page.locator('[data-event-count]').getAttribute('data-event-count'));
  await page.keyboard.press('End');
  const end = await at();
  t.true(end > 1000);
  await page.keyboard.press('ArrowLeft');
  t.is(await at(), end - 1);
  await page.keyboard.press('Home');
  await page.keyboard.press('Space');
  while ((await at()) <= 200) await page.waitForTimeout(20);
  await page.keyboard.press('Space');
  await page.locator('[data-node="3"]').focus();
  t.regex((await page.locator('[data-node="3"]').getAttribute('aria-label')) ?? '', /^n3, up/);
  await page.keyboard.press('Enter');
  await page.getByRole('menuitem', { name: 'See the ring as n3 does' }).waitFor();
  await page.keyboard.press('Enter');
  await page.getByText('as n3 sees it').waitFor();
  await page.locator('[data-tab="story"]').focus();
  await page.keyboard.press('ArrowRight');
  t.is(await page.locator('[data-tab="nodes"]').getAttribute('aria-selected'), 'true');
  await page.close();
});

inBrowser('the keyboard alone finds a message and drops it', async (t) => {
  const { page, complaints } = await open();
  await page.locator('[data-story]').waitFor();
  await page.locator('[data-tab="events"]').press('Enter');
  await page.locator('[data-event-search]').pressSequentially('n6 → n5');
  await page.getByText(/^\d{1,3} of [\d,]+ events$/).waitFor();
  await page.locator('[data-events] button', { hasText: /^225/ }).first().press('Enter');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await page.getByRole('menuitem', { name: 'Drop it' }).waitFor();
  await page.keyboard.press('Enter');
  await page.getByRole('heading', { name: /^a message n6 → n5 of tick 225 is lost/ }).waitFor();
  t.deepEqual(complaints, []);
  await page.close();
});

inBrowser('nothing is wider than a phone, nor than a window of 1024 pixels at twice its size', async (t) => {
  const { page } = await open('', { width: 390, height: 844 });
  await page.locator('[data-digest]').waitFor();
  for (const tab of TABS) {
    await page.locator(`[data-tab="${tab}"]`).click();
    for (const width of [390, 512]) {
      await page.setViewportSize({ width, height: 400 });
      t.true(
        Number(await page.evaluate('document.documentElement.scrollWidth')) <= width,
        `${tab}, ${width}`,
      );
    }
  }
  await page.close();
});

inBrowser(
  'on a phone all tabs are in sight, and the names on both rings of a fork are 10 pixels high',
  async (t) => {
    const { page } = await open('', { width: 390, height: 844 });
    await page.locator('[data-fork-without-cause]').click();
    await page.locator('[data-divergence]').waitFor();
    const last = await page.getByRole('tab').last().boundingBox();
    t.true(last !== null && last.x + last.width <= 390 - 12);
    const smallest = `Math.min(...[...document.querySelectorAll('.ring .name')].map(
    (name) => parseFloat(getComputedStyle(name).fontSize) * name.getScreenCTM().a))`;
    await page.evaluate('new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))');
    const pixels = Number(await page.evaluate(smallest));
    t.true(pixels >= 10 && pixels < 20, `${pixels}`);
    await page.close();
  },
);
