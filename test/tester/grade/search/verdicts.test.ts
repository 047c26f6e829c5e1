/** The cells and the verdict of `grade`. */

import test from 'ava';
import { createGradeReport } from '../../../../src/tester/grade/report/report.ts';
import { failure, grade, LOST, PASSED, STALE, TESTED } from './mock-grading.ts';

const VERDICTS = [
  ['one row fails and one is undecided', { kill: LOST, pause: { reasons: { tracer: 'why' } } }, {}, 'failed'],
  [
    'one of two failures is accepted',
    { kill: LOST, pause: { failures: [failure('recovery')] } },
    { accepted: ['recovery: x'] },
    'failed',
  ],
  [
    'a stronger model fails and the promised one is open',
    { kill: { ...STALE, reasons: { register: 'why' } } },
    { rest: 'expect: { register: regular }' },
    'undecided',
  ],
  [
    'one run reaches an assertion',
    { 'no-fault': { unreached: ['a'] }, kill: { unreached: [] } },
    {},
    'passed',
  ],
  ['a mixture with faults that are not listed fails', { survived: LOST }, {}, 'passed'],
  ['a mixture of the listed faults fails', { survived: LOST, 'survived-promised': LOST }, {}, 'failed'],
  ['the baseline cannot use the store', {}, { baseline: { obstacle: {} } }, 'undecided'],
  ['a baseline with doubts has no norm', { kill: LOST }, { baseline: { reasons: ['why'] } }, 'undecided'],
  ['it has a norm, and a row fails', { kill: LOST }, { baseline: { reasons: ['why'], norm: {} } }, 'failed'],
  [
    'a promised row fails after an accepted one',
    { 'kill-all': LOST, 'full-all': { failures: [failure('recovery')] } },
    { swarm: 'faults: [kill, full]', accepted: ['acknowledged-writes: x'] },
    'failed',
  ],
  ['a promised row fails', { 'crash-all': LOST }, {}, 'failed'],
  ['only the mixed rounds fail', { 'own-rounds': LOST }, {}, 'failed'],
  ['a failure is accepted', { 'crash-all': LOST }, { accepted: ['acknowledged-writes: x'] }, 'passed'],
  ['a fault fails that is not listed', { 'crash-all': LOST }, { swarm: 'faults: [kill]' }, 'passed'],
  [
    'all hosts fail, but a majority must stay up',
    { 'kill-all': LOST },
    { swarm: 'majority: true' },
    'passed',
  ],
  ['a listed fault without a usual row fails', { eio: LOST }, { swarm: 'faults: [eio]' }, 'failed'],
  ['reads are stale that nobody has promised', { kill: STALE }, {}, 'passed'],
  [
    'no run reaches an assertion',
    { kill: { unreached: ['a snapshot'] } },
    { options: { seedCount: 1 } },
    'undecided',
  ],
  ['a server panics', { kill: { failures: [failure('no-panic')] } }, {}, 'failed'],
  [
    'a promised row has too few writes',
    { kill: { tested: { ...TESTED, writesReadBack: 3 } } },
    {},
    'undecided',
  ],
  [
    'a promised full disk refuses no write',
    { full: { refusedWrites: 0 } },
    { swarm: 'faults: [full]' },
    'undecided',
  ],
  [
    'no sync fails in a promised row of eio',
    { eio: { refusedWrites: 0 } },
    { swarm: 'faults: [eio]' },
    'undecided',
  ],
  [
    'a sync fails in a promised row of eio',
    { eio: { refusedWrites: 1 } },
    { swarm: 'faults: [eio]' },
    'passed',
  ],
  [
    'full disks lose writes at a promised restart',
    { 'full-all': LOST },
    { swarm: 'faults: [full, crash]' },
    'failed',
  ],
  [
    'full disks lose writes at a restart that is not promised',
    { 'full-all': LOST },
    { swarm: 'faults: [full]' },
    'passed',
  ],
  [
    'a disk is lost while the peers are away',
    { 'lost-alone': LOST },
    { swarm: 'faults: [lost, partition]' },
    'passed',
  ],
  [
    'new leaders fail, but a majority must stay up',
    { 'new-leaders': LOST },
    { swarm: 'majority: true' },
    'passed',
  ],
  ['a host is never hit', { kill: { hitHosts: [1, 2] } }, {}, 'undecided'],
  ['the machine was never busy', { busy: { tested: { ...TESTED, busy: undefined } } }, {}, 'undecided'],
  ['a promised fault never takes effect', { kill: { tested: { ...TESTED, faults: {} } } }, {}, 'undecided'],
  ['a call is not simulated', { kill: { reasons: { 'fully-simulated': 'io_uring' } } }, {}, 'undecided'],
  ['a promised checker has nothing to check', { kill: { idle: ['watches'] } }, {}, 'undecided'],
  ['another row is undecided', { skew: { reasons: { recovery: 'unknown' } } }, {}, 'passed'],
  [
    'an action never succeeds',
    { 'action-compact': { tested: { ...TESTED, actions: { compact: { begun: 1, succeeded: 0 } } } } },
    { service: 'hosts: 3, actions: { compact: ls }' },
    'undecided',
  ],
];

for (const [title, results, file, verdict] of VERDICTS)
  test(`if ${title}, the verdict is ${verdict}`, async (t) => {
    t.is((await grade(results, file)).verdict, verdict);
  });

