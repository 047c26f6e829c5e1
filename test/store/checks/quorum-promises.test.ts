import { nodeId } from '../../../src/base/model/ids.ts';
import { checkAllAnswered } from '../../../src/store/checks/all-answered.ts';
import { checkQuorumReads } from '../../../src/store/checks/quorum-reads.ts';
import { atTick } from '../../check/trace/trace-events.ts';
import { testChecker } from './checker-cases.ts';
import { healed, hostEvents } from './host-events.ts';
import { acknowledgedWrite, decided, replied, requested } from './operation-events.ts';

const write = (request: number, value: string, replicas: readonly number[]) => [
  requested(request, `put ${value}`),
  decided(request, `put ${value}`, `${request + 1}@n1`, { replicas: replicas.map(nodeId) }),
  replied(request, `ok ${value}`),
];
const written = [
  ...hostEvents('host-started', 1, 2, 3, 4, 5),
  ...atTick(1, write(0, 'a', [2, 3, 4]), write(1, 'b', [2, 3, 4])),
];
const crashes = (tick: number, ...nodes: number[]) => atTick(tick, hostEvents('host-crashed', ...nodes));
const oldRead = atTick(50, requested(9, 'read'), decided(9, 'read a', '1@n1'), replied(9, 'ok a'));
const STALE = { broken: 'a stale read' };

testChecker('quorum-reads', (trace) => checkQuorumReads(trace, { quorum: 2, allowsLoss: true }), [
  {
    title: 'an old value after two replicas failed',
    events: [written, crashes(10, 2, 3), oldRead],
    expected: 'holds',
  },
  {
    title: 'an old value after a replica and another node failed',
    events: [written, crashes(10, 2, 5), oldRead],
    expected: STALE,
  },
  {
    title: 'an old value before two replicas fail',
    events: [written, oldRead, crashes(60, 2, 3)],
    expected: STALE,
  },
  {
    title: 'a write that may be lost does not excuse missing a later one',
    events: [written, crashes(10, 2, 3), atTick(20, write(2, 'c', [1, 4, 5])), oldRead],
    expected: STALE,
  },
  { title: 'no read', events: [written], expected: 'undecided' },
]);

testChecker(
  'quorum-reads without an allowed loss',
  (trace) => checkQuorumReads(trace, { quorum: 2, allowsLoss: false }),
  [
    {
      title: 'an old value after two replicas failed',
      events: [written, crashes(10, 2, 3), oldRead],
      expected: 'undecided',
    },
  ],
);

const pending = [
  ...hostEvents('host-started', 1, 2),
  ...acknowledgedWrite(0, 'put a', '1@n1'),
  ...atTick(1, requested(1, 'read')),
];
const end = atTick(100, healed);

testChecker('all-answered', (trace) => checkAllAnswered(trace, { maxTicks: 60 }), [
  {
    title: 'a failure is an answer',
    events: [pending, replied(1, 'failed unavailable'), end],
    expected: 'holds',
  },
  {
    title: 'a live coordinator never replies',
    events: [pending, crashes(10, 2), end],
    expected: { broken: 'an operation without a reply' },
  },
  { title: 'the coordinator crashes', events: [pending, crashes(10, 1), end], expected: 'holds' },
  { title: 'the run ends first', events: [pending], expected: 'holds' },
  {
    title: 'nothing succeeds',
    events: [requested(1, 'read'), replied(1, 'failed unavailable')],
    expected: 'undecided',
  },
]);
