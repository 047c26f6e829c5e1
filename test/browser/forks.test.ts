import type { Page } from 'playwright-core';
import { chooseInMenu, inBrowser, open } from './page.ts';

async function sendRead(page: Page, time: number, key?: string) {
  await chooseInMenu(page, time, 1, 'Send it a request');
  if (key !== undefined) await page.locator('[data-request]').getByLabel('Key').fill(key);
  await page.keyboard.press('Enter');
  return page.locator('h1', { hasText: `at ${time}:` }).innerText();
}

inBrowser('a request in the middle of a run is the only new result', async (t) => {
  const { page } = await open();
  t.regex(await sendRead(page, 160), /at tick 160 succeeds with '\w+'$/);
  t.is(await page.locator('[data-changed] li').count(), 1);
  await page.close();
});

inBrowser('after a request at the last tick, the run goes on until the reply', async (t) => {
  const { page } = await open();
  t.regex(await sendRead(page, 699), /at tick 699 succeeds with '\w+'$/);
  await page.close();
});

inBrowser('the menu of the second ring forks the run that this ring shows', async (t) => {
  const { page } = await open();
  await chooseInMenu(page, 320, 7, 'Crash');
  await page.locator('figure', { hasText: 'as written' }).locator('[data-node="9"]').click();
  await page.getByRole('menuitem', { name: 'Crash' }).click();
  await page.locator('h1', { hasText: 'n9 crashes' }).waitFor();
  t.regex(await page.locator('[data-divergence]').innerText(), /^diverges from as written/);
  t.is(await page.locator('[data-node="7"].crashed').count(), 0);
  await page.close();
});

inBrowser('a node that was cut off is connected again from its menu', async (t) => {
  const { page, complaints } = await open();
  await chooseInMenu(page, 400, 1, 'Cut off from all others');
  await page.locator('h1', { hasText: 'SPLIT' }).waitFor();
  await chooseInMenu(page, 405, 1, 'End the partition');
  t.notRegex(await page.locator('h1', { hasText: 'ends at 405' }).innerText(), /SPLIT/);
  t.deepEqual(complaints, []);
  await page.close();
});

inBrowser('a fork that moves the later crashes says so', async (t) => {
  const { page } = await open();
  await chooseInMenu(page, 120, 5, 'Pause');
  t.regex(await page.locator('[data-moved-faults]').innerText(), /n3 down at 175 instead of n8/);
  t.notRegex(await page.locator('h1').innerText(), /remains/);
  await page.locator('.steps').getByText('n5 is paused (your change)').waitFor();
  await page.close();
});

inBrowser('a fork that cures a failure which no client sees says so', async (t) => {
  const { page } = await open();
  await page.getByRole('button', { name: 'Lessons' }).click();
  await page.getByRole('button', { name: 'A resurrected delete' }).click();
  await page.getByRole('button', { name: 'What if nothing had gone wrong?' }).click();
  t.regex(await page.locator('h1', { hasText: 'as before' }).innerText(), /: The failure is gone/);
  await page.close();
});

inBrowser('a fork without operations tells of its members', async (t) => {
  const { page } = await open();
  await page.getByRole('button', { name: 'Lessons' }).click();
  await page.getByRole('button', { name: /^Failure/ }).click();
  await page.locator('[data-next]').waitFor();
  await chooseInMenu(page, 300, 1, 'Crash');
  t.regex(
    await page.locator('h1', { hasText: 'n1 crashes' }).innerText(),
    /at 300: .*went through 2 crashes/,
  );
  await page.close();
});

inBrowser('a fork cites no earlier failure, a long key is cut, and the seeds have an end', async (t) => {
  const { page, complaints } = await open();
  await chooseInMenu(page, 300, 7, 'Crash');
  t.is(
    await page.locator('h1', { hasText: 'n7' }).innerText(),
    'n7 crashes at 300: Every operation ends as before',
  );
  t.is(await page.locator('[data-story]').count(), 0);
  t.regex(
    await sendRead(page, 400, 'k'.repeat(300)),
    /^n1 is asked to read k{40}… at 400: .* finds no such key/,
  );
  await page.locator('[data-seed]').fill(`${Number.MAX_SAFE_INTEGER}`);
  await page.keyboard.press('Enter');
  await page.waitForURL(/seed=9007199254740991/);
  await page.getByRole('button', { name: '+1' }).click();
  t.is(
    await page.locator('[data-error]').innerText(),
    '9007199254740991 is the largest seed; enter a smaller one',
  );
  t.deepEqual(complaints, []);
  await page.close();
});
