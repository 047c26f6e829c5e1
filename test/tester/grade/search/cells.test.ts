/** What one row makes of its runs. */

import test from 'ava';
import { AcceptedKeys } from '../../../../src/runner/search/accepted/accepted-keys.ts';
import { findPromise, listChecks, listModels } from '../../../../src/tester/grade/search/checks.ts';
import { Row } from '../../../../src/tester/grade/search/row.ts';
import { withoutConsequences } from '../../../../src/tester/grade/search/run-failure.ts';
import { listSituations } from '../../../../src/tester/grade/search/situations.ts';
import { Standbys } from '../../../../src/tester/grade/search/standbys.ts';
import { failure, LOST, PASSED, parse, STALE, TESTED } from './mock-grading.ts';

const SCENARIO = parse({ rest: 'expect: { register: regular }' }).build(1, {});
const SITUATIONS = listSituations(SCENARIO);
const expecting = (checker, wanted) => ({ hosts: [], expectations: [{ checker, wanted }] });

/** Each run has what differs from a pass. */
function createRow(runs, { name = 'kill', calm = [{}], accepted = [], situation, ...changes } = {}) {
  const first = name === 'no-fault' ? undefined : createRow(calm, { name: 'no-fault', accepted, ...changes });
  const row = new Row(
    { ...SITUATIONS.find((one) => one.name === name), ...situation },
    { ...SCENARIO, ...changes },
    first,
  );
  for (const { failures = [], ...run } of runs) {
    row.addRun({ ...PASSED, passed: [...PASSED.passed, 'watches'], ...run });
    for (const one of failures) row.addFailure(one, new AcceptedKeys(accepted));
  }
  return row;
}

/** Writes, agreement, reads, recovery and other checks: Yes, No, Undecided or X for unchecked, in capitals if promised. */
function formatCells({ cells }): string {
  const letters = { passed: 'y', failed: 'n', undecided: 'u', unchecked: 'x' };
  return cells
    .map(({ verdict, isPromised }) => (isPromised ? letters[verdict].toUpperCase() : letters[verdict]))
    .join('');
}

const fails = (...values) => ({ failures: [failure(...values)] });
const doubts = (checker) => ({ reasons: { [checker]: 'why' } });
const tests = (more) => ({ tested: { ...TESTED, ...more } });
const writes = (writesReadBack) => tests({ writesReadBack });
const acts = (succeeded, more) => tests({ actions: { compact: { begun: 1, succeeded } }, ...more });
const SKIPPED = { facts: { skips: ['no leader is known'] } };
const IDLE = { passed: PASSED.passed, idle: ['watches'] };
const [ALONE, EXTRA] = [{ hasOneOpinion: true }, { situation: { isExtra: true } }];
const ACCEPTED = { accepted: ['acknowledged-writes: x', 'register: x'] };