test('what fails without a fault fails in every row, and nothing is recommended', async (t) => {
  const { row, advice, failures } = await grade({ 'no-fault': LOST, kill: LOST });
  t.deepEqual([row.pause.cells.writes.failures, failures.length, advice], [[1], 1, []]);
});

test('full disks are not blamed for what restarts alone lose', async (t) => {
  t.like((await grade({ 'kill-all': LOST })).row['full-all'], {
    runs: 0,
    notApplicable: 'it already fails when all hosts are killed',
  });
});

test('a failed mixture of one kind of fault refutes the row of that kind', async (t) => {
  const { row } = await grade({ survived: LOST, 'survived-promised': LOST }, { swarm: 'faults: [pause]' });
  t.deepEqual([row.pause.cells.writes.verdict, row.kill.cells.writes.verdict], ['failed', 'passed']);
});

test('an aimed failure that does not repeat prevents a pass, and aimed runs check the promised model', async (t) => {
  const budget = { leftMs: 0, isSpent: false };
  const runTrial = async ({ rounds }, _, expectations) => {
    t.deepEqual(expectations, [{ checker: 'register', wanted: 'regular' }]);
    budget.isSpent = rounds.kind !== 'calm';
    return {
      failures: budget.isSpent ? [failure('no-panic')] : [],
      features: [],
      doubts: [],
      unreached: [],
      tally: PASSED,
    };
  };
  t.is(
    (await grade({}, { rest: 'expect: { register: regular }', runTrial, options: { budget } })).verdict,
    'undecided',
  );
});

test('the row of new leaders says nothing if no host has taken over', async (t) => {
  const { row, remarks, verdict } = await grade({ 'new-leaders': { takeovers: 0 } });
  t.deepEqual([row['new-leaders'].cells.writes.verdict, verdict], ['unchecked', 'passed']);
  t.regex(remarks.join(), /no host took over/);
});

test('a silent host is a standby only if some run has seen it serve', async (t) => {
  const pause = { reasons: { recovery: 'silent' }, hosts: { serving: [1], silent: [2] } };
  t.is((await grade({ pause })).verdict, 'undecided');
  t.like(await grade({ pause, kill: { hosts: { serving: [2], silent: [] } } }), {
    verdict: 'passed',
    caveats: [{ subject: 'standby' }],
  });
});

test('a row that a failed mixture refutes does not keep its model', async (t) => {
  const stale = { ...STALE, failed: ['register'], failures: [failure('register')] };
  const { row } = await grade({ survived: stale, 'survived-promised': stale }, { swarm: 'faults: [pause]' });
  t.like(row.pause, { model: 'k-atomic', cells: { reads: { verdict: 'failed' } } });
});

test('a silent former primary is a standby only if some run has seen one serve again', async (t) => {
  const run = (serving, silent) => ({ reasons: { recovery: 'silent' }, hosts: { serving, silent } });
  const results = { 'no-fault': run([1], [2]), kill: run([1, 2], ['restarted db']) };
  t.is((await grade(results)).verdict, 'undecided');
  t.is((await grade({ ...results, crash: run(['restarted db'], [2]) })).verdict, 'passed');
});

test('a grading that is unfinished or stopped does not pass, and one failed store fails all', async (t) => {
  const failed = { grading: (await grade({ kill: LOST })).grading };
  const judge = (isStopped, ...stores) =>
    createGradeReport([{ isFinished: true }, ...stores], isStopped).report.verdict;
  t.deepEqual(
    [judge(false), judge(true), judge(false, {}), judge(true, {}, failed)],
    ['passed', 'undecided', 'undecided', 'failed'],
  );
});

test('an aimed run has only promised faults, and its failure or doubt decides the verdict', async (t) => {
  const judge = async (failures, reasons) => {
    const runTrial = async ({ rounds }, { kinds }) => {
      t.deepEqual(kinds, ['pause', 'kill']);
      return {
        failures: rounds.kind === 'calm' ? [] : failures,
        features: [],
        doubts: [],
        unreached: [],
        tally: { ...PASSED, reasons },
      };
    };
    const aimed = { ...LOST, failed: ['acknowledged-writes'] };
    return (await grade({ aimed }, { swarm: 'faults: [kill, pause]', runTrial })).verdict;
  };
  t.deepEqual(
    [await judge(LOST.failures, {}), await judge([], { recovery: 'why' })],
    ['failed', 'undecided'],
  );
});

test('each run of a row has the next seed and attempt, and the points that are left', async (t) => {
  const [tasks, crashPoints] = [[], [{ name: 'a', tried: [] }]];
  const runRow = async ({ name, seed, choice: { plan } }) => {
    if (name === 'kill-all' && !plan.isShort) tasks.push([seed, plan.attempt, plan.crashPoints?.length]);
    return { failures: [], grade: { ...PASSED, crashPoints } };
  };
  const graders = [{ runRow, findTimers: async () => ({ ticks: 1000, points: [] }) }];
  await grade({}, { options: { graders, firstSeed: 7, seedCount: 3, rowNames: ['kill-all'] } });
  t.deepEqual(tasks, [
    [7, 0, undefined],
    [8, 1, 1],
    [9, 2, undefined],
  ]);
});

test('a promise that only the second run without faults breaks fails the store', async (t) => {
  const results = { 'no-fault': ({ isRetry }) => ({ digest: `${isRetry}`, ...(isRetry && LOST) }) };
  t.is((await grade(results, { options: { seedCount: 1 } })).verdict, 'failed');
});
