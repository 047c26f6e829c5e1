import test from 'ava';
import type { Json } from '../../src/base/lib/json.ts';
import { addRecord } from '../../src/check/formats/record.ts';
import { EventTable } from '../../src/check/history/event-table.ts';
import type { RawRecord } from '../../src/check/history/field-names.ts';
import { HistoryError } from '../../src/check/history/history-error.ts';
import { judgeEvents } from '../../src/check/judge-events.ts';
import type { CheckOptions, HistoryCheckResult } from '../../src/check/judged-events.ts';

function judge(records: readonly RawRecord[], options?: CheckOptions): HistoryCheckResult {
  const table = new EventTable();
  for (const [i, record] of records.entries()) addRecord(table, record, i + 1);
  return judgeEvents(table, options);
}

/** An operation that nothing overlaps. */
const done = (
  f: string,
  value: Json | undefined,
  found: Json | undefined = value,
  process = 0,
  key?: string,
): readonly RawRecord[] =>
  (
    [
      ['invoke', value],
      ['ok', found],
    ] as const
  ).map(([type, held]) => ({
    type,
    process,
    f,
    ...(key === undefined ? {} : { key }),
    ...(held === undefined ? {} : { value: held }),
  }));

const kindOf = (records: readonly RawRecord[], options?: CheckOptions) =>
  judge(records, options).verdict.kind;

test('tuples of independent tests are keys, and errors in their place no values', (t) => {
  const history = [
    ...done('write', [1, 5]),
    ...done('read', [1, null], [1, 5]),
    ...done('cas', [2, [null, 7]]),
    { type: 'invoke', process: 1, f: 'write', value: [2, 9] },
    { type: 'info', process: 1, f: 'write', value: 'timed-out' },
    ...done('read', [2, null], [2, 7]),
  ];
  const { keys, verdict } = judge(history);
  t.deepEqual([keys, verdict.kind], [2, 'holds']);
});

test('the keys that transactions and operations on several registers name are counted', (t) => {
  const txn = (verb: string, key: Json, object?: string) =>
    done('txn', [[verb, key, 1]], undefined, 0, object);
  const histories = [
    [...txn('append', 'x'), ...txn('append', 'y')],
    [...txn('w', 1), ...txn('w', 2), ...txn('r', 1)],
    [...txn('w', 'x', 'a'), ...txn('w', 'x', 'b')],
    [...done('write', { x: 1 }), ...done('read', null, { x: 1, y: null })],
  ];
  t.deepEqual(
    histories.map((history) => judge(history)).map(({ model, keys }) => `${model} ${keys}`),
    ['list-append 2', 'rw-register 2', 'rw-register 2', 'multi-register 2'],
  );
});

test('pairs that may be keys or values are asked for, and the answer counts', (t) => {
  const history = [...done('write', [1, 5]), ...done('write', [2, 6]), ...done('read', undefined, [1, 5])];
  const error = t.throws(() => judge(history), { instanceOf: HistoryError });
  t.is(error.line, 6);
  t.regex(error.problem, /--independent\).*--no-independent/);
  t.is(kindOf(history, { independent: true }), 'holds');
  t.is(kindOf(history, { independent: false }), 'broken');
});

test('a pair that a compare-and-set brings along is no key', (t) => {
  const { keys, verdict } = judge([...done('write', 1), ...done('cas', [1, 2]), ...done('read', null, 2)]);
  t.deepEqual([keys, verdict.kind], [1, 'holds']);
});

test('a register begins with what the first reads found, which is said, unless a write was over before', (t) => {
  const found = judge([...done('read', null, 0), ...done('write', 5), ...done('read', null, 5)]);
  t.deepEqual(
    [found.verdict.kind, found.notes],
    [
      'holds',
      ['every key is assumed to start as 0, which the first reads found (--initial null starts them empty)'],
    ],
  );
  t.is(kindOf([...done('write', 5), ...done('read', null, 0)]), 'broken');
  t.is(kindOf([...done('read', null, 0)], { initial: 1 }), 'broken');
  t.is(kindOf([...done('read', null, 0)], { initial: null }), 'broken');
  t.is(kindOf(done('get', null, 0, 0, 'k'), { initial: null }), 'broken');
  t.is(kindOf(done('get', null, null, 0, 'k'), { initial: null }), 'holds');
  t.is(kindOf([...done('cas', [0, 4]), ...done('read', null, 4)]), 'holds');
});

