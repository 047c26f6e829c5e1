import test from 'ava';
import { key as keyNamed } from '../../../src/base/model/ids.ts';
import type { ExpectedAnswer, Level } from '../../../src/base/model/operation.ts';
import { identifyRow } from '../../../src/runner/explain/identity/failures.ts';
import { Judge, type JudgedRun, judge } from '../../../src/runner/run/judge.ts';
import type { Expectation } from '../../../src/scenario/expectation.ts';
import type { RareEvent } from '../../../src/sim/trace/event.ts';
import { parseOperation } from '../../check/trace/trace-events.ts';
import {
  acknowledgedWrite,
  decided,
  judged,
  replied,
  requested,
} from '../../store/checks/operation-events.ts';
import { copy, surveyed, surveyedCopies } from '../../store/checks/survey-events.ts';
import { createScenario, expectToHold } from './drills.ts';

/** The ring gives the key its replicas in this order. */
const KEPT_COPY = copy('a 5@n1', [3, 2, 1]);
const KEPT_WRITE = [
  ...acknowledgedWrite(0, 'put a', '5@n1'),
  ...[1, 2, 3].map((node) => surveyed(node, [KEPT_COPY])),
];
const LOST_WRITE = [...acknowledgedWrite(0, 'put a', '5@n1'), surveyed(1, [])];
const ALWAYS = ['one-outcome', 'unique-versions', 'no-fabricated-value', 'quorum-arithmetic'];

function run(expectations: readonly Expectation[], events: readonly RareEvent[]): JudgedRun {
  return judge(createScenario({ expectations }), events);
}

test('the required checkers run once, whether a scenario names them or not', (t) => {
  t.deepEqual(
    run([], KEPT_WRITE).rows.map(({ checker }) => checker),
    [...ALWAYS, 'register'],
  );
  const claimed = run(expectToHold('unique-versions', 'convergence'), KEPT_WRITE).rows;
  t.deepEqual(
    claimed.map(({ checker }) => checker),
    ['unique-versions', 'convergence', 'one-outcome', 'no-fabricated-value', 'quorum-arithmetic', 'register'],
  );
});

test('copies are only counted after a survey', (t) => {
  const seenIn = (events: readonly RareEvent[]) =>
    run(expectToHold('no-fabricated-value'), events).rows[0]?.seen;
  t.is(seenIn(KEPT_WRITE), '1 operation, 3 copies');
  const write = acknowledgedWrite(0, 'put a', '5@n1');
  t.is(seenIn([...write, requested(1, 'read'), replied(1, 'ok a')]), '2 operations');
  t.is(seenIn(write), 'no value was read or stored');
});

test('a run meets its expectations if every checker returns the expected verdict', (t) => {
  const { met, rows } = run(expectToHold('acknowledged-writes', 'convergence', 'exact-replicas'), KEPT_WRITE);
  t.is(met, 'yes');
  t.true(rows.every((row) => row.met && row.witness === undefined && row.seen !== ''));
});

test('a violated expectation has a witness', (t) => {
  const { met, rows } = run(expectToHold('acknowledged-writes'), LOST_WRITE);
  t.is(met, 'no');
  t.like(rows[0], {
    checker: 'acknowledged-writes',
    verdict: 'broken',
    met: false,
    seen: '1 acknowledged write',
  });
  t.is(rows[0]?.witness?.kind, 'lost');
});

test('a scenario may expect a violation', (t) => {
  const claim = [{ checker: 'acknowledged-writes', wanted: 'broken' }] as const;
  t.is(run(claim, LOST_WRITE).met, 'yes');
  t.is(run(claim, KEPT_WRITE).met, 'no');
});

test('a run is undecided if a checker is, and none is violated', (t) => {
  const { met, rows } = run(expectToHold('no-resurrection'), KEPT_WRITE);
  t.is(met, 'undecided');
  t.like(rows[0], { verdict: 'undecided', met: false, seen: 'no key was deleted for good' });
});

