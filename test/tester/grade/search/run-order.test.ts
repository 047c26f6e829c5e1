/** Which rows of `grade` run, how often, and in which order. */

import test from 'ava';
import { PLAIN } from '../../../../src/runner/report/terminal/paint.ts';
import { describeVerdict } from '../../../../src/tester/grade/report/sentences.ts';
import { formatGradeReport } from '../../../../src/tester/grade/report/terminal.ts';
import { toCall } from '../../nemesis/mock-cluster.ts';
import { failure, grade, LOST, TESTED } from './mock-grading.ts';

test('when the time is over, exactly the promised rows still run', async (t) => {
  const { rows, row } = await grade({}, { swarm: 'faults: [kill]', options: { fillsTable: false } });
  t.deepEqual(
    rows.filter(({ runs }) => runs > 0).map(({ name }) => name),
    ['no-fault', 'busy', 'kill', 'kill-all', 'busy-kill', 'own-rounds'],
  );
  t.is(row.crash.cells.writes.verdict, 'undecided');
});

test('a row that cannot apply costs no run', async (t) => {
  const { row } = await grade({}, { service: 'hosts: 1', options: { seedCount: 2 } });
  t.like(row, { partition: { runs: 0, notApplicable: 'there is only one host' }, 'crash-all': { runs: 2 } });
});

test('a row runs until it has hit every host and has 20 writes, also with one seed', async (t) => {
  const { row } = await grade(
    { kill: { tested: { ...TESTED, writesReadBack: 6 } }, lost: LOST },
    { swarm: 'faults: [kill, pause, lost]', options: { seedCount: 1 } },
  );
  t.like(row, {
    kill: { runs: 4, cells: { writes: { verdict: 'passed' } } },
    lost: { runs: 3 },
    pause: { runs: 1 },
  });
});

test('a failure without faults gets no further seeds', async (t) => {
  const { rows } = await grade({ 'no-fault': LOST }, { options: { seedCount: 30 } });
  t.is(Math.max(...rows.map(({ runs }) => runs)), 1);
});

test('if power failures alone lose writes, full disks are followed by kills', async (t) => {
  const { row, advice } = await grade(
    { 'crash-all': LOST, 'full-all': LOST },
    { swarm: 'faults: [crash, full]' },
  );
  t.like(row['full-all'], { runs: 1, promised: false });
  t.notRegex(advice[0], /full/);
});

test('a slow machine gets aimed runs by default, and a remark if its time limit allows none', async (t) => {
  t.is((await grade({})).row.aimed.runs, 5);
  t.regex(
    (await grade({}, { options: { fillsTable: false } })).remarks.join(),
    /no time was left for aimed runs/,
  );
});

test('the promised rows run first, beginning with those that fail most often', async (t) => {
  const order: string[] = [];
  const options = { onRun: (row) => order.push(row.situation.name), onPromisedDone: () => order.push('|') };
  await grade({}, { swarm: 'faults: [kill, partition, full]', options });
  t.regex(
    order.join(' '),
    /^no-fault kill-all busy partition new-leaders kill-all kill full busy-kill own-rounds full-all \| crash-all loss /,
  );
});

test('a chosen row runs with the rows that it needs, and the verdict names the others', async (t) => {
  const choose = (...rowNames) => grade({ pause: LOST }, { swarm: 'faults: [pause]', options: { rowNames } });
  const { row, report, advice } = await choose('full-all');
  t.deepEqual([Object.keys(row), advice], [['no-fault', 'kill-all', 'full-all'], []]);
  t.regex(
    formatGradeReport(report, '', PLAIN).join(' '),
    /passed: .* --rows\s+skipped\s+busy \*, loss, pause \*.*\(a\s+star\s+marks/,
  );
  t.deepEqual(Object.keys((await choose('promised')).row), ['no-fault', 'busy', 'pause', 'own-rounds']);
  await t.throwsAsync(choose('paws'), { message: /no row "paws"; choose from promised, no-fault/ });
});

test('a store that is stuck without faults gets none, unless that is expected or accepted', async (t) => {
  const countRuns = async (breaksPromise, accepted) =>
    (await grade({ 'no-fault': { failures: [failure('recovery', breaksPromise)] } }, { accepted })).row.kill
      .runs;
  t.deepEqual(
    [await countRuns(true), await countRuns(false), await countRuns(true, ['recovery: x'])],
    [0, 1, 1],
  );
});

test('a row goes on with its crash points while it makes progress, and names those that are left', async (t) => {
  const point = (name, tried, hasStoppedAll = true) => ({ name, passes: 9, tried, hasStoppedAll });
  const all = ['lost', 'metadata', 'newest', 'drawn'];
  const crashPoints = [point('a', all), point('b', all, false), point('c', ['lost'])];
  const { row, remarks } = await grade({ 'crash-all': { crashPoints, mappedFiles: ['data.mdb'] } });
  t.like(row['crash-all'], { runs: 2, crashPoints: { tried: ['a', 'b'], partial: ['b'], untried: ['c'] } });
  t.regex(
    remarks.join(),
    /; 2 of 3 crash points were tried; at 1 of these, only some hosts.*mapping of data.mdb/,
  );
});

test('the rows share their crash points but not their tries, and name a rename that is left', async (t) => {
  const run = (name, tried) => ({ crashPoints: [{ ...toCall(name), passes: 9, tried, crashCount: 1 }] });
  const { report, row, remarks } = await grade({
    'kill-all': run('write log', ['kill']),
    'crash-all': run('rename a to b', ['lost']),
  });
  t.like(row['kill-all'], { runs: 5, crashPoints: { tried: ['write log'], untried: ['rename a to b'] } });
  t.regex(
    describeVerdict(report.stores[0]),
    /was broken; however, a promised row did not finish testing the crash point `rename a to b`;/,
  );
  t.regex(remarks.join(), /not tried: `rename a to b`.*in the first start or in a shutdown/);
  t.notRegex(remarks.join(), /no compaction/);
  t.regex((await grade({ 'kill-all': run('write log', ['kill']) })).remarks.join(), /no compaction was seen/);
});

test('a row without a star ends at its first loss, and claims nothing that needs more runs', async (t) => {
  t.like((await grade({ lost: LOST })).row.lost, {
    runs: 1,
    cells: { writes: { verdict: 'failed' }, recovery: { verdict: 'unchecked' } },
  });
  t.is((await grade({})).row.lost.runs, 3);
});

test('a loss after plain restarts saves the runs with crash points, unless it is accepted', async (t) => {
  const listRuns = async (accepted) => {
    const runs: string[] = [];
    const lose = ({ choice }) => runs.push(choice.plan.isShort ? 'short' : 'whole') && LOST;
    await grade({ 'kill-all': lose }, { accepted, options: { seedCount: 1 } });
    return runs;
  };
  t.deepEqual([await listRuns([]), await listRuns([LOST.failures[0].key])], [['short'], ['short', 'whole']]);
});

test('if no chosen row applies, the store is undecided, and the row that does is named', async (t) => {
  t.like(await grade({}, { service: 'hosts: 1', options: { rowNames: ['kill'] } }), {
    verdict: 'undecided',
    error: 'no chosen row applies, since there is only one host; use --rows kill-all',
  });
});