test('another value that reads found before any write is only a guess, unless it is said to be there', (t) => {
  const oneRead = [...done('read', null, 3), ...done('write', 5)];
  t.deepEqual(judge(oneRead).verdict, {
    kind: 'undecided',
    why: 'a read found 3 before any write of it; if it was there from the start, say so (--initial 3)',
  });
  t.is(kindOf(oneRead, { initial: 3 }), 'holds');
  t.is(kindOf(oneRead, { initial: null }), 'broken');
  t.is(kindOf([...done('read', null, 3), ...oneRead]), 'undecided');
  const failed = [
    { type: 'invoke', process: 1, f: 'write', value: 3 },
    { type: 'fail', process: 1, f: 'write', value: 3 },
  ];
  t.like(judge([...failed, ...done('read', null, 3), ...oneRead]).verdict, {
    kind: 'broken',
    why: 'a read returned the value of a write that failed',
  });
});

test('one key of many does not begin with what one read found there', (t) => {
  const written = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'].flatMap((key) => done('write', 1, 1, 0, key));
  const reads = written.map((event) => ({ ...event, f: 'read' }));
  const zeros = ['p', 'q'].flatMap((key) => done('read', null, 0, 0, key));
  const phantoms = [...done('read', null, 7, 0, 'z'), ...done('read', null, 7, 0, 'z')];
  t.is(kindOf([...written, ...reads, ...zeros]), 'holds');
  for (const history of [phantoms, [...phantoms, ...zeros]])
    t.is(kindOf([...written, ...reads, ...history]), 'undecided');
});

test('keys may begin with a value each if that is asked for', (t) => {
  const history = [
    ...done('read', null, 1, 0, 'a'),
    ...done('read', null, 2, 0, 'b'),
    ...done('write', 1, 1, 0, 'b'),
    ...done('read', null, 1, 0, 'b'),
  ];
  t.is(kindOf(history), 'undecided');
  t.is(kindOf(history, { initialFromReads: true }), 'holds');
  const broken = judge([...history, ...done('read', null, 2, 0, 'b')]).verdict;
  t.like(broken, { kind: 'broken', why: 'a read returned 2 after 1 had taken its place' });
  t.deepEqual(broken.kind === 'broken' && broken.rows?.operations.map(({ observed }) => observed), [
    undefined,
    2,
  ]);
  t.is(kindOf([...history, ...done('read', null, null, 0, 'c')], { initialFromReads: true }), 'holds');
});

test('a store whose keys were there before is one of registers', (t) => {
  const history = [
    ...done('get', null, 'x', 0, 'a'),
    ...done('get', null, 'x', 0, 'a'),
    ...done('put', 'y', null, 0, 'a'),
    ...done('get', null, 'y', 0, 'a'),
  ];
  t.is(kindOf(history), 'undecided');
  t.is(kindOf(history, { initial: 'x' }), 'holds');
  t.is(kindOf(history, { initial: 'z' }), 'broken');
});

test('null and the empty text from a get mean that nothing was found, also where they were put', (t) => {
  for (const missing of [null, '']) {
    const found = (value: Json) => done('get', null, value, 0, 'k');
    const put = (value: Json) => done('put', value, value, 0, 'k');
    t.is(kindOf([...found(missing), ...put('x'), ...found('x')]), 'holds');
    t.is(kindOf([...found(missing), ...put(missing), ...found(missing)]), 'holds');
    t.is(kindOf([...put('x'), ...found(missing)]), 'broken');
  }
});

test('a history whose gets leave out what is not there has null and the empty text as values', (t) => {
  const missing = done('get', null, undefined, 0, 'k').map(({ value: _, ...rest }) => rest);
  t.is(kindOf([...missing, ...done('put', null, null, 0, 'k'), ...done('get', null, null, 0, 'k')]), 'holds');
  t.is(kindOf([...missing, ...done('get', null, null, 0, 'k')]), 'broken');
});

test('absent names any other answer for nothing found', (t) => {
  const missing = done('get', null, 'none', 0, 'k');
  t.is(kindOf([...missing, ...done('delete', null, null, 0, 'k')], { absent: 'none' }), 'holds');
  t.is(kindOf([...missing, ...done('update', 'x', null, 0, 'k')], { absent: 'none' }), 'broken');
});

test('times that go back are said, and count where they are asked to', (t) => {
  const at = (records: readonly RawRecord[], ...times: readonly number[]) =>
    records.map((record, i) => ({ ...record, time: times[i] ?? 0 }));
  const history = [...at(done('read', null, 1, 1), 30, 40), ...at(done('write', 1), 10, 20)];
  const byLine = judge(history);
  t.regex(byLine.notes.join(), /line 3 is earlier than a line above it.*--sort-by-time/);
  t.is(kindOf(history, { sortByTime: true, initial: 0 }), 'holds');
  t.is(kindOf(history, { initial: 0 }), 'broken');
  t.throws(() => judge(done('write', 1), { sortByTime: true }), {
    message: /no time; sorting by time needs one on every line/,
  });
});

