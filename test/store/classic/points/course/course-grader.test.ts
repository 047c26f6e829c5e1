import test from 'ava';
import type { ClassicTestcaseKind } from '../../../../../src/store/classic/points/subject.ts';
import type { ExampleLog } from '../example-logs.ts';
import {
  createLog,
  deleteLog,
  failure,
  joining,
  logWithFailures,
  membershipLog,
  removal,
} from '../example-logs.ts';
import { atEnd, change, type Fault, twice, without } from '../log-faults.ts';
import { countLines } from './count-lines.ts';

function pointsOf(subject: ClassicTestcaseKind, log: ExampleLog): readonly number[] {
  return countLines(subject, log.join('\n')).rows.map(({ earned }) => earned);
}

const SINGLE = membershipLog(10, [7]);
const MULTI = membershipLog(10, [3, 4, 5, 6, 7]);
const CREATE = createLog(10);
const DELETE = deleteLog(10);
const READ = logWithFailures('read');
const UPDATE = logWithFailures('update');

const RIGHT: readonly (readonly [ClassicTestcaseKind, ExampleLog, readonly number[]])[] = [
  ['single-failure', SINGLE, [10, 10, 10]],
  ['multi-failure', MULTI, [10, 10, 10]],
  ['lossy-single-failure', SINGLE, [15, 15]],
  ['create', CREATE, [3]],
  ['delete', DELETE, [3, 4]],
  ['read', READ, [3, 9, 9, 10, 6, 3]],
  ['update', UPDATE, [3, 9, 9, 10, 6, 3]],
];

for (const [subject, log, points] of RIGHT) {
  test(`a ${subject} log as it should be earns ${points.join(' + ')} from the course`, (t) => {
    t.deepEqual(pointsOf(subject, log), points);
  });
}

const changeAll =
  (part: string, from: string | RegExp, to: string): Fault =>
  (log) =>
    log.map((line) => (line.includes(part) ? line.replace(from, to) : line));
const REMOVED = '4.0.0.0:0 [121] Node 7.0.0.0:0 removed';
const COPIED = '6.0.0.0:0 [160] server: create success at time 160, transID=-1, key=key07, value=value7';

/** A rule of docs/reference/grading.md: what a log has, and what it earns. */
const RULES: readonly (readonly [string, ClassicTestcaseKind, ExampleLog, Fault, readonly number[]])[] = [
  [
    'a removal long after tick 125 counts',
    'single-failure',
    SINGLE,
    change(REMOVED, '121', '300'),
    [10, 10, 10],
  ],
  [
    'a removal before messages are lost counts',
    'lossy-single-failure',
    SINGLE,
    change(REMOVED, '121', '30'),
    [15, 15],
  ],
  [
    'a node removed twice is as good as once',
    'single-failure',
    SINGLE,
    atEnd(removal(4, 7, 140), removal(4, 7, 150)),
    [10, 10, 10],
  ],
  ['a failed node may come back', 'single-failure', SINGLE, atEnd(joining(4, 7, 130)), [10, 10, 10]],
  ['a missing removal costs completeness', 'single-failure', SINGLE, without(REMOVED), [10, 0, 10]],
  [
    'a removal of a live node costs accuracy',
    'single-failure',
    SINGLE,
    atEnd(removal(4, 5, 200)),
    [10, 10, 0],
  ],
  ['a missing join costs the joins', 'single-failure', SINGLE, without('joined', 5), [0, 10, 10]],
  [
    'a program may log that each node joined itself',
    'single-failure',
    SINGLE,
    atEnd(...SINGLE.slice(0, 20).map((_, node) => joining((node % 10) + 1, (node % 10) + 1, 3))),
    [10, 10, 10],
  ],
  [
    'without a failure neither claim about removals is earned',
    'single-failure',
    SINGLE,
    without('failed'),
    [10, 0, 0],
  ],
  [
    'two failures instead of one leave open which is meant',
    'single-failure',
    SINGLE,
    atEnd(failure(2, 100)),
    [10, 0, 0],
  ],
  [
    'of several failed nodes each earns its share',
    'multi-failure',
    MULTI,
    without('8.0.0.0:0 [121] Node 3.0.0.0:0'),
    [10, 8, 2],
  ],
  [
    'of several failed nodes none may be removed twice',
    'multi-failure',
    MULTI,
    atEnd(removal(1, 3, 140)),
    [10, 10, 2],
  ],
  [
    'one removal too many costs accuracy for all',
    'multi-failure',
    MULTI,
    atEnd(removal(1, 2, 200)),
    [10, 10, 0],
  ],
  ['a copy made later counts as a create', 'create', CREATE, atEnd(COPIED), [0]],
  [
    'a create that one replica does not log costs the points',
    'create',
    CREATE,
    without('server: create'),
    [0],
  ],
  ['a log in which nothing is created earns nothing', 'create', SINGLE, (log) => log, [0]],
  [
    'a coordinator that does not refuse invalidKey costs a delete its points',
    'delete',
    DELETE,
    without('coordinator: delete fail'),
    [3, 0],
  ],
  ['a copy made after a failure takes no points', 'read', READ, atEnd(COPIED), [3, 9, 9, 10, 6, 3]],
  [
    'a coordinator that does not refuse invalidKey is not missed in a read',
    'read',
    READ,
    without('coordinator: read fail', 1),
    [3, 9, 9, 10, 6, 3],
  ],
  [
    'a coordinator that logs an empty value is missed only where two replicas are left',
    'read',
    READ,
    changeAll('coordinator: read success', /value=.*/, 'value='),
    [3, 0, 9, 10, 6, 3],
  ],
  [
    'a read that one of three replicas does not answer counts',
    'read',
    READ,
    without('server: read success'),
    [3, 9, 9, 10, 6, 3],
  ],
  [
    'a failure that is told twice costs its points',
    'read',
    READ,
    twice('coordinator: read fail'),
    [3, 9, 0, 10, 6, 3],
  ],
  [
    'a copy of an update after a failure counts as an update',
    'update',
    UPDATE,
    atEnd('9.0.0.0:0 [200] server: update success at time 200, transID=-1, key=key01, value=newValue'),
    [3, 0, 9, 10, 6, 3],
  ],
  [
    'an act whose successor is missing earns nothing',
    'read',
    READ,
    (log) => log.filter((line) => !/\[(27|28)\d\]/.test(line)),
    [3, 9, 0, 0, 0, 0],
  ],
];

