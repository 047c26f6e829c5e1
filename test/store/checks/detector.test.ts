import test from 'ava';
import { nodeId } from '../../../src/base/model/ids.ts';
import { tick } from '../../../src/base/model/time.ts';
import type { RareEvent } from '../../../src/sim/trace/event.ts';
import { checkDetectorAccuracy } from '../../../src/store/checks/detector-accuracy.ts';
import { checkDetectorCompleteness } from '../../../src/store/checks/detector-completeness.ts';
import { checkMinimalMovement } from '../../../src/store/checks/minimal-movement.ts';
import { atTick, createTrace, noted } from '../../check/trace/trace-events.ts';
import { testChecker } from './checker-cases.ts';
import { healed, hostEvents, memberNotes, startedGroup } from './host-events.ts';
import { decided, judged, requested } from './operation-events.ts';
import { surveyed } from './survey-events.ts';

const end = (when: number) => atTick(when, surveyed(1, []));
const removals = (when: number, ...by: readonly number[]) =>
  atTick(
    when,
    by.flatMap((node) => memberNotes('member-removed', node, 3)),
  );
const crash3 = [...startedGroup(1, 2, 3), ...atTick(100, hostEvents('host-crashed', 3))];

const completeness = (trace: Parameters<typeof checkDetectorCompleteness>[0]) =>
  checkDetectorCompleteness(trace, { withinTicks: 50 });
testChecker('detector completeness', completeness, [
  { title: 'everybody removed it', events: [crash3, removals(130, 1, 2), end(200)], expected: 'holds' },
  {
    title: 'one node did not',
    events: [crash3, removals(130, 1), end(200)],
    expected: { broken: 'a dead node that is still a member' },
  },
  {
    title: 'one node removed it and took it back',
    events: [crash3, removals(130, 1, 2), atTick(140, memberNotes('member-joined', 2, 3)), end(200)],
    expected: { broken: 'a dead node that is still a member' },
  },
  {
    title: 'one node removed it only when it was back',
    events: [
      crash3,
      removals(130, 1),
      atTick(160, hostEvents('host-started', 3)),
      removals(170, 2),
      end(200),
    ],
    expected: { broken: 'a dead node that is still a member' },
  },
  {
    title: 'a node that was down too short obliges nobody',
    events: [crash3, end(140)],
    expected: 'undecided',
  },
  {
    title: 'a node that came back in time obliges nobody',
    events: [crash3, atTick(140, hostEvents('host-started', 3)), end(200)],
    expected: 'undecided',
  },
  {
    title: 'a node that was paused meanwhile is excused',
    events: [
      crash3,
      atTick(120, hostEvents('host-paused', 2)),
      removals(130, 1),
      atTick(190, hostEvents('host-resumed', 2)),
      end(200),
    ],
    expected: 'holds',
  },
  {
    title: 'a node that started meanwhile is excused',
    events: [
      crash3,
      atTick(120, hostEvents('host-started', 4), memberNotes('member-joined', 4, 3)),
      removals(130, 1, 2),
      end(200),
    ],
    expected: 'holds',
  },
  {
    title: 'a node that crashed meanwhile is excused',
    events: [crash3, removals(130, 1), atTick(140, hostEvents('host-crashed', 2)), end(180)],
    expected: 'holds',
  },
  {
    title: 'a node that never knew it is excused',
    events: [
      hostEvents('host-started', 1, 2, 3),
      memberNotes('member-joined', 1, 3),
      atTick(100, hostEvents('host-crashed', 3)),
      removals(130, 1),
      end(200),
    ],
    expected: 'holds',
  },
  {
    title: 'nothing is shown if no node knew it',
    events: [hostEvents('host-started', 1, 2, 3), atTick(100, hostEvents('host-crashed', 3)), end(200)],
    expected: 'undecided',
  },
  {
    title: 'a node that comes back as somebody else stays dead as itself',
    events: [crash3, atTick(110, hostEvents('host-started', 6)), removals(130, 1), end(200)],
    expected: { broken: 'a dead node that is still a member' },
  },
]);

