import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { repositoryRoot } from '../../../tidy/repository.ts';
import { listAdoptedEpochs } from './adopted-epochs.ts';

const TESTCASE = readFileSync(
  join(repositoryRoot, 'testcases/ring/owners-that-abstain-are-given-up-together.yaml'),
  'utf8',
);

test('once both abstaining owners are given up, the third has the ring alone, and their hosts join again', (t) => {
  const epochs = listAdoptedEpochs(TESTCASE);
  t.true(epochs.includes('1'));
  t.is(epochs.at(-1), '1,5,6', 'a host with an empty disk joins under a new ID');
});

test('giving up a single owner changes the ring only if no disk was damaged', (t) => {
  const onlyOne = TESTCASE.replaceAll('[n2, n3]', 'n3');
  t.deepEqual(listAdoptedEpochs(onlyOne), ['1,2,3']);
  t.true(listAdoptedEpochs(onlyOne.replace(/^.*rot: .*\n/gm, '')).includes('1,2'));
});

test('the other owners end an abstention with two epochs, but only if they are a majority', (t) => {
  const faults = '[{ at: 500, disk: { host: n2, rot: 100% } }, { at: 510, restart: n2 }]';
  const listEpochs = (nodes: number) =>
    listAdoptedEpochs(`{ title: t, cluster: { nodes: ${nodes} }, faults: ${faults}, end: 3000 }`);
  t.deepEqual(listEpochs(3), ['1,2,3', '1,2,3', '1,2,3']);
  t.deepEqual(listEpochs(2), ['1,2']);
});
