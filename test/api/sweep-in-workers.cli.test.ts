import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { openScenario } from '../../src/api/open.ts';
import { createShrinkPolicy } from '../../src/api/sweep-failures.ts';
import { must } from '../../src/base/lib/assert.ts';
import { run, sweep } from '../../src/entries/library.ts';
import { createLoader } from '../../src/runner/open/load.ts';
import { shrinkFailures } from '../../src/runner/search/sweep/shrink-failures.ts';
import { TestcaseTally } from '../../src/runner/search/sweep/summary.ts';
import { temporaryFolder } from '../cli/application.ts';
import { hermits } from './hermits.ts';
import { sweepErrorOf } from './sweep-error-of.ts';

const CALM = {
  title: 'Nothing happens',
  cluster: { nodes: 3 },
  end: 60,
  expect: { 'ring-agreement': 'holds' },
} as const;

test('a sweep in which every run passes resolves with their number', async (t) => {
  const done: number[] = [];
  const onProgress = (progress: { readonly done: number }) => void done.push(progress.done);
  const [one, two] = await Promise.all([
    sweep(CALM, { seeds: [3, 12], workers: 1, onProgress }),
    sweep(CALM, { seeds: [3, 12], workers: 2 }),
  ]);
  t.like(one, { title: 'Nothing happens', runs: 10, failed: 0, ended: 'finished' });
  t.deepEqual(one, two);
  t.is(done.at(-1), 10);
});

test('a failed sweep rejects with its kinds of failures, each with a small scenario that reproduces it', async (t) => {
  const { protocol: _, ...fields } = hermits;
  const folder = temporaryFolder(t);
  const hermit = `export default (node) => ({ requested(request, { kind, value }) {
    node.reply(request, { kind: 'ok', value: kind === 'put' ? value : null });
  } });`;
  writeFileSync(join(folder, 'hermit.js'), hermit);
  writeFileSync(join(folder, 'hermits.json'), JSON.stringify({ ...fields, protocol: 'hermit.js' }));
  const error = await sweepErrorOf(sweep('hermits.json', { folder, seeds: 4, workers: 1 }));
  t.like(error.summary, { runs: 4, failed: 4 });
  t.regex(
    error.message,
    /^A write is read everywhere: 4 of 4 runs did not pass\n\nregister: not linearizable: /,
  );
  t.regex(error.message, /\n {2}4 seeds: 1, 2, 3, 4\n {2}reproduce: \S+ \S+hermits\.json --seed 1\n/);
  t.regex(
    error.message,
    /the smallest scenario that fails in the same way:\n {4}title: .*\n {4}protocol: hermit\.js\n/,
  );
  t.notRegex(error.message, /retries|singleWriter|profile/);
  t.regex(
    error.message,
    /\n {4}faults:\n( {6}- .*\n)+ {4}end: \d+\n {4}expect: .*\n {2}what happens in it:\n/,
  );
  t.regex(error.message, /\n {4}1\. tick \d+ {2}the scenario calls n\d: put k\d/);
  const small = must(error.failures[0]?.shrunk, 'a smaller scenario');
  const result = await run(small, { folder });
  t.is(result.verdict, 'failed');
  t.true(result.history().length <= 6);
});

test('a sweep whose claims were all vacuous is undecided, and rejects', async (t) => {
  const silent = { ...CALM, expect: { register: 'linearizable' } } as const;
  const { message, summary } = await sweepErrorOf(sweep(silent, { seeds: 2, workers: 1 }));
  t.is(summary.failed, 0);
  t.regex(message, /undecided after 2 runs\n\nregister is undecided: there was nothing to check/);
});

test('an abort signal ends a sweep, which rejects with the reason', async (t) => {
  const stopper = new AbortController();
  const reason = new Error('enough');
  const onProgress = ({ done }: { readonly done: number }) => done > 0 && stopper.abort(reason);
  const stopped = sweep(CALM, { seeds: 100_000, workers: 1, signal: stopper.signal, onProgress });
  t.is(await t.throwsAsync(stopped), reason);
  t.is(await t.throwsAsync(sweep(CALM, { signal: AbortSignal.abort(reason) })), reason);
});

test('an abort signal ends shrinking', async (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, 'broken.js'), 'export default () => { throw new Error("no"); };');
  const opened = openScenario({ title: 'Throws', protocol: 'broken.js', end: 9 }, folder, createLoader());
  const summary = {
    ...new TestcaseTally().summary(),
    groups: [{ kind: 'broken', failure: 'protocol: no', count: 1, seeds: [1] } as const],
  };
  const stopper = new AbortController();
  const [whole, stopped] = [undefined, stopper.signal].map((signal) =>
    shrinkFailures([opened.testcase], [summary], createShrinkPolicy(opened, signal)),
  );
  stopper.abort();
  t.like(await stopped, [{ text: undefined }]);
  t.regex((await whole)?.[0]?.text ?? '', /Violation/);
});

test('a run that never ends is a failure of its seed', async (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, 'endless.js'), 'export default () => { for (;;); };\n');
  const endless = { title: 'No end', protocol: 'endless.js', end: 9 };
  const { message } = await sweepErrorOf(sweep(endless, { folder, seeds: 1, timeout: 500 }));
  t.regex(message, /\n\na run did not end within the timeout\n {2}1 seed: 1\n/);
});
