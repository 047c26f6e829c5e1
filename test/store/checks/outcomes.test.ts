import { nodeId } from '../../../src/base/model/ids.ts';
import { checkNoFabricatedRecord } from '../../../src/store/checks/no-fabricated-record.ts';
import { checkOneOutcome } from '../../../src/store/checks/one-outcome.ts';
import { checkQuorumArithmetic } from '../../../src/store/checks/quorum-arithmetic.ts';
import { checkUniqueVersions } from '../../../src/store/checks/unique-versions.ts';
import { noted } from '../../check/trace/trace-events.ts';
import { testChecker } from './checker-cases.ts';
import {
  acknowledgedWrite,
  decided,
  gaveUp,
  judged,
  replied,
  requested,
  sloppy,
} from './operation-events.ts';
import { copy, surveyed, surveyedCopies } from './survey-events.ts';

testChecker('one outcome', checkOneOutcome, [
  { title: 'a write and its answer', events: [acknowledgedWrite(0, 'put a', '5@n1')], expected: 'holds' },
  { title: 'an operation that nobody answered', events: [requested(0, 'put a')], expected: 'holds' },
  {
    title: 'an answer that comes when its client has given up',
    events: [requested(0, 'put a'), gaveUp(0), decided(0, 'put a', '5@n1'), replied(0, 'ok')],
    expected: 'holds',
  },
  {
    title: 'a read that found nothing was decided and answered as such',
    events: [
      requested(0, 'read'),
      decided(0, 'read', undefined, { success: false }),
      replied(0, 'failed not-found'),
    ],
    expected: 'holds',
  },
  {
    title: 'two answers',
    events: [acknowledgedWrite(0, 'put a', '5@n1'), replied(0, 'ok')],
    expected: { broken: 'answered twice' },
  },
  {
    title: 'an answer to no question',
    events: [replied(0, 'ok')],
    expected: { broken: 'answered before it was asked' },
  },
  {
    title: 'one number for two questions',
    events: [requested(0, 'put a'), requested(0, 'put b')],
    expected: { broken: 'asked twice under one number' },
  },
  {
    title: 'two decisions',
    events: [requested(0, 'put a'), decided(0, 'put a', '5@n1'), decided(0, 'put a', '5@n1')],
    expected: { broken: 'decided twice' },
  },
  {
    title: 'the answer of a node that was not asked',
    events: [requested(0, 'put a', 1), replied(0, 'unknown timeout', 2)],
    expected: { broken: 'answered by somebody else' },
  },
  {
    title: 'giving up after the answer',
    events: [acknowledgedWrite(0, 'put a', '5@n1'), gaveUp(0)],
    expected: { broken: 'given up after its answer' },
  },
  {
    title: 'giving up twice',
    events: [requested(0, 'read'), gaveUp(0), gaveUp(0)],
    expected: { broken: 'given up twice' },
  },
  {
    title: 'an answer that its decision does not bear out',
    events: [requested(0, 'put a'), decided(0, 'put a', '5@n1', { success: false }), replied(0, 'ok')],
    expected: { broken: 'decided one way and answered another' },
  },
  {
    title: 'a failed write that a replica took before',
    events: [requested(0, 'put a'), judged(0, 'put a', 2, '5@n1'), replied(0, 'failed unavailable')],
    expected: { broken: 'answered as failed, yet a replica took it' },
  },
  {
    title: 'a failed write that a replica took after',
    events: [requested(0, 'create a'), replied(0, 'failed exists'), judged(0, 'create a', 2, '5@n1')],
    expected: { broken: 'answered as failed, yet a replica took it' },
  },
]);

const quorum = (events: Parameters<typeof checkQuorumArithmetic>[0]) =>
  checkQuorumArithmetic(events, {
    requiredReplies: () => 2,
    createPreferenceLists: (members) => () => members.slice(0, 3),
  });
const inEpoch = (owners: readonly number[], target?: readonly number[]) =>
  noted(1, {
    kind: 'epoch-adopted',
    epoch: 2,
    owners: owners.map(nodeId),
    ...(target === undefined ? {} : { target: target.map(nodeId) }),
  });
