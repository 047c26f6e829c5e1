import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { formatFragment } from '../../src/cli/play/link.ts';
import { playScenario } from '../../src/runner/report/recording/played-run.ts';
import { buildRequested } from '../../src/runner/report/session/build-requested.ts';
import { playSimulation } from '../../src/runner/run/simulation.ts';
import { createRecorder } from '../../src/runner/run/trace.ts';
import { runApplication, temporaryFolder, testcases } from '../cli/application.ts';
import { recordedDigests } from '../determinism/digests.ts';
import { inBrowser, open, timeIs } from './page.ts';

const SCENARIOS = [
  ...[
    'batch/together-is-as-quick-as-alone',
    'clock/a-frozen-clock-comes-back',
    'disk/one-lost-disk-loses-nothing',
  ],
  ...[
    'failover/one-of-three-is-lost',
    'membership/swim-a-false-suspicion-is-refuted',
    'museum/a-later-read-goes-back',
  ],
  ...[
    'partition/a-short-partition-loses-nothing',
    'quorum/r-plus-w-is-not-linearizable',
    'ring/several-join-at-once',
  ],
  'watch/one-hot-key-in-order',
];

const textOf = (file: string) => readFileSync(join(testcases, file), 'utf8');
const linkTo = (file: string, seed: number) =>
  formatFragment({ file, text: textOf(file), seed, digest: undefined });

/** Those of the classic testcases are recorded. */
function expected(): readonly { readonly file: string; readonly digest: string }[] {
  const recorded = recordedDigests();
  const classic = Object.keys(recorded).map((name) => ({
    file: `${name}.conf`,
    digest: recorded[name]?.['3'] ?? '',
  }));
  const others = SCENARIOS.map((name) => {
    const file = `${name}.yaml`;
    const recorder = createRecorder();
    playSimulation(buildRequested({ file, text: textOf(file), seed: 3, changes: [] }), recorder);
    return { file, digest: `${recorder.digest}` };
  });
  return [...classic, ...others];
}

/** What the page came to. */
async function digestOn(page: Page): Promise<string | null> {
  await page.locator('main[aria-busy="false"] [data-time]').waitFor();
  return page.locator('[data-digest]').textContent();
}

/** Waits until the page shows this as its testcase file. */
async function fileHas(page: Page, wanted: RegExp): Promise<void> {
  const file = page.locator('[data-scenario] .cm-content');
  while (!wanted.test(await file.innerText())) await page.waitForTimeout(50);
}

inBrowser('a run has the same digest and points in the page as on the command line', async (t) => {
  const { page, complaints } = await open(linkTo('read.conf', 7));
  const { stdout } = runApplication([join(testcases, 'read.conf'), '--seed', '7'], temporaryFolder(t));
  const digest = await digestOn(page);
  t.regex(stdout, new RegExp(`digest +${digest} over`));
  t.regex((await page.locator('[data-verdict]').textContent()) ?? '', /passed\s40\/40/);
  t.deepEqual(complaints, []);
  await page.close();
});

inBrowser(
  'all classic testcases and ten scenarios have the same digest in the page as in Node',
  async (t) => {
    const { page, complaints } = await open(linkTo('read.conf', 1));
    for (const { file, digest } of expected()) {
      await page.evaluate(`location.hash = ${JSON.stringify(linkTo(file, 3))}`);
      await page.locator(`[data-digest]:text-is("${digest}")`).waitFor();
      t.pass();
    }
    t.deepEqual(complaints, []);
    await page.close();
  },
);

