/** A second grading, with results that the tests make up. */

import test from 'ava';
import { Budget } from '../../../../src/base/os/budget.ts';
import { describeUnseen, listCauses } from '../../../../src/tester/grade/report/causes.ts';
import { EarlierCause, hasSameCause } from '../../../../src/tester/grade/search/earlier-cause.ts';
import { withScripts } from '../../../../src/tester/nemesis/interpreter.ts';
import { failure, grade, PASSED, TESTED } from './mock-grading.ts';

const TITLES = {
  kill: 'a host is killed',
  crash: 'a host loses power',
  full: 'a disk is full',
  'no-fault': 'no fault',
};
const loss = (id = 'lost') => ({ ...failure('acknowledged-writes'), diagnosis: { id, summary: id } });
const found = (row, more = {}) => ({
  ...loss(),
  situation: TITLES[row] ?? row,
  file: row,
  promised: true,
  ...more,
});
const ifSaved = ({ trial }) => trial && { failures: [loss()] };

/** @param causes the earlier failures of each cause. The file of a failure has the name of its row */
async function regrade(causes, results = {}, { options = {}, ...rest } = {}) {
  const order: string[] = [];
  const onBegin = ({ situation: { name } }, work) => order.push(work === 'saved' ? `(${name})` : name);
  const table = await grade(results, {
    swarm: 'faults: [kill, full]',
    earlier: causes.map((failures) => new EarlierCause(failures)),
    readFinding: (row, scenario) => ({ record: { row }, scenario: withScripts(scenario, undefined) }),
    options: { seedCount: 1, onBegin, onPromisedDone: () => order.push('|'), ...options },
    ...rest,
  });
  return { ...table, order: order.join(' ') };
}

test('a failure under saved faults shows in its cell, and fails the store if the row is promised', async (t) => {
  t.like(await regrade([[found('kill')]], { kill: ifSaved }), {
    verdict: 'failed',
    failures: [{ retried: true, seenBefore: true }],
    row: { kill: { runs: 2, cells: { writes: { verdict: 'failed' } } } },
  });
  t.like(await regrade([[found('crash')]], { crash: ifSaved }), {
    verdict: 'passed',
    failures: [{ seenBefore: true }],
  });
});

test("a failure that the row's own run shows too is listed once, and not as retried", async (t) => {
  const { failures } = await regrade([[found('kill')]], { kill: { failures: [loss()] } });
  t.deepEqual(
    failures.map(({ retried }) => retried),
    [false],
  );
});

test('a report says whether the saved faults fail again, or only another run has the same symptom', async (t) => {
  const getTitle = async (kill) => listCauses(await regrade([[found('kill')]], { kill }))[0].title;
  t.regex(await getTitle({ failures: [loss()] }), /the saved faults fail again/);
  t.regex(await getTitle(({ trial }) => !trial && { failures: [loss()] }), /the same symptom in another run/);
});

test('a row with earlier findings comes first, and its runs count for all its causes', async (t) => {
  const { order, unseen } = await regrade([[found('kill')], [found('kill', loss('other'))]]);
  t.regex(order, /^no-fault \(kill\) kill \(kill\) kill kill-all /);
  t.like(unseen, [{ runs: 4 }, { runs: 4 }]);
});

test('each row of a cause repeats the saved faults of its broken promise', async (t) => {
  const { order } = await regrade([
    ['kill', 'full', 'no-fault'].map((row) => found(row, { file: `${row}-1.yaml` })),
  ]);
  for (const row of ['kill', 'full', 'no-fault']) t.true(order.includes(`(${row})`), row);
});

test('a pass under saved faults decides no cell', async (t) => {
  const kill = ({ trial }) => (trial ? {} : { tested: { ...TESTED, writesReadBack: 1 } });
  t.is((await regrade([[found('kill')]], { kill })).verdict, 'undecided');
});