const votes = [judged(0, 'put a', 1, '5@n1'), judged(0, 'put a', 2, '5@n1')];
testChecker('quorum arithmetic', quorum, [
  { title: 'two replicas of two', events: [acknowledgedWrite(0, 'put a', '5@n1')], expected: 'holds' },
  {
    title: 'one replica',
    events: [requested(0, 'put a'), votes.slice(1), decided(0, 'put a', '5@n1'), replied(0, 'ok')],
    expected: { broken: 'a write without a quorum' },
  },
  {
    title: 'one replica, the only owner of the ring',
    events: [inEpoch([1]), requested(0, 'put a'), votes.slice(0, 1), decided(0, 'put a', '5@n1')],
    expected: 'holds',
  },
  {
    title: 'one replica, the only owner of a ring that is about to grow',
    events: [inEpoch([1], [1, 2]), requested(0, 'put a'), votes.slice(0, 1), decided(0, 'put a', '5@n1')],
    expected: { broken: 'a write without a quorum' },
  },
  {
    title: 'two replicas of the ring before, and one of the ring to come',
    events: [inEpoch([1, 2, 3], [2, 3, 4]), requested(0, 'put a'), votes, decided(0, 'put a', '5@n1')],
    expected: { broken: 'a write without a quorum' },
  },
  {
    title: 'two replicas that are in both rings',
    events: [inEpoch([1, 2, 3], [1, 2, 4]), requested(0, 'put a'), votes, decided(0, 'put a', '5@n1')],
    expected: 'holds',
  },
  {
    title: 'a replica of the ring in which the coordinator asked first',
    events: [
      inEpoch([1, 2, 3]),
      requested(0, 'put a'),
      votes,
      inEpoch([2, 3, 4]),
      judged(0, 'put a', 3, '5@n1'),
      decided(0, 'put a', '5@n1', { replicas: [2, 3, 4] }),
    ],
    expected: 'holds',
  },
  {
    title: 'a node that was a replica in none of the rings in which the coordinator asked',
    events: [
      inEpoch([2, 3, 4]),
      requested(0, 'put a'),
      votes,
      inEpoch([2, 3, 5]),
      judged(0, 'put a', 3, '5@n1'),
      decided(0, 'put a', '5@n1', { replicas: [2, 3, 5] }),
    ],
    expected: { broken: 'a vote of a node that is no replica' },
  },
  {
    title: 'one replica, and a keeper for a sloppy write',
    events: [sloppy(requested(0, 'put a')), votes.slice(1), decided(0, 'put a', '5@n1'), replied(0, 'ok')],
    expected: 'undecided',
  },
  {
    title: 'one replica that spoke twice',
    events: [requested(0, 'put a'), votes.slice(1), votes.slice(1), decided(0, 'put a', '5@n1')],
    expected: { broken: 'a write without a quorum' },
  },
  {
    title: 'a replica that spoke too late',
    events: [requested(0, 'put a'), votes.slice(1), decided(0, 'put a', '5@n1'), votes],
    expected: { broken: 'a write without a quorum' },
  },
  {
    title: 'a replica that took an earlier version of the same write',
    events: [
      requested(0, 'put a'),
      judged(0, 'put a', 1, '4@n1'),
      votes.slice(1),
      decided(0, 'put a', '5@n1'),
    ],
    expected: { broken: 'a write without a quorum' },
  },
  {
    title: 'a replica that refused',
    events: [
      requested(0, 'put a'),
      judged(0, 'put a', 1, '5@n1', false),
      votes.slice(1),
      decided(0, 'put a', '5@n1'),
    ],
    expected: { broken: 'a write without a quorum' },
  },
  {
    title: 'a node that is no replica',
    events: [requested(0, 'put a'), votes, decided(0, 'put a', '5@n1', { replicas: [2, 3, 4] })],
    expected: { broken: 'a vote of a node that is no replica' },
  },
  {
    title: 'ok out of nowhere',
    events: [requested(0, 'put a'), votes, replied(0, 'ok')],
    expected: { broken: 'ok without a decision' },
  },
  {
    title: 'failing needs nobody',
    events: [requested(0, 'put a'), replied(0, 'failed unavailable')],
    expected: 'undecided',
  },
  {
    title: 'a read of two replicas, one of which knew',
    events: [
      requested(0, 'read'),
      judged(0, 'read', 1, undefined, false),
      judged(0, 'read a', 2),
      decided(0, 'read a', '5@n1'),
    ],
    expected: 'holds',
  },
  {
    title: 'a read of one replica',
    events: [requested(0, 'read'), judged(0, 'read a', 2), decided(0, 'read a', '5@n1')],
    expected: { broken: 'a read without a quorum' },
  },
  {
    title: 'a read value that no replica had',
    events: [
      requested(0, 'read'),
      judged(0, 'read b', 1),
      judged(0, 'read b', 2),
      decided(0, 'read a', '5@n1'),
    ],
    expected: { broken: 'a read value that no replica had' },
  },
]);

