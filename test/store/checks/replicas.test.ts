import { checkConvergence } from '../../../src/store/checks/convergence.ts';
import { checkExactReplicas } from '../../../src/store/checks/exact-replicas.ts';
import { checkNoResurrection } from '../../../src/store/checks/no-resurrection.ts';
import { checkRingAgreement } from '../../../src/store/checks/ring-agreement.ts';
import { type CheckerCase, testChecker } from './checker-cases.ts';
import { healed } from './host-events.ts';
import { acknowledgedWrite, decided, judged, replied, requested, sloppy } from './operation-events.ts';
import { copy, surveyed, surveyedCopies } from './survey-events.ts';

const FOUR = [1, 2, 3, 4];
const a = copy('a 5@n1');
const away = copy('a 5@n1', [1, 2, 4]);

const shared: readonly CheckerCase[] = [
  { title: 'three equal copies', events: [surveyedCopies('a 5@n1')], expected: 'holds' },
  {
    title: 'a bystander without a copy',
    events: [...[1, 2, 3].map((node) => surveyed(node, [a], FOUR)), surveyed(4, [], FOUR)],
    expected: 'holds',
  },
  {
    title: 'a replica without its copy',
    events: [surveyed(1, [a]), surveyed(2, [a]), surveyed(3, [])],
    expected: { broken: 'a missing copy' },
  },
  {
    title: 'a copy at a bystander',
    events: FOUR.map((node) => surveyed(node, [a], FOUR)),
    expected: { broken: 'a surplus copy' },
  },
  {
    title: 'an older version at one replica',
    events: [surveyed(1, [a]), surveyed(2, [a]), surveyed(3, [copy('b 4@n1')])],
    expected: { broken: 'replicas with different versions' },
  },
  {
    title: 'another value under the same version',
    events: [surveyed(1, [a]), surveyed(2, [a]), surveyed(3, [copy('b 5@n1')])],
    expected: { broken: 'one version with different values' },
  },
  {
    title: 'rings that differ',
    events: [surveyed(1, [a]), surveyed(2, [a]), surveyed(3, [a], FOUR)],
    expected: { broken: 'live nodes see different rings' },
  },
  { title: 'no key at all', events: [surveyed(1, [], [1])], expected: 'undecided' },
  { title: 'no survey', events: [], expected: 'undecided' },
];

testChecker('convergence', checkConvergence, [
  ...shared,
  {
    title: 'a replica that is down is not asked',
    events: [surveyed(1, [away], FOUR), surveyed(2, [away], FOUR), surveyed(3, [], FOUR)],
    expected: 'holds',
  },
]);

const createPreferenceLists = (members: readonly number[]) => () => members.slice(0, 3);

testChecker('exact replicas', (trace) => checkExactReplicas(trace, { replicas: 3, createPreferenceLists }), [
  ...shared,
  {
    title: 'holders that agree on the wrong replicas',
    events: FOUR.map((node) => surveyed(node, node === 3 ? [] : [away], FOUR)),
    expected: { broken: 'a key on the wrong nodes' },
  },
  {
    title: 'a replica that is down has no copy that counts',
    events: [surveyed(1, [away], FOUR), surveyed(2, [away], FOUR), surveyed(3, [], FOUR)],
    expected: { broken: 'a missing copy' },
  },
  {
    title: 'two replicas where there are three members',
    events: [surveyed(1, [copy('a 5@n1', [1, 2])]), surveyed(2, [copy('a 5@n1', [1, 2])]), surveyed(3, [])],
    expected: { broken: 'a list of the wrong length' },
  },
  {
    title: 'two replicas where there are two members',
    events: [1, 2].map((node) => surveyed(node, [copy('a 5@n1', [1, 2])], [1, 2])),
    expected: 'holds',
  },
  {
    title: 'holders that name different replicas',
    events: FOUR.map((node) => surveyed(node, node === 3 ? [a] : [away], FOUR)),
    expected: { broken: 'preference lists that differ' },
  },
]);

testChecker('ring agreement', checkRingAgreement, [
  { title: 'one view', events: [surveyed(1, []), surveyed(2, []), surveyed(3, [])], expected: 'holds' },
  {
    title: 'two views',
    events: [surveyed(1, []), surveyed(2, [], [1, 2])],
    expected: { broken: 'live nodes see different rings' },
  },
  {
    title: 'a live node in nobody’s view, its own included',
    events: [surveyed(1, [], [1, 2]), surveyed(4, [], [1, 2])],
    expected: { broken: 'a live node is in no ring' },
  },
  { title: 'no view', events: [], expected: 'undecided' },
]);