test('an unpaired event suggests sorting by time only if times go back', (t) => {
  const write = { process: 0, f: 'write', value: [null, 1] };
  const read = { type: 'invoke', process: 1, f: 'read', value: [null, null], time: 5 };
  const judgeWithOkAt = (time: number) => () => judge([read, { ...write, type: 'ok', time }]);
  t.throws(judgeWithOkAt(4), { message: /--sort-by-time/ });
  t.throws(judgeWithOkAt(6), { message: /expected an invoke before it$/ });
});

test('what happens at one time overlaps, as far as each client waits for its answers', (t) => {
  const operation = (client: number, op: string, value: Json, call: number, end: number): RawRecord =>
    op === 'read'
      ? { client, op, output: value, call, return: end }
      : { client, op, value, call, return: end };
  t.is(kindOf([operation(0, 'write', 1, 0, 5), operation(1, 'read', null, 5, 9)]), 'holds');
  t.is(kindOf([operation(0, 'write', 1, 0, 5), operation(1, 'read', null, 6, 9)]), 'broken');
  t.is(
    kindOf([
      operation(0, 'write', 1, 5, 5),
      operation(0, 'write', 2, 5, 5),
      operation(1, 'read', 1, 5, 5),
      operation(1, 'read', null, 5, 5),
    ]),
    'holds',
  );
});

test('operations with times may be unordered, overlap within a client, and never return', (t) => {
  const history: readonly RawRecord[] = [
    { ClientId: 0, Input: { Op: 0, Key: 'x', Value: '' }, Output: { Value: 'ab' }, Call: 40, Return: 50 },
    { ClientId: 0, Input: { Op: 1, Key: 'x', Value: 'a' }, Output: { Value: '' }, Call: 0, Return: 30 },
    { ClientId: 0, Input: { Op: 2, Key: 'x', Value: 'b' }, Call: 10, Return: null },
  ];
  const { model, operations, verdict } = judge(history);
  t.deepEqual([model, operations, verdict.kind], ['kv', 3, 'holds']);
});

test('the verbs of others are understood, and a store may be read and written', (t) => {
  t.is(judge([...done('W', 1), ...done('r', null, 1)]).model, 'register');
  t.is(judge([...done('compare-and-set', [null, 1]), ...done('Read', null, 1)]).model, 'cas-register');
  t.is(
    judge([
      ...done('SET', 1, null, 0, 'k'),
      ...done('GET', null, 1, 0, 'k'),
      ...done('del', null, null, 0, 'k'),
    ]).model,
    'kv',
  );
});

test('a store may be compared and set, also where nothing was', (t) => {
  const history = [
    ...done('get', null, null, 0, 'k'),
    ...done('cas', [null, 1], null, 0, 'k'),
    ...done('get', null, 1, 0, 'k'),
  ];
  t.like(judge(history), { model: 'kv', verdict: { kind: 'holds' } });
  t.is(kindOf([...history, ...done('cas', [2, 3], null, 0, 'k')]), 'broken');
});

test('words that only an info has do not change the model', (t) => {
  const history = [
    { type: 'invoke', process: 0, f: 'write', value: 1 },
    { type: 'info', process: 0, f: 'crash' },
    ...done('read', null, 1, 1),
  ];
  t.like(judge(history), { model: 'register', operations: 2, verdict: { kind: 'holds' } });
});

test('a stale read is named, with the operations and lines that show it', (t) => {
  const { verdict } = judge([
    ...done('write', 1),
    ...done('write', 2),
    ...done('read', null, 2),
    ...done('read', null, 1),
  ]);
  t.like(verdict, {
    kind: 'broken',
    anomaly: 'stale read',
    why: 'a read returned 1 after 2 had taken its place',
  });
  t.deepEqual(verdict.kind === 'broken' && verdict.operations.map(({ line }) => line), [1, 3, 7]);
});

