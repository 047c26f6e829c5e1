import test from 'ava';
import { listVersions } from '../../../../src/tester/race/check/edits.ts';
import { judge } from '../../../../src/tester/race/check/judge.ts';
import { listLostValues } from '../../../../src/tester/race/check/lost-values.ts';
import {
  type Observation,
  type Response,
  type Statement,
  toResponseTable,
} from '../../../../src/tester/race/check/observation.ts';
import { listQueried } from '../../../../src/tester/race/profile.ts';
import { haveOverlapped } from '../../../../src/tester/race/strategies/batched-orders.ts';
import { toRow } from '../../../../src/tester/services/traffic/stored-data.ts';
import { change, measure } from './changes.ts';

type Reply = number | null | (Partial<Response> & { readonly body?: object });

function observe(replies: readonly Reply[], count: number): Observation {
  const toResponse = (reply: NonNullable<Reply>): Response => {
    const { body = {}, ...fields } = typeof reply === 'number' ? { status: reply } : reply;
    return {
      request: 0,
      isSafe: false,
      named: [],
      credentials: [],
      inputs: [],
      cookies: [],
      status: 200,
      durationMs: 5,
      content: toRow({ body }),
      ...fields,
    };
  };
  return {
    responses: replies.map((reply) => (reply === null ? null : toResponse(reply))),
    changes: count === 0 ? [] : [change('counts', [{ count }], [{ count: 0 }])],
    statements: [],
    calls: [],
    damage: [],
    waits: [],
    logLineCount: 0,
    lengthMs: 10,
    startMs: 0,
  };
}

const write = (by: number, table: string, changedCount = 1) =>
  ({
    by,
    isCommitted: true,
    result: { changedCount },
    tables: { reads: [], writes: [table], isUnknown: false },
  }) as unknown as Statement;

/** Judges a run of two copies, which in turn get `first` and `second`, and leave `count`. */
function grade(
  run: Observation,
  first: Reply,
  second: Reply,
  count: number,
  readTables: string[] = [],
): string {
  const reference = (order: number[], replies: Reply[], total: number) => ({
    order,
    omits: [0, 1].filter((actor) => !order.includes(actor)),
    observe: () => ({ ...observe(replies, total), statements: order.map((actor) => write(actor, 'counts')) }),
  });
  const references = [
    reference([0, 1], [first, second], count),
    reference([1, 0], [second, first], count),
    reference([0], [first, null], 1),
    reference([1], [null, first], 1),
    reference([], [null, null], 0),
  ];
  const [worst] = judge({
    run,
    question: { kind: 'overlap', listBatched: () => [] },
    requestLogs: [],
    queriedTables: [],
    references,
    rules: measure(),
    readTables,
  }).violations;
  return worst === undefined
    ? 'right'
    : `${worst.rule ? 'mild ' : ''}${worst.rule === 'timeout' ? worst.rule : worst.kind}`;
}

for (const [replies, count, expected] of [
  [[200, 200], 2, 'right'],
  [[200, 200], 1, 'data'],
  [[409, 200], 1, 'mild refusal'],
  [[409, 409], 0, 'mild refusal'],
  [[409, 200], 3, 'data'],
  [[500, 200], 1, 'server-error'],
  [[{ status: null }, 200], 1, 'server-error'],
  [[{ status: 503, content: [['retry-after', '1']] }, 200], 1, 'mild refusal'],
  [[{ status: 504, duringHold: 'own' }, 200], 1, 'mild timeout'],
  [[200, { status: 500, duringHold: 'other', durationMs: 105 }], 1, 'mild timeout'],
  [[200, { status: 500, duringHold: 'other' }], 1, 'server-error'],
  [[{ body: { saved: false } }, 200], 1, 'mild refusal'],
  [[{ body: { errors: [{ message: 'conflict' }] } }, 200], 1, 'mild refusal'],
  [[{ body: { total: 2 } }, 200], 2, 'mild body'],
] as const)
  test(`two increments with ${JSON.stringify(replies)} and a count of ${count} are graded ${expected}`, (t) =>
    t.is(grade(observe(replies, count), 200, 200, 2), expected));

test('an unusual response does not excuse an update that is lost', (t) => {
  const run = {
    ...observe([{ body: { total: 9 } }, 200], 1),
    statements: [write(1, 'counts'), write(0, 'counts')],
  };
  t.is(grade(run, 200, 200, 2), 'data');
});

