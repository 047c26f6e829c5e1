/** Retries of earlier findings, with results that the tests make up. */

import test from 'ava';
import { Budget } from '../../../../src/base/os/budget.ts';
import { readScenarioFile } from '../../../../src/runner/open/parse/scenario-file.ts';
import { createGradeReport } from '../../../../src/runner/report/grade/report.ts';
import { AcceptedKeys } from '../../../../src/runner/search/accepted/accepted-keys.ts';
import { runRetry } from '../../../../src/runner/search/grade/retry.ts';

const TEXT =
  'services: { db: { command: db, port: 80, hosts: 3 } }\nworkload: {}\nswarm: { rounds: 2, faults: [kill] }';
const scenario = readScenarioFile(TEXT, 'a.yaml').build(1, {});
const LOST = {
  checker: 'acknowledged-writes',
  key: 'new',
  releasedKeys: ['', 'old'],
  breaksPromise: true,
  diagnosis: { id: 'lost', summary: 'lost' },
};

/** Only a run that is planned anew has the failures, as after an edit that shifts the timing. */
async function retry({ row = 'kill', failures = [LOST], earlier = {}, reasons = {}, run = {} }) {
  const state = { earlier: [{ ...LOST, promised: true, ...earlier }], found: [], cleanRuns: 0 };
  const grade = { failed: [], idle: [], reasons, tested: { writesReadBack: 30 }, ...run };
  const runRow = async ({ trial }) => ({ grade, failures: trial ? [] : failures });
  const options = { firstSeed: 1, budget: new Budget(), accepted: new AcceptedKeys([]) };
  await runRetry(state, scenario, { runRow }, options, () => ({ record: { row }, scenario }));
  return createGradeReport([{ isFinished: true, retries: [state] }], false).report.stores[0];
}

test('a cause that only a retry shows fails the store, unless its row is no longer promised', async (t) => {
  t.like(await retry({}), { verdict: 'failed', failures: [{ retried: true, seenBefore: true }] });
  t.like(await retry({ row: 'crash' }), { verdict: 'passed', failures: [{ seenBefore: true }] });
});

test('a finding of 0.6.0 is recognized by the key that it had then', async (t) => {
  t.like(await retry({ earlier: { diagnosis: undefined, key: 'old' } }), {
    failures: [{ seenBefore: true }],
  });
});

test('another failure in a retry is a new cause', async (t) => {
  const failures = [{ ...LOST, checker: 'recovery', diagnosis: { id: 'other' } }];
  t.like(await retry({ failures }), {
    verdict: 'failed',
    failures: [{ seenBefore: false }],
    unseen: [{ runs: 4 }],
  });
});

test('an undecided run does not count as one in which the cause was not seen', async (t) => {
  t.like(await retry({ failures: [], reasons: { [LOST.checker]: 'no quorum' } }), { unseen: [{ runs: 0 }] });
});

test('a cause of a row without a star gets two runs', async (t) => {
  t.like(await retry({ row: 'crash', failures: [] }), { unseen: [{ runs: 2 }] });
});

test('an accepted key does not end the search for another key of its cause', async (t) => {
  const earlier = ['accepted', 'open'].map((name) => ({ ...LOST, key: `no-panic: ${name}`, promised: true }));
  const state = { earlier, found: [], cleanRuns: 0 };
  const due = [...earlier];
  const runRow = async () => ({ grade: { failed: [], idle: [], reasons: {} }, failures: due.splice(0, 1) });
  const options = { firstSeed: 1, budget: new Budget(), accepted: new AcceptedKeys([earlier[0].key]) };
  await runRetry(state, scenario, { runRow }, options, () => ({ record: { row: 'kill' }, scenario }));
  t.deepEqual(
    state.found.map(({ failure }) => failure.isAccepted),
    [true, false],
  );
});

test('a run that has tested nothing is no clean run', async (t) => {
  for (const run of [
    { reasons: { tracer: '' } },
    { idle: [LOST.checker] },
    { failed: [LOST.checker] },
    { tested: {} },
    { refusedWrites: 0 },
  ])
    t.like(await retry({ row: 'full', failures: [], run }), { unseen: [{ runs: 0 }] });
});

test('saved faults break a promise only if they did before, and their row still has its star', async (t) => {
  const options = { firstSeed: 1, budget: new Budget(), accepted: new AcceptedKeys([]) };
  const runRow = async () => ({ failures: [LOST] });
  for (const [row, promised, isPromised] of [
    ['kill', true, true],
    ['crash', true, false],
    ['aimed', true, true],
    ['survived', false, false],
  ]) {
    const state = { earlier: [{ ...LOST, promised }], found: [] };
    await runRetry(state, scenario, { runRow }, options, () => ({ record: { row }, scenario }));
    t.like(state.found, [{ isPromised }], row);
  }
});