test('detector completeness: tells how long removals took', (t) => {
  const trace = createTrace(crash3, removals(130, 1), removals(145, 2), end(200));
  t.is(completeness(trace).seen, '2 removals, at most 45 ticks, median 30');
});

const FALSE_REMOVAL = { broken: 'a live and reachable node was removed' };
const accuracy = (trace: Parameters<typeof checkDetectorAccuracy>[0]) =>
  checkDetectorAccuracy(trace, { lookBackTicks: 50 });
const installed = (name: string): RareEvent => ({ kind: 'fault-installed', tick: tick(0), fault: 7, name });
const gone: RareEvent = { kind: 'fault-removed', tick: tick(0), fault: 7 };
const clock = (node: number, fault: string): RareEvent => ({
  kind: 'clock-changed',
  tick: tick(0),
  node: nodeId(node),
  fault,
});
const slow = (byTicks: number): RareEvent => ({
  kind: 'host-slowed',
  tick: tick(0),
  node: nodeId(3),
  byTicks,
});
const loss = (numerator: number): RareEvent => ({
  kind: 'loss-changed',
  tick: tick(0),
  loss: { numerator, denominator: 10 },
});
testChecker('detector accuracy', accuracy, [
  { title: 'nobody was removed', events: [startedGroup(1, 2, 3)], expected: 'holds' },
  { title: 'a dead node was removed', events: [crash3, removals(130, 1)], expected: 'holds' },
  {
    title: 'a live node was removed',
    events: [startedGroup(1, 2, 3), removals(130, 1)],
    expected: FALSE_REMOVAL,
  },
  {
    title: 'a node that came back long ago',
    events: [crash3, atTick(110, hostEvents('host-started', 3)), removals(180, 1)],
    expected: FALSE_REMOVAL,
  },
  {
    title: 'a node that came back just now',
    events: [crash3, atTick(110, hostEvents('host-started', 3)), removals(130, 1)],
    expected: 'holds',
  },
  {
    title: 'a paused node',
    events: [startedGroup(1, 2, 3), atTick(100, hostEvents('host-paused', 3)), removals(130, 1)],
    expected: 'holds',
  },
  {
    title: 'by a node that was paused',
    events: [
      startedGroup(1, 2, 3),
      atTick(90, hostEvents('host-paused', 1)),
      atTick(130, hostEvents('host-resumed', 1)),
      removals(130, 1),
    ],
    expected: 'holds',
  },
  {
    title: 'by a node that was paused long ago',
    events: [
      startedGroup(1, 2, 3),
      atTick(10, hostEvents('host-paused', 1)),
      atTick(30, hostEvents('host-resumed', 1)),
      removals(130, 1),
    ],
    expected: FALSE_REMOVAL,
  },
  {
    title: 'while another node was paused',
    events: [startedGroup(1, 2, 3), atTick(100, hostEvents('host-paused', 2)), removals(130, 1)],
    expected: FALSE_REMOVAL,
  },
  {
    title: 'while packets were lost',
    events: [startedGroup(1, 2, 3), atTick(90, loss(1)), removals(130, 1)],
    expected: 'holds',
  },
  {
    title: 'when packets were lost long ago',
    events: [startedGroup(1, 2, 3), atTick(50, loss(1)), atTick(70, loss(0)), removals(130, 1)],
    expected: FALSE_REMOVAL,
  },
  {
    title: 'within a partition',
    events: [startedGroup(1, 2, 3), atTick(90, installed('partition')), removals(130, 1)],
    expected: 'holds',
  },
  {
    title: 'while packets came twice',
    events: [startedGroup(1, 2, 3), atTick(90, installed('duplicate')), removals(130, 1)],
    expected: FALSE_REMOVAL,
  },
  {
    title: 'long after a partition',
    events: [startedGroup(1, 2, 3), atTick(10, installed('partition')), atTick(50, gone), removals(130, 1)],
    expected: FALSE_REMOVAL,
  },
  {
    title: 'long after the healing',
    events: [
      startedGroup(1, 2, 3),
      atTick(10, installed('partition'), slow(5)),
      atTick(50, healed),
      removals(130, 1),
    ],
    expected: FALSE_REMOVAL,
  },
  {
    title: 'a slow node',
    events: [startedGroup(1, 2, 3), atTick(10, slow(5)), removals(130, 1)],
    expected: 'holds',
  },
  {
    title: 'a node that was slow long ago',
    events: [startedGroup(1, 2, 3), atTick(10, slow(5)), atTick(20, slow(0)), removals(130, 1)],
    expected: FALSE_REMOVAL,
  },
  {
    title: 'a clock that drifts',
    events: [startedGroup(1, 2, 3), atTick(10, clock(1, 'drift')), removals(130, 1)],
    expected: 'holds',
  },
  {
    title: 'a clock that jumped long ago',
    events: [startedGroup(1, 2, 3), atTick(10, clock(1, 'step')), removals(130, 1)],
    expected: FALSE_REMOVAL,
  },
  {
    title: 'a clock that was set right just now',
    events: [
      startedGroup(1, 2, 3),
      atTick(10, clock(1, 'step')),
      atTick(120, clock(1, 'sound')),
      removals(130, 1),
    ],
    expected: 'holds',
  },
  {
    title: 'a clock that was right before it was set right',
    events: [startedGroup(1, 2, 3), atTick(120, clock(1, 'sound')), removals(130, 1)],
    expected: FALSE_REMOVAL,
  },
]);