for (const [title, expected, runs, options] of [
  ['all checkers pass', 'YYYYY', [{}]],
  ['the row has no star', 'yyyyy', [{}], { name: 'skew' }],
  ['the row does not apply', 'xxxxx', [], { situation: { obstacle: 'why' } }],
  ['the row has had no run', 'UUUUU', [], { calm: [LOST] }],
  ['one run loses a write', 'NYXYY', [{}, LOST, {}]],
  ['that loss is accepted', 'NYXYY', [LOST], ACCEPTED],
  ['a write is lost without a fault', 'NYXYY', [{}], { calm: [LOST] }],
  ['the hosts disagree', 'YNYYY', [fails('convergence')]],
  ['a read is stale', 'YYNYY', [STALE]],
  ['two other checkers fail', 'YYYNN', [fails('recovery'), fails('no-panic')]],
  ['a checker has not run', 'XXXYX', [{ passed: ['recovery'] }]],
  ['one run leaves a checker undecided', 'YUYYY', [{}, doubts('convergence'), {}]],
  ...['workload', 'fully-simulated', 'exercised', 'tracer'].map((checker) => [
    `${checker} is undecided`,
    'UUUUU',
    [{}, doubts(checker)],
  ]),
  ['one run fails and one is undecided', 'NUUUU', [LOST, doubts('tracer')]],
  ['a checker is always idle', 'YYYYU', [IDLE, IDLE]],
  ['a checker is idle once', 'YYYYY', [IDLE, {}]],
  ['a checker shows only in the run in which it is idle', 'YYYYY', [{ idle: ['workload'] }, {}]],
  ['an error ends each run', 'UUUUU', [{ tested: undefined }]],
  ['19 writes are read back', 'UUUUU', [writes(19)]],
  ['two runs read back 20 writes', 'YYYYY', [writes(19), writes(1)]],
  ['no fault takes effect', 'UUUUU', [tests({ faults: {} })]],
  ['a fault is skipped in each run', 'UUUUU', [SKIPPED]],
  ['a fault is skipped in one of two runs', 'YYYYY', [SKIPPED, {}]],
  ['a fault is skipped in a mixture', 'YYYYY', [SKIPPED], { name: 'own-rounds' }],
  ['one run has the fault, and another the writes', 'UUUUU', [writes(0), tests({ faults: {} })]],
  ['a crash point is not reached', 'YYYYY', [{ facts: { unreachedPoint: 'sync log' } }]],
  ['none is meant to', 'YYYYY', [tests({ faults: {} })], { name: 'no-fault' }],
  ['only an action takes effect', 'YYYYY', [acts(1, { faults: {} })]],
  ['an action fails in its row', 'UUUUU', [acts(0)]],
  [
    'a failed action is the only fault of a mixture',
    'UUUUU',
    [acts(0, { faults: {} })],
    { name: 'own-rounds' },
  ],
  ['an action fails among faults', 'YYYYY', [acts(0)], { name: 'own-rounds' }],
  ...['kill', 'crash', 'pause', 'partition'].map((name) => [
    `${name} misses a host`,
    'UUUUU',
    [{ hitHosts: [1, 2] }, { hitHosts: [2] }],
    { name },
  ]),
  ['two runs hit all hosts', 'YYYYY', [{ hitHosts: [1, 2] }, { hitHosts: [3] }]],
  ['two of three disks were lost', 'uuuuu', [{}, {}], { name: 'lost' }],
  ['a full disk refuses nothing', 'uuuuu', [{ refusedWrites: 0 }], { name: 'full' }],
  ['it refuses one write', 'yyyyy', [{ refusedWrites: 0 }, { refusedWrites: 1 }], { name: 'full' }],
  [
    'it refuses nothing in a mixture',
    'yyyyy',
    [{ refusedWrites: 0 }],
    { name: 'full', situation: { plan: undefined } },
  ],
  [
    'a kill comes without bursts and refusals',
    'YYYYY',
    [{ ...tests({ busy: undefined }), refusedWrites: 0, takeovers: 0 }],
  ],
  [
    'a machine without bursts stays idle',
    'XXXXX',
    [tests({ busy: undefined })],
    { name: 'busy', roundLimits: { busy: {} } },
  ],
  ['no leader is replaced', 'XXXXX', [{ takeovers: 0 }], { name: 'new-leaders' }],
  ['one leader is replaced', 'YYYYY', [{ takeovers: 0 }, { takeovers: 1 }], { name: 'new-leaders' }],
  ['one host serves each key', 'YXYYY', [{}], { baseline: { norm: { reading: 1 } } }],
  ['two hosts serve each key', 'YYYYY', [{}], { baseline: { norm: { reading: 2 } } }],
  ['one host supplies all values', 'YXYYY', [{}], { baseline: { forwardsReads: true } }],
  [
    'a state is compared too',
    'YYYYY',
    [{}],
    { baseline: { forwardsReads: true }, hosts: [{ process: { state: 'x' } }] },
  ],
  ['the clients always reach one host', 'YXYYY', [{}], { calm: [ALONE] }],
  ['they once reach two', 'YYYYY', [{}], { calm: [ALONE, {}] }],
  ['spare time tests too little', 'uuuuu', [writes(1)], EXTRA],
  ['spare time leaves a run undecided', 'YYYUY', [{}, doubts('recovery')], EXTRA],
  ['a row without a star ends at a failure', 'xxxnx', [fails('recovery')], { name: 'lost' }],
  ['it has an undecided run too', 'nuuuu', [LOST, doubts('recovery')], { name: 'lost' }],
  ['a promised row fails and tests too little', 'NUUUU', [{ ...LOST, ...writes(1) }]],
  ['a checker is turned off', 'YyYYY', [{}], expecting('convergence', 'unchecked')],
  ['a checker is expected to fail', 'yYyYY', [{}], expecting('acknowledged-writes', 'broken')],
])
  test(`if ${title}, the cells are ${expected}`, (t) =>
    void t.is(formatCells(createRow(runs, options)), expected));

