import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { browserPath } from '../browser/chromium.ts';
import { chooseInMenu, openAt, timeIs } from '../browser/page.ts';
import { play } from '../browser/play.ts';
import { ORRERY_CACHE, temporaryFolder } from '../cli/application.ts';
import { follow } from '../cli/follow.ts';
import { LINUX, needs } from '../needs.ts';
import { writeCompleteSolution } from './solution-folder.ts';

const withSolution = needs('c++', LINUX, { name: 'Chromium', isMet: browserPath !== undefined }).serial;

withSolution(
  'a solution stays in forks and copies, and its crash and the end of play are told',
  async (t) => {
    const folder = temporaryFolder(t);
    const solution = writeCompleteSolution(join(folder, 'mp2'));
    const [server, url] = await play(t, 'singlefailure.conf', '--protocol', solution);
    const { page } = await openAt(url);
    const headline = page.locator('[data-headline]');
    await timeIs(page, 50);
    await page.locator('[data-node="1"]').click();
    await page.getByRole('menuitem', { name: 'Show its membership table' }).waitFor();
    t.is(await page.getByRole('menuitem', { name: 'Send it a request' }).count(), 0);
    await page.keyboard.press('Escape');

    await page.locator('[data-testcase]').click();
    await page.locator('[data-choice="create.conf"]').click();
    await page.locator('[data-testcase]', { hasText: 'create with mp2' }).waitFor();
    await chooseInMenu(page, 10, 1, 'Send it a request');
    await page.locator('[data-request]').getByLabel('create').check();
    await page.keyboard.press('Enter');
    await headline.getByText('is asked to create').waitFor();
    // Its log has a line that says `fail`.
    t.regex(await headline.innerText(), /at tick 10 ends without a known result/);
    // These are two replicas of the same keys.
    for (const node of [4, 9]) {
      await chooseInMenu(page, 90, node, 'Clock 50 ticks ahead');
      await headline.getByText(`the clock of n${node}`).waitFor();
    }
    t.notRegex(await page.locator('[data-verdict]').innerText(), /failed/);
    await page.locator('[data-tab="scenario"]').click();
    await page.locator('.cm-line', { hasText: 'ownNode' }).waitFor();
    const [download] = await Promise.all([page.waitForEvent('download'), page.getByText('Download').click()]);
    await download.saveAs(join(folder, 'copy.yaml'));
    const { stdout } = await follow(['copy.yaml'], folder, { ORRERY_CACHE });
    t.true(stdout.includes(await page.locator('[data-digest]').innerText()), stdout);

    writeFileSync(
      join(solution, 'Mistake.cpp'),
      'int chooseStorage() { return 0; }\nvoid makeMistake(int node, int tick) { if (node == 3 && tick == 120) __builtin_trap(); }',
    );
    await page.goto(url);
    await headline.getByText(/ode 3, tick 120: the program crashed/).waitFor();
    t.notRegex(await headline.innerText(), /\ufffd/);
    t.regex(await page.locator('[data-story] li').last().innerText(), /^\W*1\d\d\s+n3\b/);

    server.kill('SIGTERM');
    await once(server, 'exit');
    await chooseInMenu(page, 50, 1, 'Show its membership table');
    await page.locator('[data-error]', { hasText: 'orrery play does not answer' }).waitFor();
    await page.close();
  },
);