test('where every order refuses one, two successes fail, unless they remove something', (t) => {
  t.is(grade(observe([200, 200], 1), 200, 401, 1), 'double-success');
  t.is(grade(observe([204, 204], 1), 204, 404, 1), 'double-success');
  t.is(grade(observe([{ isDelete: true }, { isDelete: true }], 1), 200, 404, 1), 'mild double-success');
  t.is(grade(observe([500, 200], 1), 200, 409, 1), 'mild server-error');
});

test('a refusal in turn may have status 200, but returning the same object is none', (t) => {
  const [granted, created] = [
    { body: { token: 'signed' } },
    { status: 201, body: { name: 'tea', created: true } },
  ];
  t.is(grade(observe([granted, granted], 1), granted, { body: { error: 'used' } }, 1), 'double-success');
  t.is(
    grade(observe([created, created], 1), created, { body: { name: 'tea', created: false } }, 1),
    'mild status',
  );
});

test('what a loser appends is a log only if it comes after the loss, and nothing reads it', (t) => {
  const lost = observe([409, 200], 1);
  const run = (...statements: Statement[]) => ({
    ...lost,
    statements,
    changes: [...lost.changes, change('extra', [{ n: 1 }])],
  });
  t.is(grade(run(write(0, 'counts', 0), write(0, 'extra')), 200, 200, 2), 'mild refusal');
  t.is(grade(run(write(0, 'counts', 0), write(0, 'extra')), 200, 200, 2, ['extra']), 'data');
  t.is(grade(run(write(0, 'extra'), write(0, 'counts', 0)), 200, 200, 2), 'data');
});

test('a failed login that is not counted is a lost update', (t) =>
  t.is(grade(observe([401, 401], 1), 401, 401, 2), 'data'));

test('logging out twice is mild, and using up one code twice is not', (t) => {
  const gradeTwice = (reply: Reply, refusal: number) => grade(observe([reply, reply], 1), reply, refusal, 1);
  const credentials = ['Bearer abc'];
  t.is(gradeTwice({ credentials }, 401), 'mild double-success');
  t.is(gradeTwice({ credentials }, 404), 'double-success');
  t.is(gradeTwice({ credentials }, 403), 'double-success');
  t.is(gradeTwice({ credentials, inputs: ['123456'] }, 401), 'double-success');
  t.is(gradeTwice({ inputs: ['123456'] }, 404), 'double-success');
  t.is(gradeTwice({ credentials, cookies: [['session', 'new']] }, 401), 'double-success');
  t.is(gradeTwice({ isSafe: true }, 404), 'double-success');
});

test('a file that a kill leaves unused fails only if it blocks the retry', (t) => {
  const file = { ...change('uploads/*', [{ path: 'uploads/1' }]), noun: 'files' } as const;
  const whole = observe([201], 1);
  const references = [
    { order: [], omits: [0], observe: () => observe([null], 0) },
    { order: [0], omits: [], observe: () => ({ ...whole, changes: [...whole.changes, file] }) },
  ];
  const killed = { actor: 0, host: 'app1', statementCount: 0, isDown: false };
  const isMild = (status: number) =>
    judge({
      run: { ...observe([{ status: null }], 0), changes: [file], killed, retry: { status, changes: [file] } },
      question: { kind: 'kill' },
      requestLogs: [],
      queriedTables: [],
      references,
      rules: measure(),
      readTables: [],
    }).verdict === 'mild';
  t.deepEqual([201, 401, 409, 500].map(isMild), [true, true, false, false]);
});

test('a duplicate key loses a request, unless it is a lock or the other request does the same work', (t) => {
  const refuse = (status: number, table: string) => ({
    ...observe([status, 200], 1),
    statements: [
      {
        ...write(0, table),
        isCommitted: false,
        result: { summary: '', errorClass: 'duplicate-key' },
      } as const,
    ],
  });
  t.is(grade(refuse(409, 'counts'), 200, 200, 2), 'refusal');
  t.is(grade(refuse(409, 'locks'), 200, 200, 2), 'mild refusal');
  t.is(grade(refuse(400, 'counts'), 200, 200, 1), 'refusal');
  for (const status of [425, 429]) {
    t.is(grade(refuse(status, 'counts'), 200, 200, 1), 'mild refusal');
    t.is(grade(refuse(status, 'counts'), 200, 200, 2), 'refusal');
  }
  const run = refuse(409, 'counts');
  const logged = {
    ...run,
    statements: [...run.statements, write(0, 'audit')],
    changes: [...run.changes, change('audit', [{ status: 409 }])],
  };
  t.is(grade(logged, 200, 200, 1), 'mild refusal');
});

