import { checkAcknowledgedWrites } from '../../../src/store/checks/acknowledged-writes.ts';
import { testChecker } from './checker-cases.ts';
import { acknowledgedWrite, decided, judged, replied, requested, sloppy } from './operation-events.ts';
import { copy, surveyed, surveyedCopies } from './survey-events.ts';

testChecker('acknowledged writes', checkAcknowledgedWrites, [
  {
    title: 'one that all replicas hold is kept',
    events: [acknowledgedWrite(0, 'put a', '5@n1'), surveyedCopies('a 5@n1')],
    expected: 'holds',
  },
  {
    title: 'one replica is enough',
    events: [acknowledgedWrite(0, 'put a', '5@n1'), surveyed(1, []), surveyed(2, [copy('a 5@n1')])],
    expected: 'holds',
  },
  {
    title: 'nobody holds a sloppy one, of which nothing is promised',
    events: [sloppy(...acknowledgedWrite(0, 'put a', '5@n1')), surveyed(1, [])],
    expected: 'undecided',
  },
  {
    title: 'nobody holds it',
    events: [acknowledgedWrite(0, 'put a', '5@n1'), surveyed(1, [])],
    expected: { broken: 'lost' },
  },
  {
    title: 'only somebody holds it who knows himself to be no replica',
    events: [acknowledgedWrite(0, 'put a', '5@n1'), surveyed(4, [copy('a 5@n1')])],
    expected: { broken: 'lost' },
  },
  {
    title: 'an older version is held',
    events: [
      acknowledgedWrite(0, 'put b', '4@n2'),
      acknowledgedWrite(1, 'put a', '5@n1'),
      surveyedCopies('b 4@n2'),
    ],
    expected: { broken: 'lost' },
  },
  {
    title: 'the same version has another value',
    events: [acknowledgedWrite(0, 'put a', '5@n1'), surveyedCopies('b 5@n1')],
    expected: { broken: 'changed' },
  },
  {
    title: 'a later write may take its place',
    events: [
      acknowledgedWrite(0, 'put a', '5@n1'),
      acknowledgedWrite(1, 'put b', '6@n1'),
      surveyedCopies('b 6@n1'),
    ],
    expected: 'holds',
  },
  {
    title: 'a write of unknown fate may take its place',
    events: [
      acknowledgedWrite(0, 'put a', '5@n1'),
      requested(1, 'put b'),
      judged(1, 'put b', 3, '6@n1'),
      replied(1, 'unknown timeout'),
      surveyedCopies('b 6@n1'),
    ],
    expected: 'holds',
  },
  {
    title: 'a concurrent write may take its place',
    events: [
      requested(1, 'put b'),
      acknowledgedWrite(0, 'put a', '5@n1'),
      decided(1, 'put b', '6@n1'),
      replied(1, 'ok'),
      surveyedCopies('b 6@n1'),
    ],
    expected: 'holds',
  },
  {
    title: 'a write that was over before may not, however new its version',
    events: [
      acknowledgedWrite(0, 'put a', '9@n1'),
      acknowledgedWrite(1, 'put b', '5@n1'),
      surveyedCopies('a 9@n1'),
    ],
    expected: { broken: 'overwritten by an earlier write' },
  },
  {
    title: 'the tombstone of a deletion may be gone',
    events: [acknowledgedWrite(0, 'put a', '5@n1'), acknowledgedWrite(1, 'delete', '6@n1'), surveyed(1, [])],
    expected: 'holds',
  },
  {
    title: 'a deletion undone is a lost write',
    events: [
      acknowledgedWrite(0, 'put a', '5@n1'),
      acknowledgedWrite(1, 'delete', '6@n1'),
      surveyedCopies('a 5@n1'),
    ],
    expected: { broken: 'lost' },
  },
  {
    title: 'what was not acknowledged may be lost',
    events: [
      acknowledgedWrite(0, 'put a', '5@n1'),
      requested(1, 'put b'),
      decided(1, 'put b', '6@n1', { success: false }),
      replied(1, 'unknown partial-write'),
      surveyedCopies('a 5@n1'),
    ],
    expected: 'holds',
  },
  { title: 'without any there is nothing to say', events: [surveyedCopies('a 5@n1')], expected: 'undecided' },
  {
    title: 'without a survey there is nothing to say',
    events: [acknowledgedWrite(0, 'put a', '5@n1')],
    expected: 'undecided',
  },
  {
    title: 'without a version there is nothing to say',
    events: [requested(0, 'put a'), decided(0, 'put a'), replied(0, 'ok'), surveyedCopies('a 5@n1')],
    expected: 'undecided',
  },
]);
