/** Which rows get crashes around an action or a timer. */

import test from 'ava';
import { createGrid, summarizeRow } from '../../../../src/tester/grade/report/grid.ts';
import { describeVerdict } from '../../../../src/tester/grade/report/sentences.ts';
import { createCrashPoint } from '../../../../src/tester/nemesis/tried-points.ts';
import { toCall } from '../../nemesis/mock-cluster.ts';
import { failure, grade, LOST } from './mock-grading.ts';

const POINTS = ['truncate log after a', 'sync log after b'].map((name) => ({
  ...createCrashPoint(toCall(name)),
  waitTicks: 5,
}));
const ACTION = { action: { name: 'compact', host: 2 }, ticks: 30 };

/** Each run for rare work tries one more point. `plans` gets the row, the allowed faults and the number of its points. */
function mockRow(plans, more = () => ({})) {
  return ({ name, choice: { kinds, plan } }) => {
    const { rare, crashPoints } = plan;
    if (!rare) return { action: ACTION };
    plans.push(`${name} [${kinds}] ${crashPoints.length}`);
    if (crashPoints.length === 0) return { rare: { points: POINTS }, action: ACTION, ...more() };
    const next = crashPoints.find(({ tried }) => tried.length === 0);
    const tried = [rare.kind === 'kill' ? 'kill' : 'lost'];
    return { rare: { kind: rare.kind, points: [...crashPoints, { ...next, tried, hasStoppedAll: true }] } };
  };
}

async function gradeAction(swarm, { action = 'compact', results = {}, options = {} } = {}) {
  const plans: string[] = [];
  const table = await grade(
    { 'action-compact': mockRow(plans), ...results },
    { swarm, options, service: `hosts: 3, actions: { compact: ${action} }` },
  );
  return { ...table, plans: plans.map((plan) => plan.replace('action-compact ', '')) };
}

test('an action gets one kill, and then each promised crash until every call is tried', async (t) => {
  const { plans, remarks, row } = await gradeAction('faults: [kill, crash]');
  t.deepEqual(plans, ['[kill] 0', '[kill] 2', '[kill] 2', '[crash] 2', '[crash] 2']);
  t.true(remarks.includes('during the action compact, hosts are killed; 2 of 2 crash points were tried'));
  t.regex(
    remarks.join('\n'),
    /hosts lose power; 0 of 2 crash points were tried;.*; 2 of 2 file calls had a crash$/m,
  );
  t.deepEqual(row['action-compact'].crashPoints.calls, { tried: ['truncate log', 'sync log'], untried: [] });
});

/** No run reaches the first `count` points, and each adds so many misses to them. */
function missPoints(count, misses) {
  return ({ choice: { plan } }) => {
    if (!plan.rare) return { action: ACTION };
    if (plan.crashPoints.length === 0) return { rare: { points: POINTS }, action: ACTION };
    const points = plan.crashPoints.map((point, index) =>
      index < count
        ? { ...point, missCount: (point.missCount ?? 0) + misses }
        : { ...point, tried: ['kill'] },
    );
    return { rare: { kind: plan.rare.kind, points } };
  };
}

test('a row that reaches none of its points goes on while a longer pause is left, and is then undecided', async (t) => {
  for (const [misses, runCount] of [
    [1, 3],
    [20, 1],
  ]) {
    const results = { 'action-compact': missPoints(2, misses) };
    const { verdict, row, grading } = await gradeAction('faults: [kill]', { results });
    const { runs } = grading.rows.find(({ situation }) => situation.name === 'action-compact');
    t.deepEqual([verdict, runs.filter(({ rare }) => rare?.kind).length], ['undecided', runCount]);
    t.regex(row['action-compact'].cells.writes.reason, /none of its crash points .* `truncate log after a`/);
  }
});

test('a row that reaches none of the points of its load is undecided', async (t) => {
  const { verdict, row } = await grade({ 'kill-all': { crashPoints: POINTS } }, { swarm: 'faults: [kill]' });
  t.deepEqual([verdict, row['kill-all'].cells.writes.verdict], ['undecided', 'undecided']);
});

test('a row that misses some points passes, and its cell has their number', async (t) => {
  const table = await gradeAction('faults: [kill]', { results: { 'action-compact': missPoints(1, 20) } });
  t.is(table.verdict, 'passed');
  t.deepEqual(table.row['action-compact'].crashPoints.missed, [POINTS[0].name]);
  t.is(createGrid(table).find(([{ text }]) => text === 'the action compact *')[1].text, 'yes, 1 missed');
  t.is(summarizeRow(table, table.row['action-compact']).text, 'yes, 1 missed');
});

test('the report names a point that an action has reached only the first time', async (t) => {
  const rare = { points: POINTS, unrepeated: ['mkdir old after a', POINTS[0].name] };
  const results = { 'action-compact': mockRow([], () => ({ rare })) };
  t.deepEqual(
    (await gradeAction('faults: [kill]', { results })).remarks.filter((remark) =>
      remark.includes('repeated'),
    ),
    [
      'no crash was tried at `mkdir old after a`, seen during the action compact but not when it was repeated',
    ],
  );
});