test('a history without an answer proves nothing, and one of writes alone says that nothing was read', (t) => {
  const open = { type: 'info', process: 1 } as const;
  const failed = { type: 'fail', process: 1 } as const;
  const write = { type: 'invoke', process: 1, f: 'write', value: 1 } as const;
  const read = { type: 'invoke', process: 1, f: 'read' } as const;
  t.deepEqual(judge([write, open, read, failed]).verdict, {
    kind: 'undecided',
    why: 'no operation ended ok, so there is nothing to check',
  });
  t.deepEqual(judge([...done('write', 1), read, failed]).verdict, {
    kind: 'undecided',
    why: 'no read ended ok, so the writes cannot be checked',
  });
  t.deepEqual(judge(done('write', 1)).verdict, {
    kind: 'undecided',
    why: 'nothing was read, so the writes cannot be checked',
  });
  t.deepEqual(judge([...done('write', 1), ...done('read', null, 1)]).notes, []);
  t.is(kindOf([{ type: 'invoke', process: 1, f: 'acquire' }, open]), 'undecided');
});

test('what was answered with false did not happen', (t) => {
  t.is(kindOf([...done('acquire', undefined, true, 0), ...done('acquire', undefined, false, 1)]), 'holds');
  t.is(kindOf([...done('acquire', undefined, true, 0), ...done('acquire', undefined, true, 1)]), 'broken');
  const refused = [...done('write', 1), ...done('cas', [5, 6], false), ...done('read', null, 1)];
  t.is(kindOf(refused), 'holds');
  t.is(kindOf([...done('write', 1), ...done('write', false, false), ...done('read', null, 1)]), 'broken');
});

test('a delete may end ok where nothing is, and leaves nothing', (t) => {
  const put = done('put', '1', undefined, 0, 'x');
  const remove = done('delete', undefined, undefined, 0, 'x');
  const get = (value?: Json) => done('get', undefined, value, 1, 'x');
  t.is(kindOf([...remove, ...put, ...get('1')]), 'holds');
  t.is(kindOf([...put, ...remove, ...remove, ...get()]), 'holds');
  t.is(kindOf([...put, ...remove, ...get('1')]), 'broken');
  t.is(kindOf([...put, ...remove, ...remove, ...done('update', '2', undefined, 0, 'x')]), 'broken');
});

test('versions beside the values of etcd are left out, which is said', (t) => {
  const history = (found: number) => [
    ...done('write', [0, [null, 4]], [0, [1, 4]]),
    ...done('read', [0, [null, null]], [0, [1, 4]]),
    ...done('cas', [0, [null, [4, 2]]], [0, [2, [4, 2]]]),
    { type: 'invoke', process: 1, f: 'write', value: [0, [null, 9]] },
    { type: 'fail', process: 1, f: 'write', value: [0, [null, 9]] },
    ...done('read', [0, [null, null]], [0, [2, found]]),
  ];
  const { verdict, notes } = judge(history(2));
  t.is(verdict.kind, 'holds');
  t.regex(notes.join(), /^values are read as \[version, value\]/);
  t.is(kindOf(history(4)), 'broken');
});

test('only the final reads of a counter count where a history has them', (t) => {
  const earlyRead = done('read', null, 0);
  const final = (found: number) => done('read', null, found).map((event) => ({ ...event, 'final?': true }));
  const { verdict, notes } = judge([...done('add', 3), ...earlyRead, ...final(3)]);
  t.is(verdict.kind, 'holds');
  t.regex(notes.join(), /^only final reads are checked/);
  t.is(kindOf([...done('add', 3), ...earlyRead, ...final(3)], { model: 'counter' }), 'broken');
  t.is(kindOf([...done('add', 3), ...earlyRead, ...final(2)]), 'broken');
  t.is(kindOf([...done('add', 3), ...earlyRead]), 'broken');
});

test('a broadcast adds to a set, and locks are locked and unlocked', (t) => {
  const sent = [...done('broadcast', 1), ...done('broadcast', 2)];
  t.is(kindOf([...sent, ...done('read', null, [1, 2])]), 'holds');
  t.is(kindOf([...sent, ...done('read', null, [1, 2]), ...done('read', null, [1])]), 'broken');
  const locked = done('lock', undefined);
  t.is(kindOf([...locked, ...done('unlock', undefined), ...done('tryLock', undefined)]), 'holds');
  t.is(kindOf([...locked, ...done('lock', undefined, undefined, 1)]), 'broken');
});

test('push and pop are those of a queue where the model is one, and are asked for otherwise', (t) => {
  const history = [...done('push', 1), ...done('push', 2), ...done('pop', undefined, 2)];
  t.is(kindOf(history, { model: 'fifo-queue' }), 'broken');
  t.is(kindOf(history, { model: 'unordered-queue' }), 'holds');
  const error = t.throws(() => judge(history), { instanceOf: HistoryError });
  t.regex(error.problem, /^push may be that of a queue or a stack; name the model, such as fifo-queue/);
});