inBrowser(
  'a fault from the menu forks the run, appears in the testcase file, and reopens from its link',
  async (t) => {
    const { page, complaints } = await open(linkTo('singlefailure.conf', 1));
    const before = await digestOn(page);
    await page.locator('[data-tab="scenario"]').click();
    await fileHas(page, /faults:/);
    await timeIs(page, 60.5);
    await page.locator('[data-node="1"]').click();
    await page.getByRole('menuitem', { name: 'Crash' }).click();
    await page.locator('[data-divergence]').waitFor();
    const forked = await page.locator('[data-digest]').textContent();
    const changes = [{ at: 60, crash: 'n1' }];
    const order = { file: 'singlefailure.conf', text: textOf('singlefailure.conf'), seed: 1, changes };
    t.is(forked, playScenario(buildRequested(order)).playback.outcome.digest);
    t.not(forked, before);
    t.regex(
      (await page.locator('[data-divergence]').textContent()) ?? '',
      /diverges from as written at tick 60/,
    );
    await fileHas(page, /at: 60, crash: n1/);
    await page.locator('[data-branch]').first().click();
    await fileHas(page, /faults:(?!.*at: 60, crash: n1)/s);
    t.is(await page.locator('[data-digest]').textContent(), before);
    await page.locator('[data-branch]').last().click();
    await page.waitForURL(/changes=/);
    const link = (await page.evaluate('location.hash')) as string;
    await page.close();
    const again = await open(link);
    await again.page.locator(`[data-digest]:text-is("${forked}")`).waitFor();
    const promise = again.page.locator('[data-digest-check]');
    t.is(await promise.textContent(), '= digest matches the link');
    await again.page.locator('[data-branch]').first().click();
    t.is(await promise.count(), 0, 'the link describes the other branch');
    t.deepEqual([...complaints, ...again.complaints], []);
    await again.page.close();
  },
);

inBrowser('going back to a moment gives exactly the same picture', async (t) => {
  const { page } = await open(linkTo('read.conf', 1));
  await digestOn(page);
  const picture = () => page.locator('.ring svg').first().innerHTML();
  await timeIs(page, 227.5);
  const first = await picture();
  await timeIs(page, 600);
  t.not(await picture(), first);
  await timeIs(page, 227.5);
  t.is(await picture(), first);
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('Shift+ArrowRight');
  t.is(await page.locator('[data-time]').getAttribute('aria-valuetext'), 'tick 228 of 699');
  await page.close();
});

inBrowser('an invalid seed is refused, and starts no run', async (t) => {
  const { page } = await open(linkTo('read.conf', 7));
  const digest = await digestOn(page);
  const seed = page.locator('[data-seed]');
  for (const wrong of ['-1', '99999999999999999999', '']) {
    await seed.fill(wrong);
    await seed.press('Enter');
    await page.locator('[data-seed]:focus:invalid').waitFor();
    t.is(await digestOn(page), digest, wrong);
  }
  await seed.fill('3');
  await seed.press('Enter');
  await page.locator(`[data-digest]:not(:text-is("${digest}"))`).waitFor();
  t.true(((await page.evaluate('location.hash')) as string).includes('seed='));
  await page.close();
});

inBrowser('if the browser does not allow copying, the page says what to do', async (t) => {
  const { page, complaints } = await open(linkTo('read.conf', 1));
  await digestOn(page);
  await page.evaluate(`Object.defineProperty(navigator, 'clipboard', { value: undefined })`);
  await page.locator('[data-share]').click();
  await page.locator('[data-share]', { hasText: 'Copy it from the address bar' }).waitFor();
  await page.locator('[data-tab="scenario"]').click();
  await page.locator('[data-copy]:enabled').waitFor();
  await page.locator('[data-copy]').click();
  await page.locator('[data-copy]', { hasText: 'Select the text' }).waitFor();
  t.deepEqual(complaints, []);
  await page.close();
});

inBrowser('the step of the story at the shown moment stays in sight', async (t) => {
  const { page } = await open('', { width: 1024, height: 600 });
  await page.locator('[data-story] [aria-current]').waitFor();
  await timeIs(page, 600);
  const step = await page.locator('[data-story] li:last-child[aria-current]').boundingBox();
  const panel = await page.getByRole('tabpanel').boundingBox();
  t.true(step !== null && panel !== null && step.y + step.height <= panel.y + panel.height);
  await page.close();
});

inBrowser('each step of a story leads to its moment, with all nodes on the ring', async (t) => {
  const { page } = await open(linkTo('museum/a-paused-node-answers-what-it-knew.yaml', 1));
  const steps = page.locator('[data-story] ol button');
  await steps.first().waitFor();
  for (const step of await steps.all()) {
    await step.click();
    const tick = Number(await step.locator('.tick').textContent());
    const time = Number(await page.locator('[data-time]').inputValue());
    t.true(time > tick && time <= tick + 1, `${tick}: ${time}`);
    t.is(await page.locator('.ring .node').count(), 3);
  }
  await page.close();
});
