import test from 'ava';
import { checkFinalAgreement, checkNoLostWrite } from '../../../src/check/recovery/checkers.ts';
import { makeRun, nameVerdict } from './made-up-run.ts';

const [LOST, SPLIT] = ['an acknowledged write is lost', 'the hosts disagree'];
const [KEPT, NORM, DENYING] = ['put j x, pass, read j x', { norm: {} }, { norm: { denying: 1 } }];
const BOTH = 'put k a, pass, read k a 12, read k - 3';

for (const [title, expected, text, options] of [
  ['one write that is read back passes', 'holds', `${KEPT}`],
  ['one lost write among others fails', LOST, `put i y, put k a, ${KEPT}, read i y, read k - 123`],
  ['one host with the write is enough', 'holds', 'put k a, pass, read k - 12, read k a 3'],
  ['a value that nobody wrote is a loss', LOST, 'put k a, pass, read k z'],
  ['one unreadable key prevents a pass', 'undecided', `put k a, ${KEPT}, read k a 1 refused`],
  ['it does so with a baseline too', 'undecided', `put k a, ${KEPT}`, NORM],
  ['an unreadable key hides no loss', LOST, 'put j x, put k a, pass, read k -'],
  ['a read of the load is no final read', 'undecided', `put k a, read k a, ${KEPT}`],
  ['a read of unknown fate finds nothing', 'undecided', `put k a, ${KEPT}, read k - 1 unknown`],
  ['a deleted key may be refused', 'holds', `put k a, delete k -, ${KEPT}`, NORM],
  ['only a baseline allows that', 'undecided', `put k a, delete k -, ${KEPT}`],
  ['a key that may be deleted may be refused', 'holds', `put k a, delete k - 1 unknown, ${KEPT}`, NORM],
  ['a key that is written again must be served', 'undecided', `delete k -, put k a, ${KEPT}`, NORM],
  ['an unacknowledged key need not be served', 'holds', `put k a 1 unknown, ${KEPT}`],
  ['no acknowledged write is no pass', 'vacuous', 'put k a 1 unknown, pass, read k a'],
  ['an unread deletion is no pass', 'vacuous', 'delete k -, pass', NORM],
  ['a write after the final reads is not judged', 'holds', `${KEPT}, put j y`],
  ['such a write excuses no loss', LOST, 'put k a, pass, put k b, read k b'],
  ['a sloppy write may vanish', 'holds', `put k a 1 sloppy, ${KEPT}, read k -`],
  ['a write that expires may vanish', 'holds', 'put k a 1 expiring, pass, read k -'],
  ['an older expiry excuses nothing', LOST, 'put k a 1 expiring, put k b, pass, read k -'],
  ['a write that timed out may take effect', 'holds', 'put k a, put k b 1 timeout, pass, read k b'],
  [
    'a reply after the timeout promises nothing',
    'holds',
    'put k a, put k b 1 timeout, reply k, pass, read k a',
  ],
  ['an open write may come last', 'holds', 'put k a 1 open, read k a, put k b, pass, read k a'],
  ['a repeated request is no new write', 'holds', 'put k a, put k b, put k a 1 repeated, pass, read k b'],
  ['a key outside the workload is not read', 'holds', `put k a 1 scripted, ${KEPT}`],
  ['a scripted write of its keys counts', LOST, 'put k a, put k b 1 scripted, pass, read k a'],
  ['a write that was seen cannot come late', LOST, 'put k a 1 unknown, read k a, put k b, pass, read k a'],
  ['one that was seen later can', 'holds', 'put k a 1 unknown, put k b, read k a, pass, read k a'],
  ['so can one with a repeated value', 'holds', 'put k a 12 unknown, read k a, put k b, pass, read k a'],
  ['a missing key proves no deletion', 'holds', 'delete k - 1 unknown, read k -, put k b, pass, read k -'],
  ['an earlier pass excuses no loss', LOST, 'put k a, pass, read k a 2, pass, read k -'],
  ['a pass of refusals hides no loss', LOST, 'put k a, pass, read k -, pass, read k a 1 refused'],
])
  test(`acknowledged-writes: ${title}`, (t) =>
    void t.is(nameVerdict(checkNoLostWrite(makeRun(text, options))), expected));

test('a write after the load can be lost, but makes no pass', (t) => {
  const judge = (value) =>
    nameVerdict(checkNoLostWrite({ ...makeRun(`put k a, pass, read k ${value}`), began: { position: -1 } }));
  t.deepEqual([judge('a'), judge('-')], ['vacuous', LOST]);
});

test('a queue in doubt prevents a pass', (t) => {
  const run = makeRun(KEPT);
  t.is(
    nameVerdict(checkNoLostWrite({ ...run, keys: [...run.keys, { ...run.keys[0], isInDoubt: true }] })),
    'undecided',
  );
});

for (const [title, expected, text, options] of [
  ['equal values pass', 'holds', 'put k a, pass, read k a 123'],
  ['one serving host passes', 'holds', 'put k a, pass, read k a, read k a 23 refused'],
  ['one host without the value fails', SPLIT, `${BOTH}`, NORM],
  ['two hosts that differ in a later key fail', SPLIT, `${KEPT}, read k a, read k b 2`],
  ['a host in the middle counts', SPLIT, 'pass, read k a, read k b 2, read k a 3'],
  ['a later pass may show the repair', 'holds', `${BOTH}, pass, read k a 123`],
  ['a host that stops serving repairs nothing', 'undecided', `${BOTH}, pass, read k a 12`],
  ['neither does the first host', 'undecided', 'put k a, pass, read k -, read k a 23, pass, read k a 23'],
  ['such a host hides no other key', SPLIT, `${BOTH}, pass, read k a 12, read j x, read j y 2`],
  ['no final read is no pass', 'undecided', 'put k a, read k a, pass, read k a 123 refused'],
  ['a host that denies all keys leaves it open', 'undecided', `${BOTH}, put j x 3 refused`, DENYING],
  ['so does one that redirects writes', 'undecided', `${BOTH}, put j x 3 redirected`, DENYING],
  ['a host that accepts a write denies nothing', SPLIT, `${BOTH}, put j x 3`, DENYING],
  ['a write of the load does not show that', 'undecided', `put j x 3, ${BOTH}`, DENYING],
  ['a host with some value denies nothing', SPLIT, `${BOTH}, read j x 123`, DENYING],
  ['the other hosts must still agree', SPLIT, `${BOTH}, read j x, read j y 2`, DENYING],
])
  test(`convergence: ${title}`, (t) =>
    void t.is(nameVerdict(checkFinalAgreement(makeRun(text, options))), expected));