testChecker('unique versions', checkUniqueVersions, [
  {
    title: 'each write its own',
    events: [
      acknowledgedWrite(0, 'put a', '5@n1'),
      acknowledgedWrite(1, 'put b', '6@n1'),
      surveyedCopies('b 6@n1'),
    ],
    expected: 'holds',
  },
  {
    title: 'equal counters of two writers are two versions',
    events: [acknowledgedWrite(0, 'put a', '5@n1'), requested(1, 'put b', 2), judged(1, 'put b', 1, '5@n2')],
    expected: 'holds',
  },
  {
    title: 'a repeated write has more than one',
    events: [requested(0, 'put a'), judged(0, 'put a', 1, '5@n1'), judged(0, 'put a', 1, '6@n1')],
    expected: 'holds',
  },
  {
    title: 'two writes share one',
    events: [
      requested(0, 'put a'),
      requested(1, 'put b'),
      judged(0, 'put a', 1, '5@n1'),
      judged(1, 'put b', 2, '5@n1'),
    ],
    expected: { broken: 'two writes under one version' },
  },
  {
    title: 'one version has two values in the notes',
    events: [requested(0, 'put a'), judged(0, 'put a', 1, '5@n1'), judged(0, 'put b', 2, '5@n1')],
    expected: { broken: 'two values under one version' },
  },
  {
    title: 'one version has two values at the end',
    events: [surveyed(1, [copy('a 5@n1')]), surveyed(2, [copy('b 5@n1')])],
    expected: { broken: 'two values under one version' },
  },
  {
    title: 'a coordinator goes backwards',
    events: [acknowledgedWrite(0, 'put a', '6@n1'), acknowledgedWrite(1, 'put b', '5@n1')],
    expected: { broken: 'versions of one coordinator that do not grow' },
  },
  {
    title: 'writes under way together may be decided in any order',
    events: [
      requested(0, 'put a'),
      requested(1, 'put b'),
      decided(1, 'put b', '6@n1'),
      decided(0, 'put a', '5@n1'),
    ],
    expected: 'holds',
  },
  {
    title: 'another life begins anew',
    events: [acknowledgedWrite(0, 'put a', '6@n1'), acknowledgedWrite(1, 'put b', '5@n1.2')],
    expected: 'holds',
  },
  {
    title: 'a version in the name of another node',
    events: [requested(0, 'put a', 1), decided(0, 'put a', '5@n2')],
    expected: { broken: 'a version in the name of another node' },
  },
]);

testChecker('no fabricated record', checkNoFabricatedRecord, [
  {
    title: 'what was written',
    events: [acknowledgedWrite(0, 'put a', '5@n1'), surveyedCopies('a 5@n1')],
    expected: 'holds',
  },
  {
    title: 'a deletion',
    events: [acknowledgedWrite(0, 'delete', '5@n1'), surveyedCopies('- 5@n1')],
    expected: 'holds',
  },
  {
    title: 'what a node that crashed may have written without a word',
    events: [requested(0, 'put a'), surveyedCopies('a 5@n1')],
    expected: 'holds',
  },
  {
    title: 'what nobody asked for',
    events: [surveyedCopies('a 5@n1')],
    expected: { broken: 'a record that nobody wrote' },
  },
  {
    title: 'a deletion that nobody asked for',
    events: [acknowledgedWrite(0, 'put a', '5@n1'), surveyedCopies('- 6@n1')],
    expected: { broken: 'a record that nobody wrote' },
  },
  {
    title: "another write's value under this one's version",
    events: [
      acknowledgedWrite(0, 'put a', '5@n1'),
      acknowledgedWrite(1, 'put b', '6@n1'),
      surveyedCopies('a 6@n1'),
    ],
    expected: { broken: 'a record that nobody wrote' },
  },
  {
    title: 'what was answered as failed',
    events: [requested(0, 'create a'), replied(0, 'failed exists'), surveyedCopies('a 5@n1')],
    expected: { broken: 'a record of a write that failed' },
  },
  {
    title: 'what failed once and was asked for again',
    events: [
      requested(0, 'put a'),
      replied(0, 'failed unavailable'),
      acknowledgedWrite(1, 'put a', '5@n1'),
      surveyedCopies('a 5@n1'),
    ],
    expected: 'holds',
  },
]);
