import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { runInMacrotask } from '../../../src/base/os/run-in-macrotask.ts';
import { runAndWriteServicesReport } from '../../../src/tester/services/report/write-services-report.ts';
import { axe, barriers } from '../../browser/barriers.ts';
import { inBrowser, openAt } from '../../browser/page.ts';
import { CLUSTER_FILES, formatCluster, loadCluster } from '../services/hosting/small-cluster.ts';
import { MARKUP } from '../services/recording/example-run.ts';

inBrowser(
  'the page of a cluster shows the trail beside the logs of its moment, and output stays text',
  async (t) => {
    const store = `console.log(${JSON.stringify(MARKUP)});${CLUSTER_FILES['store.js']}`;
    const testcase = loadCluster(t, formatCluster('NO_SYNC: db1 db2 db3'), { 'store.js': store });
    const file = await runInMacrotask(() =>
      runAndWriteServicesReport(testcase, testcase.build(1), dirname(testcase.file), 'again'),
    );
    const { page, complaints } = await openAt(`file://${file}`, { width: 1280, height: 720 });
    const headline = await page.locator('[data-headline]').innerText();
    t.regex(headline, /acknowledged by db1/);
    t.regex(await page.locator('[data-legend]').innerText(), /no power/);

    await page.locator('[data-story] button', { hasText: 'power fails' }).click();
    await page.locator('[data-log] [aria-current]', { hasText: 'without power' }).waitFor();
    t.regex(
      await page.locator('[data-log]').innerText(),
      /db2 the power failure drops \d+ bytes of data\.log/,
    );
    t.true((await page.locator('[data-log]').innerText()).includes(MARKUP));
    t.is(await page.locator('img').count(), 0);

    const timeline = page.locator('[data-timeline]');
    const whole = await timeline.screenshot();
    await page.getByRole('button', { name: 'Zoom to the write' }).click();
    const label = (await timeline.getAttribute('aria-label')) ?? '';
    const [from = 0, to = 0] = (label.match(/\d+/g) ?? []).map(Number);
    const acknowledged = Number(/ at (\d+) ms/.exec(headline)?.[1]);
    t.true(from < acknowledged && acknowledged < to && to - from < 100, label);
    t.false(whole.equals(await timeline.screenshot()));

    await page.getByLabel('Host', { exact: true }).selectOption('db3');
    t.notRegex(await page.locator('[data-log]').innerText(), /db[12]/);
    t.deepEqual(complaints, []);
    await page.evaluate(readFileSync(axe, 'utf8'));
    t.deepEqual(await barriers(page), []);
  },
);