test('the crashes around an action do not use up its seeds', async (t) => {
  const { grading, plans } = await gradeAction('faults: [kill]', { options: { seedCount: 3 } });
  t.is(plans.length, 3);
  t.is(grading.rows.find(({ situation }) => situation.name === 'action-compact').runs.length, 6);
});

test('an action gets no crash that the scenario does not promise', async (t) => {
  t.deepEqual((await gradeAction('faults: [crash]')).plans, ['[crash] 0', '[crash] 2', '[crash] 2']);
});

test('without crashes, a peer is cut off or paused during an action', async (t) => {
  t.deepEqual((await gradeAction('faults: [pause, partition]')).plans, ['[partition] 0']);
  t.deepEqual((await gradeAction('faults: [pause]')).plans, ['[pause] 0']);
  t.deepEqual((await gradeAction('faults: [skew]')).plans, []);
});

test('an action that stops its server gets no crash', async (t) => {
  t.deepEqual((await gradeAction('faults: [kill]', { action: '{ stopped: true }' })).plans, []);
});

test('an action is not blamed for what a power failure does alone', async (t) => {
  const { plans } = await gradeAction('faults: [kill, crash]', { results: { 'crash-all': LOST } });
  t.deepEqual(plans, ['[kill] 0', '[kill] 2', '[kill] 2']);
});

test('an action is not blamed for a state that differs after any kill of one host', async (t) => {
  const results = { kill: { failures: [failure('convergence')] } };
  t.deepEqual((await gradeAction('faults: [kill], majority: true', { results })).plans, []);
});

test('an action that is refused before each kill is tried again, and then undecided', async (t) => {
  const plans: string[] = [];
  const refused = mockRow(plans, () => ({ action: undefined, rare: { points: [] } }));
  const { row } = await gradeAction('faults: [kill]', { results: { 'action-compact': refused } });
  t.is(plans.length, 3);
  t.regex(row['action-compact'].cells.writes.reason, /has not succeeded in any run with a crash/);
});

test('only promised rows crash at the points of timers, and the verdict gives the time', async (t) => {
  const plans: string[] = [];
  const table = await grade(
    { 'kill-all': mockRow(plans), 'crash-all': mockRow(plans) },
    { swarm: 'faults: [kill]', timers: { ticks: 16_400, points: POINTS, hasEnded: false } },
  );
  t.deepEqual(plans, ['kill-all [kill] 2', 'kill-all [kill] 2']);
  t.regex(describeVerdict(table), /idled for 16 s without a restart, so slower timers were not tested$/);
});

test('a server that ends while it idles gets a run with checkers, and without faults', async (t) => {
  const plans: string[] = [];
  const { verdict, failures } = await grade(
    { 'no-fault': mockRow(plans, () => ({ failures: [failure('no-panic')] })) },
    { swarm: 'faults: [kill]', timers: { ticks: 90_000, points: [], hasEnded: true } },
  );
  t.deepEqual(plans, ['no-fault [] 0']);
  t.like({ verdict, failures }, { verdict: 'failed', failures: [{ situation: 'no fault' }] });
});

test('a run around rare work that the tracer cannot finish is not repeated', async (t) => {
  for (const [name, hasEnded] of [
    ['action-compact', false],
    ['kill-all', false],
    ['no-fault', true],
  ] as const) {
    let count = 0;
    const run = ({ choice: { plan } }) => {
      if (!plan.rare) return { action: ACTION };
      if (++count > 1) throw new Error(`${name} has had a second run`);
      return { reasons: { tracer: 'no such call' }, tested: undefined };
    };
    const { verdict } = await grade(
      { [name]: run },
      {
        swarm: 'faults: [kill]',
        service: 'hosts: 3, actions: { compact: compact }',
        timers: { ticks: 90_000, points: name === 'kill-all' ? POINTS : [], hasEnded },
      },
    );
    t.deepEqual([count, verdict], [1, 'undecided'], name);
  }
});

test('an action that fails while a host is down leaves its cells decided, and gets a remark', async (t) => {
  const results = {
    'action-compact': mockRow([], () => ({ rare: { points: [], lacksActionInOutage: true } })),
  };
  const { verdict, remarks } = await gradeAction('faults: [kill]', { results });
  t.is(verdict, 'passed');
  t.regex(remarks.join(), /the action compact did not succeed while another host was down/);
});

test('a host is killed without any action before an action could be blamed for that', async (t) => {
  const order: string[] = [];
  await gradeAction('faults: [kill]', { options: { onBegin: (row) => order.push(row.situation.name) } });
  t.true(order.includes('kill'));
  t.true(order.indexOf('kill') < order.indexOf('action-compact'));
});