test('detector accuracy: who knows the links may refuse an excuse', (t) => {
  const trace = createTrace(startedGroup(1, 2, 3), atTick(90, installed('partition')), removals(130, 1));
  const isExcusedBy = () => false;
  t.is(checkDetectorAccuracy(trace, { lookBackTicks: 50, isExcusedBy }).verdict.kind, 'broken');
});

/** Every key lies at the first two members. */
const listsOf = (members: readonly number[]) => () => members.slice(0, 2);
const sent = (node: number, target: number, records: number) =>
  noted(node, { kind: 'records-sent', target: nodeId(target), records });
const write = [
  requested(0, 'put a'),
  judged(0, 'put a', 1, '5@n1'),
  judged(0, 'put a', 2, '5@n1'),
  decided(0, 'put a', '5@n1', { replicas: [1, 2] }),
];
const crash2 = [
  ...atTick(100, hostEvents('host-crashed', 2)),
  ...atTick(130, memberNotes('member-removed', 1, 2), memberNotes('member-removed', 3, 2)),
];
testChecker('minimal movement', (trace) => checkMinimalMovement(trace, { createPreferenceLists: listsOf }), [
  {
    title: 'one record for the newcomer',
    events: [startedGroup(1, 2, 3), write, crash2, atTick(140, sent(1, 3, 1))],
    expected: 'holds',
  },
  {
    title: 'the same record twice',
    events: [startedGroup(1, 2, 3), write, crash2, atTick(140, sent(1, 3, 1)), atTick(141, sent(1, 3, 1))],
    expected: { broken: 'more records sent than needed' },
  },
  {
    title: 'a record between survivors',
    events: [startedGroup(1, 2, 3), write, atTick(140, sent(1, 2, 1))],
    expected: { broken: 'more records sent than needed' },
  },
  { title: 'nothing to move', events: [startedGroup(1, 2, 3), write], expected: 'undecided' },
  {
    title: 'a replica that missed the write',
    events: [startedGroup(1, 2, 3), write.filter((_, i) => i !== 2), atTick(140, sent(1, 2, 1))],
    expected: 'holds',
  },
  {
    title: 'a replica whose write was under way',
    events: [startedGroup(1, 2, 3), write.slice(0, 2), sent(1, 2, 1), write.slice(2)],
    expected: 'holds',
  },
  {
    title: 'a node that boots owns nothing yet',
    events: [
      startedGroup(1, 2, 3),
      write,
      atTick(50, hostEvents('host-started', 4)),
      atTick(60, sent(1, 4, 1)),
    ],
    expected: { broken: 'more records sent than needed' },
  },
]);
