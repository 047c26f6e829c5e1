import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { formatFragment } from '../../src/cli/play/link.ts';
import { OWN_CODES } from '../../src/runner/report/recording/event-log.ts';
import { EVENT_KINDS } from '../../src/runner/run/event-kinds.ts';
import { temporaryFolder, testcases } from '../cli/application.ts';
import { follow } from '../cli/follow.ts';
import {
  editReference,
  FORGETS_REMOVED,
  OTHER_HASH,
  RESTARTS_HEARTBEAT,
  writeNode,
} from '../store/own/edited-node.ts';
import { inBrowser, open, openAt, timeIs } from './page.ts';
import { play } from './play.ts';

test('play prints the address of its page on loopback, and ends with SIGTERM', async (t) => {
  const [process, line] = await play(t, join(testcases, 'read.conf'), '--seed', '5');
  t.regex(line, /^http:\/\/127\.0\.0\.1:\d+\/#v=1&file=read\.conf&seed=5&text=[\w-]+$/);
  const [home = ''] = line.split('#');
  const page = await fetch(home);
  t.is(page.status, 200);
  t.regex(page.headers.get('content-security-policy') ?? '', /default-src 'none'; script-src 'self'/);
  t.regex(await page.text(), /<title>Orrery<\/title>/);
  for (const path of [
    '../package.json',
    '%2e%2e/package.json',
    'assets/../../orrery.cjs',
    '%00',
    'nothing.js',
    '..%2f..%2fetc/passwd',
  ])
    t.is((await fetch(home + path)).status, 404, path);
  t.is((await fetch(home, { method: 'POST' })).status, 404);
  process.kill('SIGTERM');
  t.deepEqual(await once(process, 'exit'), [0, null]);
});

inBrowser('a change on the command line is shown beside the run of the testcase', async (t) => {
  const [, line] = await play(t, join(testcases, 'read.conf'), '--change', '{"at":225,"crash":"n5"}');
  const { page, complaints } = await openAt(line);
  await page.locator('[data-branch]').nth(1).waitFor();
  t.regex(
    (await page.locator('[data-headline]').textContent()) ?? '',
    /^32 of 100 keys are LOST\. n5 crashes at 225: .*(operation|ends|fails|succeeds)/,
  );
  t.deepEqual(complaints, []);
  await page.close();
});

inBrowser('with --loss, the bare address and another seed give the runs of the terminal', async (t) => {
  const words = [join(testcases, 'read.conf'), '--loss', '0.3'];
  const [process, line] = await play(t, ...words);
  const { page, complaints } = await openAt(line.split('#')[0]);
  for (const seed of ['1', '16']) {
    const { stdout } = await follow([...words, '--seed', seed], temporaryFolder(t));
    if (seed !== '1') await page.locator('[data-seed]').fill(seed);
    await page.keyboard.press('Enter');
    await page.locator('header', { hasText: /digest +(\w{16})/.exec(stdout)[1] }).waitFor();
  }
  t.regex(await page.locator('[data-headline]').innerText(), /^12 of 100 keys are LOST/);
  t.deepEqual(complaints, []);
  process.kill('SIGTERM');
  await once(process, 'exit');
  await page.getByRole('button', { name: '+1' }).click();
  t.regex(await page.locator('[data-error]').innerText(), /run orrery play with --loss 0.3 --seed 17/);
  await page.close();
});

test('an invalid change is refused', async (t) => {
  for (const change of ['crash n5', '{"crash":"n5"}', '[1]']) {
    const { status, stderr } = await follow(
      ['play', join(testcases, 'read.conf'), '--change', change],
      temporaryFolder(t),
    );
    t.is(status, 64);
    t.true(stderr.startsWith(`--change is '${change}'; allowed: faults as JSON`), stderr);
  }
});

const OWN = 'protocols/two-writes-of-one-node-share-a-counter.yaml';

inBrowser('play shows a custom protocol, with the same digest as the command line', async (t) => {
  const { stdout } = await follow([join(testcases, OWN)], temporaryFolder(t));
  const [, digest = ''] = /digest +(\w+)/.exec(stdout) ?? [];
  const [, line] = await play(t, join(testcases, OWN));
  const { page, complaints } = await openAt(line);
  await page.locator(`[data-digest]:text-is("${digest}")`).waitFor();
  await page.getByText('n1 and n3: keeps k = one as 1.4').waitFor();
  t.deepEqual(complaints, []);
  await page.close();
});

inBrowser('an asynchronous protocol has the same digest in the page as on the command line', async (t) => {
  const file = join(testcases, 'protocols/a-transaction-has-one-fate.yaml');
  const { stdout } = await follow([file], temporaryFolder(t));
  const [, digest = ''] = /digest +(\w+)/.exec(stdout) ?? [];
  const [, line] = await play(t, file);
  const { page, complaints } = await openAt(line);
  await page.locator(`[data-digest]:text-is("${digest}")`).waitFor();
  t.deepEqual(complaints, []);
  await page.close();
});

inBrowser('a link to a custom protocol that is not served says how to run it', async (t) => {
  const text = readFileSync(join(testcases, OWN), 'utf8');
  const { page } = await open(formatFragment({ file: OWN, text, seed: 4, digest: undefined }));
  await page.getByText('forgetful-register.ts is not loaded; run the testcase').waitFor();
  t.pass();
  await page.close();
});

inBrowser(
  'the player shows what an own node names and holds, and a reload runs its edited code',
  async (t) => {
    const file = writeNode(t, OTHER_HASH);
    const words = [join(testcases, 'read.conf'), '--protocol', file, '--set', 'gossipFanout=4'];
    const folder = temporaryFolder(t);
    const { stdout } = await follow(words, folder);
    const log = readFileSync(join(folder, 'dbg.log'), 'utf8');
    const holders = [...log.matchAll(/^ (\d+)\..* server: create .*key=0FsU9/gm)]
      .map(([, id]) => `n${id}`)
      .sort();
    t.notDeepEqual(holders, ['n2', 'n5', 'n8'], 'the built-in ring has other replicas');
    const { page, complaints } = await openAt((await play(t, ...words))[1]);
    await page.locator('[data-story]').waitFor();
    t.true(stdout.includes(await page.locator('[data-digest]').innerText()));
    await timeIs(page, 160);
    await page.locator('[data-tab="key"]').click();
    await page.locator('.key .replica').nth(2).waitFor();
    t.deepEqual((await page.locator('.key .replica').allInnerTexts()).join().match(/n\d+/g)?.sort(), holders);
    await page
      .locator(`[data-node="${holders[0]?.slice(1)}"].replica`)
      .first()
      .click();
    await page.getByRole('menuitem', { name: 'Show its membership table' }).click();
    await page.locator('[data-detail] button', { hasText: '0FsU9' }).waitFor();
    t.is(await page.locator('[data-member]').count(), 10);

    writeFileSync(file, editReference([['this.count += 1;', 'null.x;']]));
    await page.reload();
    t.regex(await page.locator('[data-headline] .what').innerText(), /tick 100.*node\.ts:\d+/);
    writeFileSync(file, editReference([['stabilizer.tick();', '']]));
    await page.reload();
    await page.locator('[data-tab="story"]').click();
    t.regex(await page.locator('[data-facts]').innerText(), /NOT restored/);
    t.deepEqual(complaints, []);
    await page.close();
  },
);

inBrowser(
  'a node that uses modules of Node opens at its failure, with its periodic messages hidden',
  async (t) => {
    const source = (
      check: string,
    ) => `import assert from 'node:assert'; import { createHash } from 'node:crypto';
    export default (node) => { node.setTimer('t', 9); return {
      elapsed() { node.setTimer('t', 9); node.send(1, { type: 'beat' }); },
      replicas: (key) => [createHash('md5').update(Buffer.from(key)).digest()[0] % 8 + 1, 9, 10],
      records: () => new Map(),
      requested(request, { kind }) { if (kind === 'update') node.send(node.id % 10 + 1, { kind, request }); },
      received(_, { request }) { if (request) { assert(${check}); node.served(request, true); } } }; };`;
    const file = writeNode(t, source('true'));
    const [, url] = await play(t, join(testcases, 'update.conf'), '--protocol', file);
    for (const [check, headline] of [
      ['true', /has not stored/],
      ["false, 'oops'", /tick 151: .*oops.*node\.ts:7/],
    ] as const) {
      writeFileSync(file, source(check));
      const { page, complaints } = await openAt(url);
      await page.waitForURL(/at=15[12][.&].*key=24AQL/);
      t.regex(await page.locator('[data-headline]').innerText(), headline);
      await page.locator('[data-tab="messages"]').click();
      await page.getByRole('button', { name: 'beat', pressed: false }).waitFor();
      await page.getByText(/^1 message from tick/).waitFor();
      t.deepEqual(complaints, []);
      await page.close();
    }
  },
);

inBrowser('a failure of membership marks its two nodes and no key, and shows their gossip', async (t) => {
  const protocol = writeNode(t, [RESTARTS_HEARTBEAT]);
  const { page, complaints } = await openAt(
    (await play(t, '7-values-survive-random-faults', '--protocol', protocol))[1],
  );
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.getByText(/last gossip message from n2 after the removal/).waitFor();
  t.deepEqual((await page.locator('.node.marked').allTextContents()).map((name) => name.trim()).sort(), [
    'n1',
    'n2',
  ]);
  t.is(await page.locator('.node.replica').count(), 0);
  await page.locator('[data-tab="messages"]').click();
  await page.getByRole('button', { name: 'gossip', pressed: true }).waitFor();
  await page.getByRole('button', { name: 'only between n2 and n1', pressed: true }).waitFor();
  await page.locator('[data-tab="nodes"]').click();
  const { height = 0 } = (await page.locator('[data-card="1"]').boundingBox()) ?? {};
  t.true(height > 0 && height < 100, 'no line of a card wraps');
  await page.locator('[data-tab="key"]').click();
  await page.locator('[data-key]').fill('apple');
  await page.locator('[data-key]').press('Enter');
  await page.locator('.key td', { hasText: /n3\s+crashed/ }).waitFor();
  t.deepEqual(complaints, []);
  await page.close();
});

inBrowser('the story of a revived member opens at the gossip that has revived it', async (t) => {
  const { page } = await openAt(
    (await play(t, 'singlefailure.conf', '--protocol', writeNode(t, [FORGETS_REMOVED])))[1],
  );
  await page.locator('[data-story] [aria-current]', { hasText: 'takes the crashed n5 back' }).waitFor();
  t.is(await page.locator('.node.marked').count(), 2);
  await page.close();
});

test('the session refuses what is no call, and goes on answering', async (t) => {
  const protocol = writeNode(t, 'export default () => ({});');
  const { origin } = new URL((await play(t, 'singlefailure.conf', '--protocol', protocol))[1]);
  const headers = { origin, 'content-type': 'application/json' };
  const post = async (body: string): Promise<string> =>
    (await fetch(`${origin}/session`, { method: 'POST', headers, body })).text();
  for (const body of ['', 'null', '["open"]', '["toString",[1]]'])
    t.regex(await post(body), /^{"mistake":"this is no call/);
  const text = '{ title: a, profile: classic, end: 9 }';
  const request = { file: 'a.yaml', text, protocol, changes: [] };
  t.regex(await post(JSON.stringify(['open', [request]])), /^{"ok":{"run":1,/);
});

test("the codes of an own node's messages are those of no other kind", (t) => {
  t.true(EVENT_KINDS.length <= OWN_CODES.first);
});
