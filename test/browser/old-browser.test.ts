import { join } from 'node:path';
import { temporaryFolder, testcases } from '../cli/application.ts';
import { follow } from '../cli/follow.ts';
import { inBrowser, open } from './page.ts';

/** Opens an address, or a page of the site, in a browser without this function. */
async function openWithout(t, name, address) {
  const { page, url } = await open();
  t.teardown(() => page.close());
  await page.addInitScript(`delete ${name}`);
  await page.goto(new URL(address, url).href);
  t.regex(await page.getByRole('alert').innerText(), /browser is too old.*Firefox \d+/);
  return page;
}

for (const [file, name] of [
  ['index.html', 'Map.prototype.getOrInsertComputed'],
  ['live.html', 'Map.groupBy'],
  ['recorded.html', 'Uint8Array.fromBase64'],
])
  inBrowser(`${file} names the browsers that it needs if ${name} is missing`, async (t) => {
    await openWithout(t, name, file);
  });

inBrowser('a report in an old browser says so, and keeps its summary', async (t) => {
  const folder = temporaryFolder(t);
  await follow([join(testcases, 'read.conf'), '--report'], folder);
  const page = await openWithout(t, 'RegExp.escape', `file://${folder}/out/read/1/report.html`);
  t.true(await page.getByRole('heading', { name: 'Verdicts' }).isVisible());
});
