import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { temporaryFolder, testcases } from '../cli/application.ts';
import { follow } from '../cli/follow.ts';
import { writeNode } from '../store/own/edited-node.ts';
import { axe, barriers } from './barriers.ts';
import { inBrowser, openAt } from './page.ts';

/** Runs a testcase with --report. @returns the address of the page on this disk */
async function report(t: ExecutionContext, file: string, ...words: readonly string[]): Promise<string> {
  const folder = temporaryFolder(t);
  const { stdout, stderr } = await follow([file, '--report', ...words], folder);
  const [, page] = /report +(\S+)/.exec(stdout) ?? [];
  if (page === undefined) throw new Error(stdout + stderr);
  return `file://${join(folder, page)}`;
}

const READ = join(testcases, 'read.conf');

inBrowser(
  'report.html opens from a disk at the first failure with its cause, and sends no request',
  async (t) => {
    const { page, complaints } = await openAt(await report(t, READ));
    const asked: string[] = [];
    page.on('request', (request) => asked.push(request.url()));
    const headline = page.locator('[data-headline]');
    await headline.getByText('A read of 0FsU9, sent at tick 225, failed at tick 245').waitFor();
    t.regex((await headline.textContent()) ?? '', /two of its three replicas, n2 and n3, had just crashed/);
    await page.locator('[data-story]').getByText('n6 asks the replicas n5, n2 and n3').waitFor();
    t.regex(await page.locator('[data-facts]').innerText(), /100 of 100 have three current replicas/);
    await page.locator('[data-tab="events"]').click();
    await page.getByText('n2 crashes').first().waitFor();
    await page.locator('[data-event-search]').fill('nobody such text');
    await page.getByText('0 of 38,164 events').waitFor();
    await page.locator('[data-tab="messages"]').click();
    await page.locator('[data-diagram]').waitFor();
    await page.locator('[data-tab="nodes"]').click();
    await page.locator('[data-card="2"]', { hasText: 'crashed' }).waitFor();
    await page.locator('[data-card="5"]', { hasText: /[1-9]\d* records/ }).click();
    await page.locator('[data-detail]', { hasText: '0FsU9' }).waitFor();
    t.deepEqual(await page.locator('[data-member="1"] td').allTextContents(), ['n1', 'alive']);
    await page.locator('[data-tab="key"]').click();
    await page.getByRole('row', { name: /^n5 / }).waitFor();
    await page.locator('[data-tab="scenario"]').click();
    while (!(await page.locator('[data-scenario]').inputValue()).includes('faults:'))
      await page.waitForTimeout(50);
    t.deepEqual(asked, []);
    t.deepEqual(complaints, []);
    await page.close();
  },
);

inBrowser('a report lists the lost keys, and tells of the chosen one what explain prints', async (t) => {
  const folder = temporaryFolder(t);
  const { stdout } = await follow(
    ['explain', READ, '--loss', '0.3', '--seed', '16', '--report', '.'],
    folder,
  );
  const told = [...stdout.matchAll(/^ {2}tick +(\d+) {2}(.*)$/gm)].map(([, tick, text]) => tick + text);
  const { page, complaints } = await openAt(`file://${join(folder, 'report.html')}`);
  const steps = page.locator('[data-story] .steps li');
  await steps.first().waitFor();
  const shown = await steps.allTextContents();
  t.true(told.includes('225that leaves no copy on a running node'));
  t.deepEqual(
    shown.filter((step) => told.includes(step)),
    told,
  );
  const keys = await page.locator('[data-lost-keys] button').allTextContents();
  t.like(keys, { length: 12, 0: /what happened to (\w+)/.exec(stdout)?.[1] });
  await page.locator('[data-lost-keys] button').last().click();
  await steps.getByText(`create ${keys[11]}`).waitFor();
  t.regex(
    await page.locator('[data-headline] h1').innerText(),
    new RegExp(`LOST. The key ${keys[11]} is lost`),
  );
  t.regex(await page.locator('.summary .badge').textContent(), /^12 keys lost/);
  t.regex(
    await page.locator('.summary').textContent(),
    new RegExp(`Lost keys: ${keys.join(', ')}.*leaves no copy`, 's'),
  );
  t.deepEqual(complaints, []);
  await page.close();
});

