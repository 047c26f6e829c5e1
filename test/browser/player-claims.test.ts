import { join } from 'node:path';
import { temporaryFolder } from '../cli/application.ts';
import { follow } from '../cli/follow.ts';
import { writeNode } from '../store/own/edited-node.ts';
import { inBothBrowsers } from './both-browsers.ts';
import { chooseInMenu, inBrowser, open, openAt, timeIs } from './page.ts';
import { play } from './play.ts';

inBothBrowsers(
  'the picker keeps the own node or says that it does not, and a fork acts at any tick',
  async (t, page) => {
    const told = (selector: string, text: string) =>
      page.waitForFunction(
        `document.querySelector('${selector}')?.textContent.includes(${JSON.stringify(text)})`,
      );
    const pick = async (file: string) => {
      await page.click('[data-testcase]');
      await page.locator(`[data-choice="${file}"]`).click();
    };
    const choose = async (time: number, label: string) => {
      await page.evaluate(`Object.assign(document.querySelector('[data-time]'), { value: ${time} })
      .dispatchEvent(new Event('input', { bubbles: true }))`);
      await page.locator('[data-node="1"]').click();
      await page.locator(`[data-menu] ::-p-text(${label})`).click();
    };
    const node = writeNode(t, [['this.count += 1;', 'null.x;']]);
    await page.goto((await play(t, 'singlefailure.conf', '--protocol', node))[1]);
    await told('[data-testcase]', 'singlefailure with node.ts');
    await pick('create.conf');
    await told('[data-testcase]', 'create with node.ts');
    await told('[data-headline]', 'tick 100');
    await pick('swarm/bank.yaml');
    await told('[data-headline]', "This run has Orrery's built-in node");

    await page.goto(
      (await play(t, 'read.conf', '--change', '{"at":690,"operation":{"create":"k","value":"v"}}'))[1],
    );
    await told('[data-headline]', 'create k');
    await choose(715, 'Crash');
    await told('[data-headline]', 'n1 crashes at 715');
    t.notRegex(
      await page.$eval('main', (main) => main.textContent),
      /NOT (restored|noticed)|when the run is over/,
    );
  },
);

inBrowser('the ring and the table agree within a tick, and a lesson shows all its events', async (t) => {
  const { page, complaints } = await open();
  await chooseInMenu(page, 194, 5, 'Show its membership table');
  for (const time of [195, 195.5, 195.99, 196]) {
    await timeIs(page, time);
    const isOnRing = (await page.locator('[data-node="8"].unknown').count()) === 0;
    // The table loads after a pause.
    await page.waitForTimeout(300);
    await page.locator(`[data-member="8"]${isOnRing ? ':not(.removed)' : '.removed'}`).waitFor();
  }

  await page.locator('[data-tab="scenario"]').click();
  await page.locator('.cm-line', { hasText: /^faults:$/ }).click();
  await page.keyboard.press('End');
  await page.keyboard.press('Backspace');
  await page.locator('[data-run]').click();
  t.is(await page.locator('.cm-line.marked').first().innerText(), 'faults');

  await page.locator('[data-testcase]').click();
  t.regex(await page.locator('[data-choice="read.conf"]').innerText(), /read\.conf/);
  await page.keyboard.press('Escape');

  await page.locator('[data-tab="events"]').click();
  await page.locator('[data-event-search]').fill('no such event');
  await page.getByRole('button', { name: 'Lessons' }).click();
  await page.getByRole('button', { name: 'Joining by gossip' }).click();
  await page.locator('[data-next]').waitFor();
  await page.locator('[data-tab="events"]').click();
  t.is(await page.locator('[data-event-search]').inputValue(), '');
  t.deepEqual(complaints, []);
  await page.close();
});

inBrowser('the copy of a typed testcase names the own node that has run it', async (t) => {
  const folder = temporaryFolder(t);
  const { page } = await openAt((await play(t, 'singlefailure.conf', '--protocol', writeNode(t, [])))[1]);
  await page.locator('[data-tab="scenario"]').click();
  await page.locator('.cm-line', { hasText: 'ownNode' }).waitFor();
  await page
    .locator('.cm-content')
    .fill('{ title: typed, profile: classic, cluster: { nodes: 3 }, end: 50 }');
  await page.locator('[data-run]').click();
  await page.getByText('The copy also names your node').waitFor();
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByText('Download').click()]);
  await download.saveAs(join(folder, 'copy.yaml'));
  const { stdout } = await follow(['copy.yaml'], folder);
  t.true(stdout.includes(await page.locator('[data-digest]').innerText()), stdout);
  await page.close();
});