test('a row that has gained its star does not repeat the faults that it had without it', async (t) => {
  t.like(await regrade([[found('kill', { promised: false })]], { kill: ifSaved }), {
    verdict: 'passed',
    unseen: [{ runs: 4 }],
  });
});

test('a cause that the row without faults shows at once gets no further run', async (t) => {
  t.notRegex((await regrade([[found('no-fault')]], { 'no-fault': { failures: [loss()] } })).order, /\(/);
});

test('a cause of a row without a star gets two runs', async (t) => {
  t.like(await regrade([[found('crash')]]), { unseen: [{ runs: 2 }] });
});

test('a promised mixture is retested first, and gets its 16 runs after all rows, and a row if it fails', async (t) => {
  const counts: number[] = [];
  const { order, unseen, row } = await regrade(
    [[found('aimed')], [found('survived', loss('other'))]],
    {},
    { options: { onMixedSearch: (count) => counts.push(count) } },
  );
  t.regex(
    order,
    /^no-fault( \(earlier-promised\)){2} [^(]*\|[^(]* lost [^(]*( \(earlier-promised\)){30} survived$/,
  );
  t.deepEqual(counts, [2]);
  t.like({ unseen, row }, { unseen: [{ runs: 16 }, { runs: 16 }], row: { 'earlier-promised': undefined } });
  t.like(await regrade([[found('aimed')]], { aimed: ifSaved }), {
    verdict: 'failed',
    row: {
      'earlier-promised': { cells: { writes: { verdict: 'failed' }, recovery: { verdict: 'unchecked' } } },
    },
  });
  t.like(await regrade([[found('aimed', { promised: false })]], { aimed: ifSaved }), {
    verdict: 'passed',
    failures: [{ retried: true }],
  });
});

test('a cause has one label, although some of its rows are left out', async (t) => {
  const { unseen } = await regrade(
    [[found('kill'), found('full'), found('aimed')]],
    {},
    { options: { rowNames: ['kill'] } },
  );
  t.deepEqual(unseen, [{ summary: 'lost', runs: 4 }]);
});

test('a new cause does not hide an earlier one with the same key', async (t) => {
  const due = [loss('other'), loss('other'), loss()];
  const { failures } = await regrade([[found('kill')]], { kill: () => ({ failures: due.splice(0, 1) }) });
  t.deepEqual(
    failures.map(({ seenBefore }) => seenBefore),
    [false, true],
  );
});

test('a form of the cause that breaks no promise does not end the search for one that does', async (t) => {
  const mild = { ...loss(), breaksPromise: false };
  const due = [mild, mild, loss()];
  t.is(
    (await regrade([[found('kill')]], { kill: () => ({ failures: due.splice(0, 1) }) })).verdict,
    'failed',
  );
});

test('an accepted key does not end the search for another key of its cause', async (t) => {
  const keys = ['accepted', 'open'].map((name) => found('kill', { key: `no-panic: ${name}` }));
  const due = [keys[0], ...keys];
  const kill = () => ({ failures: due.splice(0, 1) });
  t.is((await regrade([keys], { kill }, { accepted: [keys[0].key] })).verdict, 'failed');
});

test('a run that has tested nothing is no clean run', async (t) => {
  const { checker } = loss();
  for (const full of [
    { reasons: { tracer: '' } },
    { reasons: { [checker]: 'no quorum' } },
    { idle: [checker] },
    { failed: [checker] },
    { tested: { ...TESTED, writesReadBack: 0 } },
    { refusedWrites: 0, facts: { hasFaultyDisk: true } },
  ])
    t.like(await regrade([[found('full')]], { full }), { unseen: [{ runs: 0 }] });
});

test('only a finding without a diagnosis is matched by its key, or by an older one', (t) => {
  const now = { ...loss('convergence:lost'), releasedKeys: ['', 'old'] };
  const earlier = [
    loss(),
    { ...loss('convergence'), key: 'other' },
    ...[now.key, 'old', 'other'].map((key) => ({ key, checker: now.checker })),
  ];
  t.deepEqual(
    earlier.map((one) => hasSameCause(one, now)),
    [false, false, true, true, false],
  );
});

const FAILED_ACTION = {
  facts: { actions: ['compact'] },
  tested: { ...TESTED, actions: { compact: { begun: 1, succeeded: 0 } } },
};

function answer(run, earlier = found('kill')) {
  const cause = new EarlierCause([earlier]);
  cause.addSavedRun(earlier, { failures: [], ...run, grade: { ...PASSED, ...run.grade } });
  return cause;
}

test('a saved run passes only if its faults took effect, its checker decided, and no promise broke', (t) => {
  const { checker } = loss();
  for (const [run, verdict] of [
    [{}, 'passed'],
    [{ failures: [failure('register', false)] }, 'passed'],
    [{ grade: { failed: [checker] }, failures: [{ ...loss(), breaksPromise: false }] }, 'passed'],
    [{ obstacle: 'it has no saved baseline' }, 'undecided'],
    [{ failures: [loss('other'), loss()] }, 'failed'],
    [{ failures: [loss('other')] }, 'other'],
    [{ grade: { facts: { hasPreemption: true } } }, 'undecided'],
    [{ grade: { facts: { hasWithholding: true } } }, 'undecided'],
    [{ grade: { facts: { hasFaultyDisk: true }, refusedWrites: 0 } }, 'undecided'],
    [{ grade: { facts: { isCrashEarly: true } } }, 'undecided'],
    [{ grade: { facts: { unreachedPoint: 'sync log' } } }, 'undecided'],
    [{ grade: { facts: { skips: ['no leader is known'] } } }, 'undecided'],
    [{ grade: FAILED_ACTION }, 'undecided'],
    [{ grade: { ...FAILED_ACTION, facts: { actions: [] } } }, 'passed'],
    [{ grade: { reasons: { [checker]: 'no quorum' } } }, 'undecided'],
    [{ grade: { reasons: { workload: 'nothing succeeded' } } }, 'undecided'],
    [{ grade: { idle: [checker] } }, 'undecided'],
  ])
    t.is(answer(run).savedRun.answer.verdict, verdict);
});

test('an idle operation is a gap only if the finding needs it', (t) => {
  const grade = {
    ...PASSED,
    idle: ['workload'],
    facts: { idleFunctions: [{ name: 'delete', reason: 'no delete' }] },
  };
  const judge = (functions) => {
    const earlier = found('kill', { functions });
    const cause = new EarlierCause([earlier]);
    cause.addSavedRun(earlier, { grade, failures: [] });
    return cause.savedRun.answer;
  };
  t.deepEqual(judge(['put', 'read']), { verdict: 'passed' });
  t.deepEqual(judge(['delete', 'read']), { verdict: 'undecided', reason: 'no delete' });
});

test('a fix that the rows have not confirmed says what is missing', async (t) => {
  const stop = new AbortController();
  const options = { signal: stop.signal, budget: new Budget(0, stop.signal), onRun: () => stop.abort() };
  const table = await regrade([], {}, { earlier: [answer({})], options });
  t.regex(
    describeUnseen(table)[0],
    /passes now: lost\. The fix is not confirmed: it needs more runs of "a host is killed"/,
  );
});

test('only a saved run that has passed counts as a run of its cause, and it decides no cell', async (t) => {
  const passed = await regrade([], {}, { earlier: [answer({})] });
  t.regex(passed.order, /^no-fault kill \(kill\) kill kill-all /);
  t.deepEqual(describeUnseen(passed), ['the saved run passes now; not seen in 4 runs: lost']);
  const open = await regrade([], {}, { earlier: [answer({ grade: { facts: { hasPreemption: true } } })] });
  t.regex(open.order, /^no-fault \(kill\) kill \(kill\) kill /);
  t.regex(describeUnseen(open)[0], /^the saved run is undecided \(no thread was stalled\); not seen/);
  const kill = ({ trial }) => !trial && { failures: [loss()] };
  const failing = await regrade([], { kill }, { earlier: [answer({})] });
  t.is(failing.verdict, 'failed');
  t.regex(listCauses(failing)[0].title, /the saved run passes now, but another run has the same symptom/);
});

test('a cause whose saved run fails only with its old baseline is dropped after its retest', async (t) => {
  const table = await regrade([], {}, { earlier: [answer({ failures: [loss()] })] });
  t.deepEqual([table.verdict, table.findings], ['passed', []]);
  t.deepEqual(describeUnseen(table), [
    "the saved run fails again with its saved baseline, but passes with today's; not seen in 4 runs: lost",
  ]);
});

test('the first retest has the cut run, and further ones have the whole run', async (t) => {
  const lengths: number[] = [];
  const readFinding = (row, scenario) => {
    const whole = withScripts(scenario, undefined);
    return {
      record: { row },
      scenario: { ...whole, endTick: 9 },
      cut: { scenario: { ...whole, endTick: 3 } },
    };
  };
  const kill = ({ trial }) => void (trial && lengths.push(trial.rounds.schedule.endTick));
  await regrade([[found('kill')]], { kill }, { readFinding });
  t.deepEqual(lengths, [3, 9]);
});

test('two earlier causes with one summary are told apart by their rows, or else by their keys', async (t) => {
  const alike = (row, id) => [found(row, { key: id, diagnosis: { id, summary: 'lost' } })];
  const { unseen } = await regrade([alike('full', 'a'), alike('kill', 'b'), alike('kill', 'c')]);
  t.deepEqual(
    unseen.map(({ summary }) => summary),
    ['lost, in "a disk is full"', 'lost (b)', 'lost (c)'],
  );
});

test('a failing saved run keeps the store from passing until its retest has a verdict', async (t) => {
  const kill = ({ trial }) => trial && { facts: { hasPreemption: true } };
  const judge = async (accepted) =>
    await regrade([], { kill }, { earlier: [answer({ failures: [loss()] })], accepted });
  t.like(await judge([]), {
    verdict: 'undecided',
    error:
      "kill breaks a promise with its saved baseline, and has not passed with today's; run it to see its failure, and delete it if that is no bug",
  });
  t.is((await judge([loss().key])).verdict, 'passed');
});

test('a finding whose crash point is gone is dropped once its row has passed', async (t) => {
  const count = async (own) => {
    const kill = ({ trial }) => (trial ? { facts: { unreachedPoint: 'sync log' } } : own);
    return (await regrade([[found('kill')]], { kill })).findings.length;
  };
  t.deepEqual([await count({}), await count({ hitHosts: [1] })], [0, 1]);
});

test('an action that had failed in a mixture need not succeed in its retest', async (t) => {
  const failures = [{ ...loss(), file: 'own-rounds', unneeded: [{ kind: 'action', id: 'action compact' }] }];
  const { findings } = await regrade([], { 'own-rounds': { failures }, kill: { failures } });
  t.deepEqual(
    findings.map((finding) => [
      finding.row,
      answer({ grade: FAILED_ACTION }, finding).savedRun.answer.verdict,
    ]),
    [
      ['kill', 'undecided'],
      ['own-rounds', 'passed'],
    ],
  );
});

test('a finding is found by the name of its row, whatever the title was', async (t) => {
  const { order } = await regrade([[found('kill', { row: 'kill', situation: 'an older title' })]]);
  t.regex(order, /^no-fault \(kill\) kill /);
});

test('a finding that its retest saves anew may have the gaps that it had', async (t) => {
  const { findings } = await regrade([[found('kill', { unneeded: ['preempt'] })]], { kill: ifSaved });
  t.deepEqual(
    findings.map(({ unneeded }) => unneeded),
    [['preempt']],
  );
});
