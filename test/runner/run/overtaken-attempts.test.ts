import test from 'ava';
import { judge } from '../../../src/runner/run/judge.ts';
import type { RareEvent } from '../../../src/sim/trace/event.ts';
import { acknowledgedWrite, decided, replied, requested } from '../../store/checks/operation-events.ts';
import { createScenario, expectToHold } from './drills.ts';

/** An attempt of the write of `a`. The retry is request 0, and the first attempt request 1. */
function attempt(id: 0 | 1, outcome: string, version?: string): readonly RareEvent[] {
  const events = [
    requested(id, 'put a'),
    ...(version ? [decided(id, 'put a', version)] : []),
    replied(id, outcome),
  ];
  const token = { id: 'token', repeated: id === 0 };
  return events.map((event) =>
    event.kind === 'requested' ? { ...event, operation: { ...event.operation, token } } : event,
  );
}

function listBroken(...events: readonly (readonly RareEvent[])[]): readonly string[] {
  const expectations = expectToHold('idempotency', 'register', 'unique-versions');
  const { rows } = judge(createScenario({ expectations }), [
    ...events.flat(),
    requested(9, 'read'),
    replied(9, 'ok a'),
  ]);
  return rows.slice(0, expectations.length).flatMap(({ checker, witness }) => (witness ? [checker] : []));
}

test('a write may take effect by either of its attempts', (t) => {
  t.deepEqual(listBroken(attempt(0, 'unknown timeout'), attempt(1, 'ok', '5@n1')), []);
  t.deepEqual(listBroken(attempt(0, 'ok', '5@n2'), attempt(1, 'ok', '5@n2')), []);
  t.deepEqual(listBroken(attempt(0, 'ok', '5@n1'), attempt(1, 'failed mismatch')), []);
});

test('a first attempt must not take effect after its retry was refused', (t) => {
  const refusal = attempt(0, 'failed mismatch');
  t.deepEqual(listBroken(refusal, attempt(1, 'ok', '5@n1')), ['idempotency', 'register']);
  t.deepEqual(listBroken(refusal, attempt(1, 'unknown timeout')), ['register']);
});

test('a first attempt must not take effect after its retry has', (t) => {
  const earlier = [...attempt(0, 'ok', '5@n1'), ...acknowledgedWrite(2, 'put b', '6@n1')];
  t.deepEqual(listBroken(earlier, attempt(1, 'ok', '7@n1')), ['idempotency', 'register']);
});