test('a failed cell leaves its promise open only if no failure breaks that', (t) => {
  const findReason = (runs, options) =>
    createRow([...runs, doubts('register')], options).getCell('reads').reason;
  t.deepEqual(
    [findReason([STALE]), findReason([STALE, fails('register')]), findReason([STALE], { name: 'skew' })],
    ['why', undefined, undefined],
  );
});

test('a known failure hides neither a broken promise nor another key', (t) => {
  const other = (checker) => ({ failures: [{ ...failure(checker), key: 'other' }] });
  const count = (...values) => createRow(...values).failures.length;
  t.is(count([STALE, STALE, fails('register')]), 2);
  t.is(count([fails('register'), STALE, other('register')]), 1);
  t.is(count([fails('register'), other('register')], ACCEPTED), 2);
  t.is(count([LOST, LOST, other('acknowledged-writes'), fails('register')]), 3);
});

test('a key of an earlier release accepts its failure', (t) => {
  const failures = [{ ...failure('recovery'), releasedKeys: ['recovery: old'] }];
  t.true(createRow([{ failures }], { accepted: ['recovery: old'] }).failures[0].isAccepted);
});

test('a row has only the models that all its runs and those without faults have met', (t) => {
  t.deepEqual(createRow([{}, STALE]).models, ['k-atomic']);
  t.deepEqual(createRow([{}], { calm: [STALE] }).models, ['k-atomic']);
});

for (const [title, isSurvived, hasFailed, runs, options] of [
  ['a loss', false, true, [LOST]],
  ['an accepted loss', false, false, [LOST], ACCEPTED],
  ['an expected loss', false, false, [fails('acknowledged-writes', false)]],
  ['an expected loss and no star', false, true, [fails('acknowledged-writes', false)], { name: 'skew' }],
  ['an unchecked loss', true, false, [LOST], expecting('acknowledged-writes', 'unchecked')],
  ['a loss beside an unchecked checker', false, true, [LOST], expecting('recovery', 'unchecked')],
  ['a loss against a stated promise', false, true, [LOST], expecting('acknowledged-writes', 'holds')],
  ['stale reads within the promise', true, false, [STALE]],
  ['stale reads beyond it', false, true, [fails('register')], { calm: [STALE] }],
  ['reads that fail without faults too', true, false, [{}], { calm: [fails('register')] }],
  ['an open promise', false, false, [doubts('register')]],
  ['an open cell without a promise', true, false, [doubts('register')], expecting('register', 'unchecked')],
])
  test(`a row with ${title} is ${isSurvived ? '' : 'not '}survived, and ${hasFailed ? 'ends' : 'may go on'}`, (t) => {
    const row = createRow(runs, options);
    t.deepEqual([row.isSurvived, row.hasFailed], [isSurvived, hasFailed]);
  });

const points = (triedCount, length = 9) => ({
  crashPoints: Array.from({ length }, (_, index) => ({
    name: `${index}`,
    crashCount: 0,
    tried: index < triedCount ? ['kill'] : [],
  })),
});

for (const [title, expected, getRun, options] of [
  ['passes', 1, () => ({})],
  ['tests too little', 6, () => writes(1)],
  ['tests too little without a star', 2, () => writes(1), { name: 'skew' }],
  ['has an undecided run', 1, () => doubts('recovery')],
  ['tries a crash point in each run', 5, (count) => points(count)],
  ['has tried its three points', 3, (count) => points(count + 1, 3)],
  ['has tried 40 points', 2, (count) => points(count + 39, 50)],
  ['loses a write at a point', 1, (count) => ({ ...points(count), ...LOST })],
  ['has an accepted loss and open points', 5, (count) => ({ ...points(count), ...LOST }), ACCEPTED],
  [
    'has an expected loss and open points',
    5,
    (count) => ({ ...points(count), ...fails('acknowledged-writes', false) }),
  ],
  ['has stale reads and open points', 5, (count) => ({ ...points(count), ...STALE })],
])
  test(`a row that ${title} ends after run ${expected}`, (t) => {
    const runs: object[] = [];
    while (runs.length < 9 && createRow(runs, options).needsRun) runs.push(getRun(runs.length));
    t.is(runs.length, expected);
  });