inBrowser('for a fork, a report prints the command', async (t) => {
  const { page, complaints } = await openAt(await report(t, READ));
  await page.locator('[data-headline]').getByText('failed at tick 245').waitFor();
  await page.locator('[data-node="9"]').click();
  await page
    .getByRole('menuitem', { name: /^Crash/ })
    .first()
    .click();
  const command = await page.locator('[data-command] code').textContent();
  t.regex(command ?? '', /play \S*read\.conf --seed 1 --change '\{"at":225,"crash":"n9"[^']*\}'$/);
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'What if these nodes had not failed?' }).click();
  t.regex(
    (await page.locator('[data-command] code').textContent()) ?? '',
    /--change '\{"at":225,"without":\[/,
  );
  t.deepEqual(complaints, []);
  await page.close();
});

inBrowser('a link to a moment of a report opens there', async (t) => {
  const url = await report(t, READ);
  const { page } = await openAt(`${url}#at=180&tab=events`);
  await page.locator('[data-tab="events"][aria-selected="true"]').waitFor();
  await page.locator('[data-time][aria-valuetext^="tick 180 "]').waitFor({ state: 'attached' });
  t.pass();
  await page.close();
});

inBrowser('axe finds no accessibility problem in a report, dark and light, wide and narrow', async (t) => {
  const { page } = await openAt(await report(t, READ));
  const session = await page.context().newCDPSession(page);
  await session.send('Page.setBypassCSP', { enabled: true });
  await page.reload();
  await page.locator('[data-headline]').getByText('failed at tick 245').waitFor();
  await page.addScriptTag({ path: axe });
  for (const [theme, width] of [
    ['Dark colours', 1360],
    ['Light colours', 390],
  ] as const) {
    await page.setViewportSize({ width, height: 844 });
    const button = page.getByRole('button', { name: theme });
    if (await button.isVisible()) await button.click();
    for (const tab of ['story', 'nodes', 'key', 'events', 'messages', 'scenario']) {
      await page.locator(`[data-tab="${tab}"]`).click();
      t.deepEqual(await barriers(page), [], `${tab}, ${theme}, ${width}`);
      t.true(
        Number(await page.evaluate('document.documentElement.scrollWidth')) <= width,
        `${tab}, ${width}`,
      );
    }
  }
  await page.close();
});

inBrowser('check --report writes the same page, with the history inside', async (t) => {
  const folder = temporaryFolder(t);
  const event = (process: number, type: string, f: string, value: unknown) =>
    JSON.stringify({ process, type, f, value });
  const lines = [
    event(0, 'invoke', 'write', 1),
    event(0, 'ok', 'write', 1),
    event(1, 'invoke', 'read', null),
    event(1, 'ok', 'read', 7),
  ];
  writeFileSync(join(folder, 'seen.ndjson'), lines.join('\n'));
  t.is((await follow(['check', 'seen.ndjson', '--report', 'seen.html'], folder)).status, 1);
  const { page, complaints } = await openAt(`file://${join(folder, 'seen.html')}`);
  await page.locator('[data-history] h1', { hasText: /^failed: / }).waitFor();
  await page.locator('[data-proof]', { hasText: 'line 3' }).click();
  await page.locator('#bar-2:focus').waitFor();
  t.is(await page.getByRole('button', { name: 'Back to the run' }).count(), 0);
  t.deepEqual(complaints, []);
  await page.close();
});

inBrowser('on paper a report is its summary and the band of time; markup in keys stays text', async (t) => {
  const folder = temporaryFolder(t);
  mkdirSync(folder, { recursive: true });
  const key = '</script><img src=x onerror=alert(1)>';
  const scenario = {
    title: 'Markup <b>as a title</b>',
    cluster: { nodes: 3 },
    faults: [
      { at: 40, operation: { put: key, value: key } },
      { at: 60, operation: { read: key } },
    ],
    end: 100,
  };
  writeFileSync(join(folder, 'markup.yaml'), JSON.stringify(scenario));
  const { page, complaints } = await openAt(await report(t, join(folder, 'markup.yaml')));
  await page.locator('[data-headline]').waitFor();
  t.is(await page.locator('img').count(), 0);
  await page.emulateMedia({ media: 'print' });
  await page.getByRole('heading', { name: 'Markup <b>as a title</b>' }).last().waitFor();
  t.true(await page.getByRole('heading', { name: 'Verdicts' }).isVisible());
  t.false(await page.locator('[data-headline]').isVisible());
  t.true(await page.locator('.time canvas').isVisible());
  t.deepEqual(complaints, []);
  await page.close();
});

inBrowser('the report of an own node names it', async (t) => {
  const { page } = await openAt(await report(t, 'singlefailure.conf', '--protocol', writeNode(t, [])));
  await page.locator('[data-digest]').waitFor();
  t.regex(await page.locator('header.recorded').innerText(), /singlefailure with node\.ts/);
  await page.close();
});