const deleted = [...acknowledgedWrite(0, 'put a', '5@n1'), ...acknowledgedWrite(1, 'delete', '6@n1')];
const lateRead = (value: string) => [
  requested(2, 'read'),
  decided(2, `read ${value}`, '5@n1'),
  replied(2, `ok ${value}`),
];
/** The events of a value whose expiry a read reported to its client. */
const ended = [
  ...acknowledgedWrite(0, 'put a', '5@n1'),
  requested(1, 'read'),
  decided(1, 'read', '5@n1+', { success: false }),
  replied(1, 'failed not-found'),
];
const withToken = (event, token) => ({ ...event, operation: { ...event.operation, token } });
testChecker('no resurrection', checkNoResurrection, [
  {
    title: 'a deleted key with its tombstones',
    events: [deleted, surveyedCopies('- 6@n1')],
    expected: 'holds',
  },
  { title: 'a deleted key without a trace', events: [deleted, surveyed(1, [])], expected: 'holds' },
  {
    title: 'a deleted key alive at a replica',
    events: [deleted, surveyed(1, [copy('- 6@n1')]), surveyed(2, [a])],
    expected: { broken: 'a deleted key alive at the end' },
  },
  {
    title: 'a deleted key alive at a bystander',
    events: [deleted, surveyed(4, [a])],
    expected: { broken: 'a deleted key alive at the end' },
  },
  {
    title: 'a key created again',
    events: [deleted, acknowledgedWrite(2, 'create b', '7@n1'), surveyedCopies('b 7@n1')],
    expected: 'undecided',
  },
  {
    title: 'a key created again by a first attempt that came after its retry',
    events: [
      deleted,
      withToken(requested(2, 'create b'), { id: 'b', repeated: true }),
      replied(2, 'unknown timeout'),
      withToken(requested(3, 'create b'), { id: 'b', repeated: false }),
      judged(3, 'create b', 3, '7@n1'),
      healed,
      requested(4, 'read'),
      replied(4, 'ok b'),
      surveyed(1, []),
    ],
    expected: 'undecided',
  },
  {
    title: 'a key perhaps created again',
    events: [deleted, requested(2, 'create b'), judged(2, 'create b', 3, '7@n1'), surveyedCopies('a 5@n1')],
    expected: 'undecided',
  },
  {
    title: 'a deleted key alive under a newer version that no write chose',
    events: [deleted, surveyedCopies('a 9@n2')],
    expected: { broken: 'a deleted key alive at the end' },
  },
  {
    title: 'the same, where it was created beside the deletion',
    events: [requested(2, 'create a'), deleted, replied(2, 'ok'), surveyedCopies('a 9@n2')],
    expected: 'undecided',
  },
  {
    title: 'the same, where nobody knows what became of its creation',
    events: [requested(2, 'create a'), replied(2, 'unknown timeout'), deleted, surveyedCopies('a 9@n2')],
    expected: 'undecided',
  },
  {
    title: 'the same, where a sloppy write of it was acknowledged before',
    events: [sloppy(requested(2, 'put b')), replied(2, 'ok'), deleted, surveyedCopies('b 9@n2')],
    expected: 'undecided',
  },
  {
    title: 'a read of it before the healing',
    events: [deleted, lateRead('a'), healed, surveyedCopies('- 6@n1')],
    expected: 'holds',
  },
  {
    title: 'a read of it after the healing',
    events: [deleted, healed, lateRead('a'), surveyedCopies('- 6@n1')],
    expected: { broken: 'a read of a deleted key' },
  },
  {
    title: 'a read after the healing that was asked for before the deletion was acknowledged',
    events: [healed, requested(2, 'read'), deleted, replied(2, 'ok a'), surveyedCopies('- 6@n1')],
    expected: 'holds',
  },
  {
    title: 'an ended value with its tombstones',
    events: [ended, surveyedCopies('- 5@n1+')],
    expected: 'holds',
  },
  {
    title: 'an ended value alive at a replica',
    events: [ended, surveyed(1, [copy('- 5@n1+')]), surveyed(2, [a])],
    expected: { broken: 'a deleted key alive at the end' },
  },
  {
    title: 'a read of a value that another read had found ended',
    events: [healed, ended, lateRead('a'), surveyedCopies('- 5@n1+')],
    expected: { broken: 'a read of a deleted key' },
  },
  { title: 'no survey', events: [deleted], expected: 'undecided' },
]);
