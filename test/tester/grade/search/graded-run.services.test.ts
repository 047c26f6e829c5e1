/** What a real run hands to its row. */

import test from 'ava';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { tallyRun } from '../../../../src/runner/run/tally.ts';
import { excuseLoad } from '../../../../src/tester/explore/search/trial.ts';
import { listGaps } from '../../../../src/tester/grade/search/gaps.ts';
import { runAimed, runGraded } from '../../../../src/tester/grade/search/graded-run.ts';
import { loadCluster } from '../../services/hosting/small-cluster.ts';
import { formatStoreScenario, LOG_STORE } from './stores.ts';

/** The first read of a stored key misses it. */
const LAGGING = `let readCount = 0; ${LOG_STORE.replace('if (value ===', "if (!value && values.has(key) && ++readCount === 1) return 'not found'; $&")}`;

function run(
  t,
  { name = 'no-fault', kinds = [], expect = '', store = LOG_STORE, hosts = 1, play = runGraded },
) {
  const rest = `swarm: { rounds: 1, failover: 200 }\nbaseline: false\nexpect: { ${expect} }`;
  const text = formatStoreScenario({ hosts, rest }).replace(
    "read: '{key}'",
    "read: { send: '{key}', value: '{value}', missing: { body: not found } }",
  );
  const { buildWith } = loadCluster(t, text, { 'store.js': store });
  return runInMacrotask(() => play(buildWith(1, { kinds, actions: [], plan: { name, attempt: 0 } })));
}

test('a tally sorts the checkers by their verdicts, and leaves out idle ones that nobody asked for', (t) => {
  const rows = [
    { checker: 'a', verdict: 'holds', met: true },
    { checker: 'b', verdict: 'broken', witness: {} },
    { checker: 'c', verdict: 'undecided', vacuous: true },
    { checker: 'd', verdict: 'undecided', seen: 'why' },
    { checker: 'e', verdict: 'holds', met: true, vacuous: true },
  ];
  const tally = tallyRun({ judged: { rows, caveats: [] }, unreachedGoals: ['f'], tested: {} });
  t.deepEqual(tally, {
    passed: ['a'],
    failed: ['b'],
    idle: ['c'],
    reasons: { d: 'why' },
    unreached: ['f'],
    tested: {},
    caveats: [],
  });
});

test('a sound run meets all models, and says whether two hosts were compared', async (t) => {
  const { grade, failures } = await run(t, {});
  t.deepEqual(
    [failures, grade.models[0], grade.hasOneOpinion, grade.refusedWrites],
    [[], 'linearizable', true, 0],
  );
  t.false((await run(t, { hosts: 2 })).grade.hasOneOpinion);
});

test('a run counts the hosts that were hit and the writes that a disk has refused', async (t) => {
  const { grade } = await run(t, { name: 'full', kinds: ['full'] });
  t.deepEqual([grade.hitHosts, grade.refusedWrites > 0], [[1], true]);
});

test('a fault that is skipped leaves a gap in its run', async (t) => {
  const listIds = async (fault) => {
    const rest = `timeFrom: ready\nheal: 900\nfaults: [{ at: 500, kill: db1, until: 700 }, ${fault}]`;
    const { build, measureHere } = loadCluster(t, formatStoreScenario({ rest }), { 'store.js': LOG_STORE });
    await runInMacrotask(measureHere);
    const { grade } = await runInMacrotask(() => runGraded(build(1)));
    return listGaps(grade, 'saved', () => false).map(({ reason }) => reason);
  };
  t.deepEqual(await listIds('{ at: 750, crash: db1, until: 800 }'), []);
  t.deepEqual(await listIds('{ at: 750, crash: db1, until: 800 }, { at: 760, pause: db1, until: 770 }'), [
    'a fault was skipped: all of them are down',
  ]);
});

for (const [expect, breaksPromise] of [
  ['', true],
  ['register: unchecked', false],
  ['register: convergent', false],
  ['register: regular', true],
  ['register: linearizable', true],
])
  test(`stale reads ${breaksPromise ? 'break' : 'keep'} the promise { ${expect} }`, async (t) => {
    const { grade, failures } = await run(t, { expect, store: LAGGING });
    t.like(failures, [{ checker: 'register', breaksPromise }]);
    t.deepEqual(
      ['linearizable', 'regular', 'convergent'].filter((model) => grade.models.includes(model)),
      ['convergent'],
    );
  });

for (const [wanted, breaksPromise] of [
  ['holds', true],
  ['broken', false],
  ['unchecked', false],
])
  test(`a loss shows if acknowledged-writes is expected as ${wanted}`, async (t) => {
    const store = LOG_STORE.replace('values.set(key, value);', '');
    const { failures } = await run(t, {
      store,
      expect: `acknowledged-writes: ${wanted}, register: unchecked`,
    });
    t.deepEqual(
      failures.map((one) => [one.checker, one.breaksPromise]),
      [['acknowledged-writes', breaksPromise]],
    );
  });

test('an error that ends a run breaks a promise, and leaves the acts that were played', async (t) => {
  const store = `${LOG_STORE}\nrequire('orrery-sim').eventually('never', () => false);`;
  const { grade, failures } = await run(t, { store, name: 'pause', kinds: ['pause'] });
  t.deepEqual(grade, { passed: [], failed: ['protocol'], idle: [], reasons: {}, models: [] });
  t.like(failures, [{ breaksPromise: true, run: { scenario: { roundLimits: { scripts: undefined } } } }]);
  t.true(failures[0].run.scenario.acts.some(({ kind }) => kind === 'pause'));
});

test('an aimed run claims only the model that it has checked', async (t) => {
  const play = (scenario) => runAimed(scenario, { seed: 1, faults: [], rounds: { kind: 'plain' } }).tally;
  const { models, passed } = await run(t, { play, expect: 'register: regular' });
  t.deepEqual(
    [models, passed.toSorted()],
    [['regular'], ['acknowledged-writes', 'convergence', 'recovery', 'register']],
  );
  t.true((await run(t, { play, expect: 'register: linearizable' })).models.includes('regular'));
});

test('only dense faults excuse a load without a success, and only if the cluster recovers', (t) => {
  const list = (kind, ...passed) =>
    Object.keys(
      excuseLoad({ passed, reasons: { workload: '', tracer: '' } }, { rounds: { kind } }).reasons,
    ).join();
  t.deepEqual(
    [list('aimed', 'recovery'), list('aimed'), list('plain', 'recovery')],
    ['tracer', 'workload,tracer', 'workload,tracer'],
  );
});

test('while replicas die for good, the load only reads', async (t) => {
  const death = {
    kind: 'crash',
    at: 150,
    number: 0,
    hosts: { kind: 'numbers', numbers: [1] },
    isForever: true,
  };
  const play = (scenario) => runGraded({ ...scenario, acts: [death, ...scenario.acts] });
  t.is((await run(t, { play, hosts: 2 })).grade.tested.writesReadBack, 0);
});
