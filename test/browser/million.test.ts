import { formatFragment } from '../../src/cli/play/link.ts';
import { MILLION_EVENTS } from './million-events.ts';
import { inBrowser, open } from './page.ts';

inBrowser('a run of a million events is shown, and can be zoomed', async (t) => {
  const { page, complaints } = await open(
    formatFragment({ file: 'million.yaml', text: MILLION_EVENTS, seed: 1, digest: undefined }),
  );
  await page.locator('[data-digest]').waitFor();
  await page.locator('[data-tab="events"]').click();
  const seen = await page.getByText(/ of [\d,]+ events/).textContent();
  const events = Number(/ of ([\d,]+) events/.exec(seen ?? '')?.[1]?.replaceAll(',', ''));
  t.true(events >= 1_000_000, `${events} events`);
  await page.locator('[data-tab="messages"]').click();
  await page.locator('[data-family="members"]').click();
  const diagram = page.locator('[data-diagram]');
  const whole = await diagram.screenshot();
  const words = await diagram.getAttribute('aria-label');
  await diagram.hover({ position: { x: 300, y: 50 } });
  await page.keyboard.down('Control');
  for (let nth = 0; nth < 30; nth += 1) await page.mouse.wheel(0, -60);
  await page.keyboard.up('Control');
  // The words follow once the picture rests.
  while ((await diagram.getAttribute('aria-label')) === words) await page.waitForTimeout(50);
  t.notDeepEqual(await diagram.screenshot(), whole);
  t.deepEqual(complaints, []);
  await page.close();
});

inBrowser('a long run shows its progress, and can be cancelled', async (t) => {
  const { page, complaints } = await open();
  await page.locator('[data-digest]').waitFor();
  const digest = await page.locator('[data-digest]').textContent();
  const long = formatFragment({ file: 'million.yaml', text: MILLION_EVENTS, seed: 1, digest: undefined });
  await page.evaluate(`location.hash = ${JSON.stringify(long)}`);
  await page.locator('[data-progress]', { hasText: '% simulated' }).waitFor();
  await page.locator('[data-cancel]').click();
  await page.locator('main[aria-busy="false"]').waitFor();
  t.is(await page.locator('[data-digest]').textContent(), digest);
  await page.locator('[data-tab="events"]').click();
  await page.locator('[data-events] li').first().waitFor();
  t.deepEqual(complaints, []);
  await page.close();
});