for (const [rule, subject, log, fault, points] of RULES) {
  test(`by the counts of the course ${rule}`, (t) => {
    t.deepEqual(pointsOf(subject, fault(log)), points);
  });
}

test('whoever removed a node twice is named', (t) => {
  const seenIn = (log: ExampleLog): string | undefined =>
    countLines('multi-failure', log.join('\n')).rows[2]?.seen;
  t.is(seenIn(atEnd(removal(1, 3, 140))(MULTI)), '1.0.0.0:0 removed 3.0.0.0:0 twice');
  t.is(seenIn(atEnd(removal(1, 3, 140), removal(1, 3, 150))(MULTI)), '1.0.0.0:0 removed 3.0.0.0:0 3 times');
  t.is(seenIn(without('8.0.0.0:0 [121] Node 3.0.0.0:0')(MULTI)), '24 removals instead of 25');
});

test('a log without its first lines loses no points for them', (t) => {
  for (const [subject, log, points] of RIGHT) t.deepEqual(pointsOf(subject, log.slice(20)), points);
});

test('a smaller group than was assigned earns no joins, a larger one is taken as it is', (t) => {
  t.deepEqual(pointsOf('single-failure', membershipLog(4, [3])), [0, 0, 10]);
  t.is(countLines('single-failure', membershipLog(4, [3]).join('\n'), 4).earned, 30);
  t.deepEqual(pointsOf('single-failure', membershipLog(12, [3])), [10, 10, 10]);
});

/** What a log has, the row that loses its points, and the end of the reason. */
const REASONS: readonly (readonly [string, Fault, number, string])[] = [
  [
    'a timestamp in the values of replicas is no reason',
    (log) => changeAll('server: read success', /$/, ':101:0')(without('[177] coordinator')(log)),
    1,
    'the coordinator, 1.0.0.0:0, logs no result',
  ],
  [
    'an unknown key is quoted',
    changeAll('[176] server', 'key00', 'key0'),
    1,
    'has another key instead of key00, and so does 1 more: "2.0.0.0:0 [176] server: read success at time 176, transID=101, key=key0, value=value0"',
  ],
  [
    'a late decision is quoted',
    changeAll('[227] coordinator', /227/g, '280'),
    2,
    'comes after the next operation, at tick 275: "1.0.0.0:0 [280] coordinator: read fail at time 280, transID=102, key=key00"',
  ],
  [
    'of two empty keys in one tick, the transaction decides',
    (log) => changeAll('[287] coordinator', /key=.*/, 'key=')(without('9.0.0.0:0 [286]')(log)),
    5,
    'has an empty key instead of invalidKey: "1.0.0.0:0 [287] coordinator: read fail at time 287, transID=105, key="',
  ],
];

for (const [title, fault, row, reason] of REASONS)
  test(`in the reason for lost points, ${title}`, (t) => {
    t.is(countLines('read', fault(READ).join('\n')).rows[row]?.seen.slice(-reason.length), reason);
  });
