import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { getRecordPath } from '../../../src/cluster/server/flight/record-files.ts';
import { inBrowser, openAt } from '../../browser/page.ts';
import { temporaryFolder } from '../../cli/application.ts';
import { TestCluster } from '../server/running.ts';

/** Far above what anything takes on a machine with much else to do. */
const PATIENCE = { timeout: 60_000 };

inBrowser('a fault of a cluster with flight records is replayed in the player', async (t) => {
  t.timeout(3 * PATIENCE.timeout);
  const flights = join(temporaryFolder(t), 'all.rec');
  const cluster = await TestCluster.start(3, ['--flight', flights]);
  try {
    const { page, complaints } = await openAt(`${cluster.controller}/`);
    await page.locator('[data-card][data-node-state="up"]').nth(2).waitFor(PATIENCE);
    await page.locator('[data-action="put"]').click();
    await page.locator('[data-holders]', { hasText: '3 of 3 nodes have it' }).waitFor(PATIENCE);
    await page.getByRole('button', { name: 'Kill n3' }).click();
    await page.locator('[data-confirm-button]').click();
    await page.locator('[data-fault="3"] td:last-child', { hasText: /^\d+$/ }).waitFor(PATIENCE);
    // Without its record, the replay leaves out n2, and does not count it as down.
    rmSync(getRecordPath(flights, 2));
    await page.locator('[data-value]').fill('typed');
    await page.getByRole('button', { name: 'Replay this fault of n3 in the simulator' }).click();
    await page.locator('[data-headline]', { hasText: 'the group went through 1 crash' }).waitFor(PATIENCE);
    t.regex(await page.locator('[data-headline]').innerText(), /^Nothing was checked: /);
    await page.locator('[data-node="3"][aria-label*="crashed"]').waitFor(PATIENCE);
    await page.getByText('1 of 2 up').waitFor(PATIENCE);
    await page.locator('[data-tab="events"]').click();
    await page.locator('[data-event-search]').fill('greeting');
    await page.locator('[data-events] li', { hasText: 'greeting' }).first().waitFor(PATIENCE);
    const link = page.url();
    await page.locator('[data-back-to-live]').click();
    await page.locator('[data-safety]').waitFor(PATIENCE);
    t.is(await page.locator('[data-value]').inputValue(), 'typed');
    t.deepEqual(complaints, []);
    await page.close();
    const again = await openAt(link);
    await again.page.locator('[data-headline]', { hasText: '1 crash' }).waitFor(PATIENCE);
    await again.page.close();
  } finally {
    await cluster.stop();
  }
});
