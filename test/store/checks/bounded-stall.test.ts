import { nodeId } from '../../../src/base/model/ids.ts';
import { checkBoundedStall } from '../../../src/store/checks/bounded-stall.ts';
import { atTick, noted } from '../../check/trace/trace-events.ts';
import { testChecker } from './checker-cases.ts';
import { hostEvents } from './host-events.ts';
import { replied, requested } from './operation-events.ts';

const up = hostEvents('host-started', 1, 2);
const end = atTick(100, hostEvents('host-crashed', 2));
const knowsRing = (node: number) =>
  noted(node, { kind: 'epoch-adopted', epoch: 1, owners: [nodeId(1), nodeId(2)] });

testChecker('bounded stall', (trace) => checkBoundedStall(trace, { maxTicks: 10 }), [
  {
    title: 'an answer in time',
    events: [up, atTick(1, requested(0, 'put a')), atTick(11, replied(0, 'ok')), end],
    expected: 'holds',
  },
  {
    title: 'a condition that does not hold is an answer',
    events: [up, atTick(1, requested(0, 'put a')), atTick(11, replied(0, 'failed mismatch')), end],
    expected: 'holds',
  },
  {
    title: 'an answer that comes late',
    events: [up, atTick(1, requested(0, 'put a')), atTick(12, replied(0, 'ok')), end],
    expected: { broken: 'a survivor stalls' },
  },
  {
    title: 'no answer',
    events: [up, atTick(1, requested(0, 'put a')), end],
    expected: { broken: 'a survivor stalls' },
  },
  {
    title: 'a store that is unavailable',
    events: [up, atTick(1, requested(0, 'read')), atTick(5, replied(0, 'failed unavailable')), end],
    expected: { broken: 'a survivor answers unavailable' },
  },
  {
    title: 'an outcome that nobody knows',
    events: [up, atTick(1, requested(0, 'put a')), atTick(5, replied(0, 'unknown timeout')), end],
    expected: { broken: 'a survivor answers timeout' },
  },
  {
    title: 'a coordinator that fails owes no answer',
    events: [up, atTick(1, requested(0, 'put a')), atTick(5, hostEvents('host-crashed', 1)), end],
    expected: 'undecided',
  },
  {
    title: 'a newcomer that was not told yet who owns the ring owes no answer',
    events: [
      up,
      knowsRing(2),
      atTick(5, requested(0, 'read'), replied(0, 'failed unavailable')),
      atTick(6, knowsRing(1)),
      end,
    ],
    expected: 'undecided',
  },
  {
    title: 'who knows the ring answers',
    events: [up, knowsRing(1), atTick(5, requested(0, 'read'), replied(0, 'failed unavailable')), end],
    expected: { broken: 'a survivor answers unavailable' },
  },
]);
