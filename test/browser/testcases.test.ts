import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readScenarioFile } from '../../src/runner/open/parse/scenario-file.ts';
import { readTestcase } from '../../src/runner/open/parse/testcase.ts';
import { testcases } from '../cli/application.ts';
import { chooseInMenu, inBrowser, open } from './page.ts';

inBrowser(
  'the picker begins with the classic testcases, and has all the others that need no program',
  async (t) => {
    const { page } = await open();
    await page.locator('[data-testcase]').click();
    const choices = page.locator('[data-choice]');
    await choices.first().waitFor();
    const files = await choices.evaluateAll((all) => all.map(({ dataset }) => dataset.choice));
    t.is(files.slice(0, 7).filter((file) => /^\w+\.conf$/.test(file)).length, 7);
    t.true(files.includes('watch/one-hot-key-in-order.yaml'));
    const needsProgram = (file: string) => {
      const text = readFileSync(join(testcases, file), 'utf8');
      // Services are unknown to this reader, which throws.
      const { protocol, command } = readTestcase(text, file, readScenarioFile);
      return (protocol ?? command) !== undefined;
    };
    t.deepEqual(files.filter(needsProgram), []);
    await page.close();
  },
);

inBrowser(
  'a lesson shows what it promises, outlasts a fork, ends with its run, and returns with Back',
  async (t) => {
    const { page, complaints } = await open();
    const lessons = page.locator('[data-lessons]');
    await page.getByRole('button', { name: 'Lessons' }).click();
    await lessons.getByRole('button', { name: /^Read repair/ }).click();
    await page.locator('.key .stale').first().waitFor();
    await lessons.getByRole('button', { name: 'all lessons' }).click();
    await lessons.getByRole('button', { name: /^Failure/ }).click();
    await page.locator('[data-next]').click();
    await chooseInMenu(page, 50, 1, 'Pause');
    await lessons.getByText('You are in a fork').waitFor();
    await page.locator('[data-next]').click();
    await page.locator('[data-branch][aria-pressed="true"]', { hasText: 'as written' }).waitFor();
    await page.locator('.charts .u-over').first().waitFor();
    t.regex(await page.getByRole('tabpanel').innerText(), /^Agreement/);
    await page.locator('[data-testcase]').click();
    await page.locator('[data-choice="create.conf"]').click();
    await page.waitForURL(/file=create/);
    t.is(await page.locator('[data-next]').count(), 0);
    await page.goBack();
    await lessons.getByText('3/4').waitFor();
    t.is(await page.locator('[data-testcase] .name').innerText(), 'singlefailure');
    t.deepEqual(complaints, []);
    await page.close();
  },
);