test('a graded run checks all promises, and the columns that the scenario turns off', (t) => {
  const wishes = {
    register: 'regular',
    watches: 'holds',
    recovery: 'unchecked',
    convergence: 'unchecked',
    always: 'broken',
  };
  const expectations = Object.entries(wishes).map(([checker, wanted]) => ({ checker, wanted }));
  const list = (denying) =>
    listChecks({ hosts: [], expectations, baseline: { norm: { denying } } }, 'best')
      .flatMap(Object.values)
      .join(' ');
  t.deepEqual(
    [list(0), list(1)],
    ['watches holds register best', 'watches holds convergence unchecked register best'],
  );
});

test('transactions promise their strongest level by default, and registers nothing', (t) => {
  const lists = { hosts: [], workload: { kind: 'list-append' }, expectations: [] };
  t.is(findPromise(lists, 'txn-list-append'), 'strict-serializable');
  t.is(findPromise({ hosts: SCENARIO.hosts, expectations: [] }, 'register'), undefined);
  t.is(findPromise(expecting('register', 'holds'), 'register'), 'linearizable');
  t.is(findPromise(SCENARIO, 'register'), 'regular');
  t.is(findPromise(SCENARIO, 'recovery'), 'holds');
  t.deepEqual(listModels({ hosts: [], workload: { kind: 'bank' } }), ['holds']);
});

test('a loss hides its stale reads, unless only those break a promise', (t) => {
  const count = (...failures) => withoutConsequences('register', failures).length;
  t.is(count(failure('acknowledged-writes'), failure('register'), failure('recovery')), 2);
  t.is(count(failure('acknowledged-writes', false), failure('register')), 2);
  t.is(count(failure('acknowledged-writes', false), failure('register', false)), 1);
  t.is(count(failure('recovery'), failure('register')), 2);
});

test('a standby excuses only its own silence', (t) => {
  const run = (silent, reasons) => ({
    passed: [],
    reasons: { recovery: 'silent', ...reasons },
    hosts: silent && { serving: [2], silent },
  });
  const runs = [
    run([2], { tracer: 'why' }),
    run([2, 3]),
    run([]),
    run(),
    run(undefined, { recovery: 'other' }),
  ];
  new Standbys().excuse([{ runs }]);
  t.deepEqual(
    runs.map(({ passed, reasons }) => `${passed}/${Object.keys(reasons)}`),
    ['recovery/tracer', '/recovery', '/recovery', 'recovery/', '/recovery'],
  );
});

for (const [swarm, expected] of [
  ['', 'busy pause kill partition crash disk new-leaders kill-all crash-all busy-kill'],
  ['majority: true', 'busy pause kill partition crash disk'],
  ['busy: false, faults: [kill, lost, full]', 'kill kill-all full full-all lost'],
  ['faults: [crash, eio, skew, loss]', 'busy loss crash crash-all skew eio eio-all'],
])
  test(`a swarm with { ${swarm} } promises the rows ${expected}`, (t) => {
    const rows = listSituations(parse({ swarm }).build(1, {}));
    t.is(
      rows.flatMap(({ name, isPromised }) => (isPromised ? name : [])).join(' '),
      `no-fault ${expected} own-rounds`,
    );
  });

for (const [title, expected, file, baseline] of [
  ['one host', 'kill partition crash new-leaders lost lost-alone deaths', { service: 'hosts: 1' }, {}],
  ['two hosts', 'deaths', { service: 'hosts: 2' }, { replicas: { hosts: [1, 2] } }],
  [
    'no files',
    'disk full-all lost lost-alone busy-kill deaths',
    { swarm: 'faults: [full]' },
    { writesFiles: false },
  ],
  ['no busy machine', 'busy busy-kill', { swarm: 'busy: false' }, { replicas: { hosts: [1, 2] } }],
])
  test(`with ${title}, the rows ${expected} do not apply`, (t) => {
    const rows = listSituations(parse(file).build(1, baseline));
    t.is(rows.flatMap(({ name, obstacle }) => (obstacle ? name : [])).join(' '), expected);
  });
