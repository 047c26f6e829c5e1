import test from 'ava';
import type { Operation } from '../../../src/base/model/operation.ts';
import { checkAvailability } from '../../../src/check/trace/availability.ts';
import type { RareEvent } from '../../../src/sim/trace/event.ts';
import { checkCounters } from '../../../src/store/checks/counters.ts';
import { createTrace, KEY } from '../../check/trace/trace-events.ts';
import { testChecker } from './checker-cases.ts';
import { gaveUp, replied, requested } from './operation-events.ts';
import { copy, surveyed } from './survey-events.ts';

/** The events of an increment to the number `to`, with its reply if there is one. */
function incremented(request: number, to: number, answer?: string): readonly RareEvent[] {
  const operation: Operation = {
    kind: 'cas',
    key: KEY,
    expected: to === 1 ? null : `${to - 1}`,
    value: `${to}`,
  };
  const readRequest = requested(request, 'read') as Extract<RareEvent, { kind: 'requested' }>;
  const increment: RareEvent = { ...readRequest, operation };
  return answer === undefined ? [increment] : [increment, replied(request, answer)];
}

const end = (value: string) => surveyed(1, [copy(`${value} 9@n1`)]);

testChecker('counters', checkCounters, [
  { title: 'nobody counts', events: [end('0')], expected: 'undecided' },
  {
    title: 'each counts',
    events: [incremented(0, 1, 'ok 1'), incremented(1, 2, 'ok 2'), end('2')],
    expected: 'holds',
  },
  {
    title: 'one of unknown fate may count',
    events: [incremented(0, 1, 'ok 1'), incremented(1, 2), end('2')],
    expected: 'holds',
  },
  {
    title: 'one of unknown fate need not count',
    events: [incremented(0, 1, 'ok 1'), incremented(1, 2, 'unknown timeout'), end('1')],
    expected: 'holds',
  },
  {
    title: 'one is lost',
    events: [incremented(0, 1, 'ok 1'), incremented(1, 2, 'ok 2'), end('1')],
    expected: { broken: 'an increment that was answered with ok is lost' },
  },
  {
    title: 'one that failed counts',
    events: [incremented(0, 1, 'ok 1'), incremented(1, 2, 'failed mismatch'), end('2')],
    expected: { broken: 'more increments than were asked for' },
  },
  {
    title: 'two of one number',
    events: [incremented(0, 1, 'ok 1'), incremented(1, 1, 'ok 1'), end('2')],
    expected: { broken: 'two increments to the same number' },
  },
]);

const half = { numerator: 1, denominator: 2 };
testChecker(
  'availability',
  (trace) => checkAvailability(trace, { minShare: half, hasIntactMajority: true }),
  [
    {
      title: 'half of all are answered, some with a refusal',
      events: [requested(0, 'read'), replied(0, 'failed not-found'), requested(1, 'read'), gaveUp(1)],
      expected: 'holds',
    },
    {
      title: 'that nobody can be reached is no answer',
      events: [requested(0, 'read'), replied(0, 'failed unavailable')],
      expected: { broken: 'too few operations are answered' },
    },
  ],
);

test('availability: nothing is promised where faults touched a majority', (t) => {
  const { verdict } = checkAvailability(createTrace(requested(0, 'read')), {
    minShare: half,
    hasIntactMajority: false,
  });
  t.like(verdict, { kind: 'undecided', vacuous: true });
});