test('a violated expectation outweighs an undecided one', (t) => {
  t.is(run(expectToHold('no-resurrection', 'acknowledged-writes'), LOST_WRITE).met, 'no');
});

const STALE_READ = [
  ...acknowledgedWrite(0, 'put a', '5@n1'),
  requested(1, 'read'),
  judged(1, 'read', 1, undefined, false),
  judged(1, 'read', 2, undefined, false),
  decided(1, 'read', undefined, { success: false }),
  replied(1, 'failed not-found'),
  ...surveyedCopies('a 5@n1'),
];

test('a register is checked by the expected model', (t) => {
  for (const wanted of ['linearizable', 'holds', 'regular']) {
    const { rows, met } = run([{ checker: 'register', wanted }], STALE_READ);
    t.is(met, 'no', wanted);
    t.is(rows[0]?.witness?.events.length, 4, 'the write and the read, begun and ended');
  }
  for (const wanted of ['broken', 'k-atomic'])
    t.is(run([{ checker: 'register', wanted }], STALE_READ).met, 'yes', wanted);
  for (const wanted of ['monotonic reads', 'read your writes'])
    t.is(run([{ checker: 'register', wanted }], STALE_READ).met, 'undecided', 'nobody asked twice');
  t.is(run([{ checker: 'register', wanted: 'sequential' }], STALE_READ).met, 'undecided');
  t.is(run([{ checker: 'register', wanted: 'linearizable' }], []).met, 'undecided');
});

test('each key is checked by the weakest level of its operations', (t) => {
  const verdictOf = (...events: readonly RareEvent[]) =>
    run([{ checker: 'register', wanted: 'promised' }], events).rows[0];
  const at = (level: Level, events: readonly RareEvent[], key = 'k') =>
    events.map(
      (event): RareEvent =>
        event.kind === 'requested'
          ? { ...event, operation: { ...event.operation, level, key: keyNamed(key) } }
          : event,
    );
  const elsewhere = [requested(7, 'put z'), replied(7, 'ok z'), requested(8, 'read'), replied(8, 'ok z')];
  const strict = at('linearizable', STALE_READ);
  t.is(verdictOf(...strict)?.verdict, 'broken');
  t.is(verdictOf(...strict, ...at('one', elsewhere, 'z'))?.verdict, 'broken', 'of another key');
  t.is(verdictOf(...strict, ...at('quorum', elsewhere, 'z'))?.verdict, 'broken', 'of another key');
  const readOnly = [requested(8, 'read'), replied(8, 'ok a')];
  t.is(verdictOf(...strict, ...at('one', readOnly))?.verdict, 'broken', 'a read changes nothing');
  t.like(verdictOf(...at('one', STALE_READ)), {
    verdict: 'undecided',
    vacuous: true,
    seen: 'level one guarantees nothing',
  });
  t.like(
    verdictOf(
      ...at('linearizable', [
        ...acknowledgedWrite(0, 'put a', '5@n1'),
        requested(1, 'read'),
        replied(1, 'ok a'),
      ]),
      ...at('one', elsewhere, 'z'),
    ),
    {
      verdict: 'holds',
      seen: '2 operations, linearizable; 1 key without a guarantee',
    },
  );
});

test('a register without a successful operation is undecided', (t) => {
  const events = [requested(0, 'put a'), replied(0, 'failed unavailable')];
  const [row] = run([{ checker: 'register', wanted: 'linearizable' }], events).rows;
  t.like(row, { verdict: 'undecided', vacuous: true });
});

