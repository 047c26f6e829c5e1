import { chooseInMenu, inBrowser, open, timeIs } from './page.ts';

const PHONE = { width: 390, height: 844 };

inBrowser('the menu of a node brings its membership table into sight, which follows the time', async (t) => {
  const { page, complaints } = await open('', PHONE);
  await page.locator('[data-story]').waitFor();
  await chooseInMenu(page, 194.5, 1, 'Show its membership table');
  const row = page.locator('[data-member="8"]');
  const box = await row.boundingBox();
  t.true(box !== null && box.y > 0 && box.y + box.height <= PHONE.height);
  const [, heartbeat = '', ...rest] = await row.locator('td').allTextContents();
  t.regex(heartbeat, /^\d+$/);
  t.deepEqual(rest, ['19', 'suspected']);
  await timeIs(page, 200.5);
  await row.getByText('removed').waitFor();
  t.deepEqual(await row.locator('td').allTextContents(), ['n8', heartbeat, '25', 'removed']);
  t.deepEqual(complaints, []);
  await page.close();
});

inBrowser('packets have a legend, and stabilization is on the timeline and in the story', async (t) => {
  const { page } = await open();
  await page.locator('[data-story]').waitFor();
  t.deepEqual(await page.locator('[data-legend] span').allInnerTexts(), [
    'gossip',
    'reads and writes',
    'repair',
    'lost',
  ]);
  const band = page.locator('[data-band]');
  const { width = 0, height = 0 } = (await band.boundingBox()) ?? {};
  await band.hover({ position: { x: (249.5 / 700) * width, y: height - 25 } });
  t.regex(await page.locator('.tip').innerText(), /^tick 249: stabilization sends 94 records/);
  await page.locator('[data-story] button', { hasText: '94 records' }).click();
  t.is(await page.locator('[data-time]').getAttribute('aria-valuetext'), 'tick 249 of 699');
  await page.close();
});

inBrowser('requests from the menu fork the run, build on each other, and reopen from the link', async (t) => {
  const { page, complaints } = await open();
  await page.locator('[data-story]').waitFor();
  const dialog = page.locator('[data-request]');
  for (const [time, verb, result] of [
    [400, 'create', " with 'new400'"],
    [410, 'update', " with 'new410'"],
    [420, 'read', " with 'new410'"],
    [430, 'delete', ''],
  ] as const) {
    await chooseInMenu(page, time, 1, 'Send it a request');
    await dialog.getByLabel(verb).check();
    await dialog.getByLabel('Key').fill('<img>');
    await page.keyboard.press('Enter');
    const headline = await page
      .locator('h1', { hasText: `n1 is asked to ${verb} <img> at ${time}` })
      .innerText();
    t.true(headline.endsWith(`succeeds${result}`), headline);
  }
  const digest = await page.locator('[data-digest]').innerText();
  await timeIs(page, 440);
  await page.waitForURL(new RegExp(`digest=${digest}`));
  await page.reload();
  t.is(await page.locator('[data-digest-check]').innerText(), '= digest matches the link');
  t.deepEqual(complaints, []);
  await page.close();
});

inBrowser('the longest seed is shown whole, also on a phone', async (t) => {
  const { page } = await open();
  await page.locator('[data-story]').waitFor();
  const seed = page.locator('[data-seed]');
  await seed.fill(`${Number.MAX_SAFE_INTEGER}`);
  await seed.press('Enter');
  await page.waitForURL(/seed=9007199254740991/);
  for (const width of [1360, PHONE.width]) {
    await page.setViewportSize({ ...PHONE, width });
    for (const element of [seed, page.locator('html')])
      t.true(
        await element.evaluate(({ scrollWidth, clientWidth }) => scrollWidth <= clientWidth),
        `${width}`,
      );
  }
  await page.close();
});

inBrowser('badge and headline begin with lost keys and a split group, and the chart agrees', async (t) => {
  const { page, complaints } = await open();
  await page.locator('[data-story]').waitFor();
  await chooseInMenu(page, 225.5, 5, 'Crash');
  t.is((await page.locator('[data-verdict]:not(.holds)').innerText()).trim(), '32 keys lost · undecided');
  t.regex(await page.locator('[data-headline] h1').innerText(), /^32 of 100 keys are LOST\. n5 crashes/);
  t.regex(
    await page.locator('[data-facts]').innerText(),
    /68 of 100 have three current replicas; 32 are LOST/,
  );
  t.is(await page.locator('[data-branch] .holds').count(), 1, 'only the original run is green');
  await page.locator('[data-tab="charts"]').click();
  await timeIs(page, 700);
  const legend = await page.locator('.legend', { hasText: 'no copy' }).innerText();
  t.is(legend.replace(/\s+/g, ' '), '3 copies: 68 2 copies: 0 1 copy: 0 no copy: 32');
  await page.locator('[data-tab="story"]').click();
  await chooseInMenu(page, 400, 1, 'Cut off');
  await page.locator('[data-verdict]', { hasText: '32 keys lost · split into 2 groups' }).waitFor();
  t.regex(
    await page.locator('[data-headline] h1').innerText(),
    /^32 of 100 keys are LOST\. The group has SPLIT/,
  );
  t.deepEqual(complaints, []);
  await page.close();
});

inBrowser(
  'the key has a row for a replica without a copy, and a crashed holder stores nothing',
  async (t) => {
    const { page } = await open();
    await page.locator('[data-story] button', { hasText: '9 nodes remove n8 as a member' }).click();
    await timeIs(page, 196.5);
    await page.locator('[data-tab="key"]').click();
    await page.locator('.key tr', { hasText: /n3\s+no copy/ }).waitFor();
    t.regex(
      await page.locator('.key tr', { hasText: 'n8' }).innerText(),
      /crashed\s+nothing while it is down$/,
    );
    await page.locator('[data-tab="nodes"]').click();
    await page.locator('[data-card="8"]', { hasText: '0 records' }).waitFor();
    await page.close();
  },
);

inBrowser('the story has each crash once, and is in the order of time', async (t) => {
  const { page } = await open();
  await page.locator('[data-story]').waitFor();
  const listTicks = async (hasText: string) =>
    (await page.locator('.steps li', { hasText }).locator('.tick').allTextContents()).map(Number);
  t.deepEqual(await listTicks('crashes'), [175, 225, 225, 285]);
  const ticks = await listTicks('');
  t.true(ticks.includes(199) && ticks.includes(245));
  t.deepEqual(
    ticks,
    ticks.toSorted((a, b) => a - b),
  );
  await page.close();
});

inBrowser('the ring leaves the view of the selected node while that node is down', async (t) => {
  const { page } = await open();
  await page.locator('[data-story]').waitFor();
  await chooseInMenu(page, 150, 8, 'See the ring as n8 does');
  const listReplicas = () =>
    page
      .locator('.ring .replica[data-node]')
      .evaluateAll((nodes) => nodes.map((node) => node.getAttribute('data-node')));
  await timeIs(page, 210);
  await page.getByText('9 of 10 up').waitFor();
  t.deepEqual((await listReplicas()).sort(), ['2', '3', '5']);
  await page.locator('[data-tab="key"]').click();
  await page.getByText('by the ring that most nodes see').waitFor();
  await timeIs(page, 150);
  await page.getByText('as n8 sees it').waitFor();
  t.true((await listReplicas()).includes('8'));
  await page.close();
});
