import { ticks } from '../../../src/base/model/time.ts';
import type { RareEvent } from '../../../src/sim/trace/event.ts';
import { checkExpiry } from '../../../src/store/checks/expiry.ts';
import { atTick, KEY } from '../../check/trace/trace-events.ts';
import { testChecker } from './checker-cases.ts';
import { acknowledgedWrite } from './operation-events.ts';
import { surveyedCopies } from './survey-events.ts';

const expiring = acknowledgedWrite(0, 'put a', '5@n1').map(
  (event): RareEvent =>
    event.kind === 'requested'
      ? { ...event, operation: { kind: 'put', key: KEY, value: 'a', ttl: ticks(10) } }
      : event,
);

testChecker('expiry', (trace) => checkExpiry(trace, { graceTicks: 10 }), [
  {
    title: 'a value that became a tombstone has expired',
    events: [expiring, atTick(100, surveyedCopies('- 5@n1+'))],
    expected: 'holds',
  },
  {
    title: 'a value outlives its time to live',
    events: [expiring, atTick(100, surveyedCopies('a 5@n1'))],
    expected: { broken: 'a value that did not expire' },
  },
  {
    title: 'a value that was replaced shows nothing',
    events: [expiring, acknowledgedWrite(1, 'put b', '6@n1'), atTick(100, surveyedCopies('b 6@n1'))],
    expected: 'undecided',
  },
  {
    title: 'without a live node there is nothing to look at',
    events: [expiring, atTick(100, acknowledgedWrite(1, 'put b', '4@n1'))],
    expected: 'undecided',
  },
]);