test('expected values of reads are checked without an expectation of their own', (t) => {
  const verdictOf = (expected: string | null, ...events: readonly RareEvent[]) => {
    const request = {
      kind: 'request',
      at: 9,
      request: 1,
      operation: parseOperation('read'),
      expected,
    } as const;
    const action = expected === null ? ({ ...request, absent: true } as const) : request;
    return judge(createScenario({ actions: [action] }), events).rows[0];
  };
  t.like(verdictOf('a', requested(1, 'read'), replied(1, 'ok a')), { checker: 'expected-reads', met: true });
  t.true(verdictOf(null, requested(1, 'read'), replied(1, 'failed not-found'))?.met);
  const kindOf = (...given: Parameters<typeof verdictOf>) => verdictOf(...given)?.witness?.kind;
  t.is(
    kindOf('a', ...acknowledgedWrite(0, 'put a', '5@n1'), requested(1, 'read'), replied(1, 'ok b')),
    'another value',
  );
  t.is(kindOf('a', requested(1, 'read'), replied(1, 'ok b')), 'not written');
  t.is(kindOf('a', requested(1, 'read'), replied(1, 'failed unavailable')), 'no answer');
  t.is(kindOf(null, requested(1, 'read')), 'no answer');
  t.is(kindOf('a'), 'no answer', 'it was never asked');
});

test('a stated answer and its deadline are checked without an expectation of their own', (t) => {
  const kindOf = (
    expectedAnswer: ExpectedAnswer,
    reply: string | undefined,
    delay: number,
    verb = 'create a',
  ) => {
    const operation = parseOperation(verb);
    const action = { kind: 'request', at: 9, request: 1, operation, expected: null, expectedAnswer } as const;
    const last = reply === undefined ? requested(2, 'read') : replied(1, reply);
    const events = [
      { ...requested(1, verb), tick: 9 },
      { ...last, tick: 9 + delay },
    ] as RareEvent[];
    const { rows } = judge(createScenario({ actions: [action] }), events);
    const row = rows.find(({ checker }) => checker === 'expected-answers');
    return row?.witness?.kind ?? row?.verdict;
  };
  t.is(kindOf({ answer: 'ok', within: 12 }, 'ok a', 12), 'holds');
  t.is(kindOf({ answer: 'ok', within: 12 }, 'ok a', 13), 'a late answer');
  t.is(kindOf({ answer: 'ok' }, 'failed exists', 1), 'failed instead of ok');
  t.is(kindOf({ within: 12 }, 'failed exists', 1), 'holds');
  t.is(kindOf({ answer: 'failed' }, 'failed not-found', 1, 'update a'), 'holds');
  t.is(kindOf({ answer: 'failed' }, 'failed unavailable', 1, 'update a'), 'unavailable instead of failed');
  t.is(kindOf({ within: 12 }, undefined, 13), 'no answer');
  t.is(kindOf({ within: 12 }, undefined, 11), 'undecided');
  t.is(kindOf({ answer: 'ok' }, 'failed not-found', 1, 'update a'), 'not prepared by earlier writes');
});

test('equal failures with other ticks, keys and nodes have the same fingerprint', (t) => {
  const other = LOST_WRITE.map(
    (event): RareEvent => JSON.parse(JSON.stringify(event).replaceAll('"key":"k"', '"key":"z7"')),
  );
  const names = [LOST_WRITE, other].map((events) => {
    const row = run(expectToHold('acknowledged-writes'), events).rows[0];
    return row === undefined ? '' : identifyRow(createScenario(), row).fingerprint;
  });
  t.deepEqual(names, ['acknowledged-writes: lost', 'acknowledged-writes: lost']);
  const undecided = run(expectToHold('no-resurrection'), KEPT_WRITE).rows[0];
  t.is(
    undecided === undefined ? '' : identifyRow(createScenario(), undecided).fingerprint,
    'no-resurrection: undecided',
  );
});

test('the judge returns the events that clients see', (t) => {
  const of = new Judge(createScenario());
  const lines = KEPT_WRITE.flatMap((event) => of.add(event) ?? []);
  t.deepEqual(
    lines.map(({ type }) => type),
    ['invoke', 'ok'],
  );
  t.is(of.history().size, 1);
});
