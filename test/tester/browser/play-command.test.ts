import { join } from 'node:path';
import { inBrowser, openAt } from '../../browser/page.ts';
import { play } from '../../browser/play.ts';
import { testcases } from '../../cli/application.ts';

inBrowser('the bare address leads to the run of a Maelstrom program, which loads once', async (t) => {
  const [, line] = await play(t, join(testcases, 'programs/a-broadcast-reaches-all-nodes.yaml'));
  const { page } = await openAt(line.replace('recorded.html', ''));
  await page.waitForURL(/recorded\.html/);
  t.regex(await page.locator('[data-headline]').innerText(), /^Nothing failed/);
  await page.close();
});

inBrowser('the server of the page runs services and their forks, and a link reopens a fork', async (t) => {
  const [, line] = await play(t, join(testcases, 'services/a-retry-without-a-key-charges-twice.yaml'));
  const { page, complaints } = await openAt(line);
  await page.locator('[data-headline]', { hasText: 'an order is charged once' }).waitFor();
  await page.getByRole('button', { name: 'Run without faults' }).click();
  await page.getByRole('heading', { name: /^No check failed/ }).waitFor();
  const digest = await page.locator('[data-digest]').textContent();
  await page.waitForURL(/changes=/);
  const link = page.url();
  await page.goBack();
  await page.locator(`[data-digest]:not(:text-is("${digest}"))`).waitFor();
  const linked = await openAt(link);
  await linked.page.locator(`[data-digest]:text-is("${digest}")`).waitFor();
  await linked.page.close();
  const other = await openAt(link.replace(/seed=\d+/, 'seed=99'));
  await other.page.locator('[data-error]', { hasText: 'start orrery play with --seed 99' }).waitFor();
  await other.page.close();
  t.deepEqual(complaints, []);
  const run = new URL('run', line);
  for (const headers of [{}, { 'content-type': 'application/json', origin: 'http://elsewhere.example' }])
    t.is((await fetch(run, { method: 'POST', body: '[]', headers })).status, 403);
  await page.close();
});
