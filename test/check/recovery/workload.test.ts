import test from 'ava';
import { checkWorkload } from '../../../src/check/recovery/workload.ts';
import { makeRun, nameVerdict } from './made-up-run.ts';

const check = ({ trace, accesses }) => checkWorkload(trace, accesses, []);

for (const [title, expected, text, options] of [
  [
    'one success of each kind passes',
    'holds',
    'put k a, put k b 1 refused, pass, read k a, read k a 2 refused',
  ],
  ['a load may only write', 'holds', 'put k a'],
  ['a load may only read', 'holds', 'read k -'],
  ['final reads are no load', 'undecided', 'pass, read k -, put k a'],
  ['scripted requests are no load', 'undecided', 'put k a 1 scripted, put k b 1 refused'],
  ['some operation must succeed', 'undecided', 'read k a 1 refused'],
  ['some write must succeed', 'undecided', 'read k -, put k a 1 unknown, pass, read k a, put k b'],
  ['some final read must succeed', 'undecided', 'put k a, read k a, pass, read k a 1 refused'],
  [
    'some written key must be readable',
    'undecided',
    'read k -, put k a, read j -, read k a 1 refused, put k b',
  ],
  ['a declined write is no success', 'undecided', 'read k -, put k a 1 declined'],
  ['a deleted key need not be', 'holds', 'delete k -, read k a 1 refused'],
  ['neither need one that was refused', 'holds', 'put j x, put k a 1 refused, read k a 1 refused'],
  ['any value shows that reads work', 'holds', 'put j x 1 unknown, read j x, put k a, read k a 1 refused'],
])
  test(`workload: ${title}`, (t) => void t.is(nameVerdict(check(makeRun(text, options))), expected));
