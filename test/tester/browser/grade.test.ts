import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { axe, barriers } from '../../browser/barriers.ts';
import { inBrowser, openAt } from '../../browser/page.ts';
import { temporaryFolder } from '../../cli/application.ts';
import { follow } from '../../cli/follow.ts';
import { IS_SOAK } from '../../soak.ts';
import { formatStoreScenario, LOG_STORE } from '../grade/search/stores.ts';

const ROWS = IS_SOAK ? [] : ['--rows', 'no-fault,kill-all,crash-all'];

inBrowser(
  'grade compares the stores of a folder, and a failed cell of its page opens the timeline',
  async (t) => {
    const folder = temporaryFolder(t);
    const scenarios = {
      '<img src=x>': formatStoreScenario({}),
      misspelled: formatStoreScenario({ rest: 'expekt: {}' }),
      synced: formatStoreScenario({ env: 'SYNC: on', rest: '' }),
    };
    for (const [name, text] of Object.entries(scenarios)) {
      mkdirSync(join(folder, name));
      for (const [file, content] of Object.entries({
        'orrery.yaml': text,
        'store.js': LOG_STORE,
        'compose.yaml': 'services: {}',
      }))
        writeFileSync(join(folder, name, file), content);
    }
    const { status, stdout } = await follow(
      ['grade', '.', '--seeds', '1', '--workers', '1', ...ROWS],
      folder,
    );
    t.is(status, 1, stdout);
    // After a kill, the store that syncs its writes still serves a record that it has not synced.
    t.regex(stdout, /all hosts lose power +lost writes +\? +stale reads\n/);
    t.regex(stdout, /all hosts are killed +yes +\? +yes\n/);
    t.regex(stdout, /all hosts are killed \* +yes +– +linearizable +0 % +0\.\d s /);
    t.regex(stdout, /undecided: misspelled\/orrery.yaml:5:1: .*expekt/);
    const [
      {
        failures: [{ file, cause }],
      },
    ] = JSON.parse(readFileSync(join(folder, 'out/grade/grade.json'), 'utf8')).stores;
    t.is(cause, 'not synced before a power failure');
    t.is((await follow([file], folder)).status, 1);
    writeFileSync(join(folder, '<img src=x>/store.js'), LOG_STORE.replace('process.env.SYNC', 'true'));
    t.regex((await follow([file], folder)).stdout, /does not show a fix.* grade '<img src=x>\/orrery.yaml'/s);

    const { page, complaints } = await openAt(`file://${folder}/out/grade/index.html`, {
      width: 1280,
      height: 720,
    });
    await page.evaluate(readFileSync(axe, 'utf8'));
    t.deepEqual(await barriers(page), []);
    t.true(await page.locator('td.few-runs', { hasText: 'yes' }).first().isVisible());
    await page.getByRole('link', { name: 'NO (1)' }).click();
    await page.locator('[data-story] button', { hasText: 'power fails' }).first().waitFor();
    t.true(await page.locator('[data-timeline]').isVisible());
    t.is(await page.locator('img').count(), 0);
    await page.getByRole('link', { name: 'Back to the table' }).click();
    await page.getByRole('link', { name: 'NO (1)' }).waitFor();
    t.is(await page.locator('[data-timeline]').count(), 0);
    t.deepEqual(complaints, []);
  },
);
