import test from 'ava';
import { listCallAccesses } from '../../../src/check/recovery/accesses.ts';
import { isAccepted, listAnsweringHosts } from '../../../src/check/recovery/hosts.ts';
import { checkRecovery } from '../../../src/check/recovery/recovery.ts';
import { makeRun, nameVerdict } from './made-up-run.ts';

const norm = (answering, reading, writing, more) => ({ norm: { answering, reading, writing }, ...more });
const [ALL, LEADER] = [norm(3, 3, 3), norm(3, 1, 1)];
const READ = 'put k a 123, pass, read k a 123';
const WELL = `${READ}, put n x 123`;
const TWO = 'put k a, pass, read k a 12, put n x 12';
const [DOWN, SILENT] = ['a host does not start again', 'a host does not respond again'];
const [NO_READS, FEW_READS] = ['reads are not served again', 'a host does not serve reads again'];
const [NO_WRITES, FEW_WRITES] = ['writes are not accepted again', 'a host does not accept writes again'];
const [STUCK, REFUSED] = ['some keys cannot be written', { refusedKeys: ['k'] }];

for (const [title, expected, text, options] of [
  ['a cluster that serves as before passes', 'holds', `${WELL}`, ALL],
  ['one host that stays down fails', DOWN, `${WELL}`, norm(3, 3, 3, { down: [2] })],
  ['it fails even if nothing has worked', DOWN, 'pass', { down: [2] }],
  ['writes that never worked leave it open', 'undecided', 'put k a 1 refused, pass, read k -'],
  ['so do reads that never worked', 'undecided', 'put k a, pass, read k a 1 refused, put n x'],
  ['after a baseline they fail', NO_READS, 'put k a, pass, read k a 123 refused, put n x 123', ALL],
  ['one unserved key fails', NO_READS, `put j b, ${WELL}`, ALL],
  ['a key that a read has shown must be served', NO_READS, `put j b 1 unknown, read j b, ${WELL}`, ALL],
  ['a key that may not exist need not', 'holds', `put j b 1 unknown, read j -, ${WELL}`, ALL],
  ['without a baseline it must', NO_READS, `put j b 1 unknown, ${WELL}`],
  ['refused writes fail', NO_WRITES, `${READ}, put n x 123 refused`],
  ['writes of unknown fate fail', NO_WRITES, `${READ}, put n x 123 unknown`],
  ['a declined write is accepted', 'holds', `${READ}, put n x 1 declined`],
  ['so is one whose condition fails', 'holds', `${READ}, update n x 1 not-found`],
  ['a put has no condition', NO_WRITES, `${READ}, put n x 1 not-found`],
  ['a refusal is no failed condition', NO_WRITES, `${READ}, update n x 1 refused`],
  ['one key that takes no write fails', STUCK, `${WELL}, put k b 1 refused`, REFUSED],
  ['a guessed acknowledgement excuses it', 'holds', `${WELL}, put k b 2 refused, put k b 1 guessed`, REFUSED],
  ['a late acknowledgement does not', STUCK, `${WELL}, put k b`, REFUSED],
  ['a guessed refusal does not', STUCK, `${WELL}, put k b 1 doubted`, REFUSED],
  ['a refusal is a response', 'holds', `${TWO}, read k a 3 refused`, LEADER],
  ['a closed port is none', SILENT, `${TWO}, read k a 3 silent`, LEADER],
  ['a timeout is none', SILENT, `${TWO}, read k a 3 timeout`, LEADER],
  ['a response to the load is too early', SILENT, `read k - 3, ${TWO}`, LEADER],
  ['a host that may be a standby leaves it open', 'undecided', `${TWO}`, norm(2, 1, 1)],
  ['so does a former primary', 'undecided', `put k b 3, ${TWO}`, norm(2, 1, 1)],
  ['without a baseline, hosts are not counted', 'holds', `${TWO}`],
  ['a host that has left is not counted', 'holds', `${TWO}`, norm(3, 3, 3, { targets: [1, 2] })],
  ['one key at too few hosts fails', FEW_READS, `put j b, ${WELL}, read j b 12`, ALL],
  ['so does a later key', FEW_READS, 'put k a, put j b, pass, read k a 123, read j b 12, put n x 123', ALL],
  ['hosts may serve it in different passes', 'holds', `put j b, ${WELL}, read j b 12, pass, read j b 3`, ALL],
  [
    'a sampled key needs one host',
    'holds',
    `put j b, ${WELL}, read j b`,
    norm(3, 3, 3, { sampledKeys: ['j'] }),
  ],
  ['so does a deleted key', 'holds', `delete j -, ${WELL}, read j -`, ALL],
  ['a key with a value needs all', FEW_READS, `put j b, delete j - 1 unknown, ${WELL}, read j b`, ALL],
  ['a lost key is no second failure', 'holds', `put j b, ${WELL}, read j -`, ALL],
  ['it counts if all keys are lost', FEW_READS, 'put k a, pass, read k -, put n x 123', ALL],
  ['one host that takes no write fails', FEW_WRITES, `${READ}, put n x 112, put n x 3 refused`, ALL],
  ['another leader may take the writes', 'holds', `${READ}, put n x 12 refused, put n x 3`, norm(3, 3, 1)],
])
  test(`recovery: ${title}`, (t) => void t.is(nameVerdict(checkRecovery(makeRun(text, options))), expected));

test('an undecided recovery names the silent hosts', (t) => {
  t.deepEqual(checkRecovery(makeRun(TWO, norm(2, 1, 1))).silentHosts, [3]);
});

test('the calls of an adapter respond and are accepted like requests, and a dequeue is no write', (t) => {
  const call = (node, kind, outcome) => ({
    kind,
    outcome,
    events: { called: { event: { node } }, returned: { event: { kind: 'returned' } } },
  });
  const accesses = listCallAccesses(
    [call(1, 'add', 'ok'), call(2, 'take', 'ok'), call(3, 'add', 'unknown')],
    ({ kind }) => [{ kind }],
  );
  t.deepEqual(
    [listAnsweringHosts(accesses), accesses.map(isAccepted)],
    [
      [1, 2, 3],
      [true, false, false],
    ],
  );
});