test('a killed job may repeat a message, but not lose one, or repeat an item that a request queries', (t) => {
  const queue = (...items: string[]) => ({
    ...observe([201], 1),
    changes: [change('topic', [{ items }], [], { isQueue: true })],
  });
  const references = [{ order: [0], omits: [], observe: () => queue('a', 'b') }];
  const getVerdict = (run: Observation, ...queriedTables: string[]) =>
    judge({
      run,
      question: { kind: 'job-kill' },
      references,
      rules: measure(),
      readTables: ['topic'],
      queriedTables,
      requestLogs: [],
    }).verdict;
  t.is(getVerdict(queue('a', 'a', 'b')), 'mild');
  t.is(getVerdict(queue('a', 'b', 'z')), 'wrong');
  t.is(getVerdict(queue('a', 'a', 'a')), 'wrong');
  t.is(getVerdict(queue('a', 'a', 'b'), 'topic'), 'wrong');
});

test('a GET that uses up a link is refused in turn, also with status 200', (t) => {
  const granted = { isSafe: true, body: { token: 'signed' } };
  t.is(
    grade(observe([granted, granted], 1), granted, { isSafe: true, body: { error: 'used' } }, 1),
    'double-success',
  );
});

/** Judges two copies that both get `reply`, and change or remove the row 7 just as they do in turn. */
function judgeRow(
  before: object,
  after: object | null,
  reply: Reply,
  second: Reply,
  { first = reply, isBatched = false } = {},
) {
  const old = { id: 7, ...before };
  const changes = [change('rows', after ? [{ ...old, ...after }] : [], [old], { key: ['id'] })];
  const toRun = (replies: Reply[]) => ({ ...observe(replies, 0), changes });
  const run = toRun([reply, reply]);
  return judge({
    run,
    question: { kind: 'overlap', listBatched: () => (isBatched ? [run] : []) },
    references: [
      { order: [0, 1], omits: [], observe: () => toRun([first, second]) },
      { order: [1, 0], omits: [], observe: () => toRun([second, first]) },
      { order: [0], omits: [1], observe: () => toRun([first, null]) },
      { order: [1], omits: [0], observe: () => toRun([null, first]) },
    ].map((one) => ({
      ...one,
      observe: () => ({ ...one.observe(), statements: [write(one.order[0] ?? 0, 'rows')] }),
    })),
    rules: measure(),
    readTables: ['rows'],
    queriedTables: [],
    requestLogs: [],
  }).verdict;
}

const NOW = '2020-01-01 00:00:05';
const TOKEN = 'c2f1a9d07be34856';
const SIGNED_IN = { credentials: ['Bearer s3ss10n-of-ann'] };
const sending = (input: string) => ({ named: ['7', input], inputs: [input] });

test('a claim that succeeds twice fails, and a DELETE with the same effect is mild', (t) => {
  const before = { available: true, at: null, by: null, status: 'open' };
  const reply = { ...SIGNED_IN, named: ['7'] };
  for (const after of [{ available: false }, { at: NOW }, { by: 1 }, { by: 2 }, { status: 'deleted' }, null])
    for (const refusal of [302, 400, 403, 404, 409, 410]) {
      t.is(judgeRow(before, after, reply, refusal), 'wrong');
      t.is(judgeRow(before, after, { ...reply, isDelete: true }, refusal), 'mild');
    }
});

test('a code in a path or from an earlier response must not be used twice', (t) => {
  for (const credentials of [[], [TOKEN], SIGNED_IN.credentials, [...SIGNED_IN.credentials, TOKEN]])
    for (const refusal of [401, 403, 404])
      t.is(judgeRow({ code: TOKEN }, null, { credentials, named: [TOKEN] }, refusal), 'wrong');
});

test('a DELETE may name its row by a number or a slug, and return it', (t) => {
  const body = { slug: 'tea', title: 'On tea' };
  t.is(judgeRow({ item: 1234 }, null, { isDelete: true, ...sending('1234') }, 404), 'mild');
  t.is(judgeRow(body, null, { isDelete: true, named: ['posts', 'tea'], body }, 404), 'mild');
  t.is(judgeRow(body, null, { isDelete: true, named: ['tea', 'oldest'], body }, 404), 'wrong');
});

test('a logout may mark its session, and be refused with 403 or a redirect', (t) => {
  const clearing = { credentials: ['sid=abc'], content: [['set-cookie', 'sid']] } as const;
  for (const refusal of [401, 403, 302]) {
    t.is(judgeRow({ token: 's3ss10n-of-ann', at: null }, { at: NOW }, SIGNED_IN, refusal), 'mild');
    t.is(judgeRow({ hash: TOKEN, at: null }, { at: NOW }, clearing, refusal), 'mild');
  }
});

test('turning a flag or replaying a code is no mere edit', (t) => {
  const putting = (value: string) => ({ ...sending(value), isEdit: true }) as const;
  t.is(judgeRow({ state: 'free' }, { state: 'taken' }, sending('taken'), 409), 'wrong');
  t.is(judgeRow({ shelf: 1 }, { shelf: 2 }, putting('2'), 409), 'mild');
  t.is(judgeRow({ shelf: 1 }, { shelf: 2 }, putting('2'), 403), 'wrong');
  t.is(judgeRow({ taken: 'f' }, { taken: 't' }, putting('true'), 409), 'wrong');
  t.is(judgeRow({ taken: 0 }, { taken: 1 }, putting('true'), 409), 'wrong');
  t.is(judgeRow({ free: 't' }, { free: 'f' }, putting('false'), 409), 'wrong');
  t.is(judgeRow({ last: 111111 }, { last: 123456 }, putting('123456'), 400), 'wrong');
});

test('a response that repeats its key still hands out its other values', (t) => {
  const reply = (value: unknown) => ({ named: ['7'], body: { id: 7, value } });
  t.is(judgeRow({ secret: 'honey' }, null, reply('honey'), 404), 'wrong');
  t.is(judgeRow({ next: 41 }, { next: 43 }, reply(41), reply(42)), 'wrong');
});

test('a total that equals another column is not handed out', (t) => {
  const reply = (likes: number) => ({ body: { ok: true, likes } });
  t.is(judgeRow({ likes: 0, author: 2 }, { likes: 2 }, reply(2), reply(2), { first: reply(1) }), 'mild');
});

test('a later job does not excuse two successes where every order refuses one', (t) =>
  t.is(judgeRow({ used: false }, { used: true }, 202, 409, { isBatched: true }), 'wrong'));

test('jobs overlap if they read one row with different statements', (t) => {
  const row = [{ name: 'wallets', where: [] }];
  const read = (summary: string) => ({ ...write(0, 'wallets'), summary, reads: row, writes: [] });
  const update = { ...read('update'), reads: [], writes: row };
  t.true(haveOverlapped([read('a'), read('b'), update, update]));
  t.false(haveOverlapped([read('a'), update, read('b'), update]));
});

test('a request queries a list that it takes from, but not one that it appends to', (t) => {
  const named = { ...write(0, 'list'), isAwaited: true };
  const script = { ...named, tables: { reads: [], writes: [], isUnknown: true } };
  const [short, long] = [[{ items: ['b'] }], [{ items: ['a', 'b'] }]];
  for (const statements of [[named], [script]]) {
    t.deepEqual(listQueried({ statements, changes: [change('list', short, long)] }), ['list']);
    t.deepEqual(listQueried({ statements, changes: [change('list', long, short)] }), []);
  }
});

test('a signed link has a plausible time, and a token that is stored nowhere else', (t) => {
  const isSigned = (query: string, hasColumn = false) => {
    const toLink = (token: string) => `/invite?token=${token}&${query}`;
    const toRun = (given: string, kept = given) => ({
      ...observe([{ body: { link: toLink(given) } }], 0),
      changes: [change('invites', [{ link: toLink(kept), token: hasColumn ? kept : null }])],
    });
    const toTables = ({ changes, responses }: Observation) => [
      ...changes,
      ...responses.flatMap((one) => (one ? [toResponseTable(one)] : [])),
    ];
    const other = '9e4b7a31d05cf862';
    const rules = measure(toTables(toRun(TOKEN)), toTables(toRun(other)));
    return listLostValues(toRun(TOKEN, other), [() => toRun(TOKEN)], rules)[0]?.isSignedLink;
  };
  t.true(isSigned('expires=1577840400'));
  t.false(isSigned('expires=1577840400', true));
  t.false(isSigned('phone=5551234567'));
  t.false(isSigned('phone=2125551234'));
});

test('an amount of 1 that is added to its column is no version', (t) => {
  const run = { ...observe([200], 0), changes: [change('items', [{ n: 2 }], [{ n: 1 }])] };
  t.deepEqual(listVersions(run, [['n', '1']]), ['n']);
  t.deepEqual(
    listVersions({ ...run, statements: [{ ...write(0, 'items'), addsTo: ['n'] }] }, [['n', '1']]),
    [],
  );
});
