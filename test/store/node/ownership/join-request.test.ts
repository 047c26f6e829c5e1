import test from 'ava';
import { nodeId } from '../../../../src/base/model/ids.ts';
import { DRILL } from '../../../../src/store/node/profiles.ts';
import { TIMERS } from '../../../../src/store/node/timer.ts';
import { sends } from '../recorded-effects.ts';
import { listAdoptedEpochs } from './adopted-epochs.ts';
import { AgreedNode } from './agreed-node.ts';
import { epochOf } from './epochs.ts';

/** Node 1, at the address that nodes 4 and 9 had before. */
function startNode(owners: readonly number[], up: readonly number[]): AgreedNode {
  const one = new AgreedNode([{ kind: 'epoch', epoch: epochOf(3, owners), anew: false }]);
  one.admit(...up);
  one.setPredecessors(4, 9);
  return one;
}

/** For each join request of one round, the nodes that it replaces. */
const listReplaced = (one: AgreedNode) =>
  sends(one.elapse(TIMERS.ring)).flatMap(({ message }) =>
    message.kind === 'wish' && message.wish.kind === 'join' ? [message.wish.replaces ?? []] : [],
  );

test('a node asks to replace the dead owner at its address', (t) => {
  t.deepEqual(listReplaced(startNode([2, 3, 4], [2, 3])), [[4]]);
});

test('a node waits while the owner at its address seems up, and then joins without replacing it', (t) => {
  const one = startNode([2, 3, 4], [2, 3, 4]);
  t.deepEqual(listReplaced(one), []);
  one.now = DRILL.removeAfterTicks;
  t.deepEqual(listReplaced(one), [[]]);
});

test('two nodes that lose their disks at once inherit neither votes nor records', (t) => {
  const listEpochs = (cluster: string) =>
    listAdoptedEpochs(
      `{ title: t, cluster: ${cluster}, faults: [{ at: 500, restart: [n2, n3], disk: lost }], end: 3000 }`,
    );
  t.deepEqual(listEpochs('{ nodes: 3 }'), ['1,2,3']);
  t.regex(listEpochs('{ nodes: 5 }').at(-1) ?? '', /^1,2,3,4,5 to /, 'some keys have lost two replicas');
  t.is(listEpochs('{ nodes: 5, replicas: 5 }').at(-1), '1,4,5,7,8');
});

test('a restarted node whose permanent removal is repeated stays out in later epochs', (t) => {
  const one = startNode([2, 3, 4], [2, 3]);
  one.requestChange({ kind: 'leave', node: nodeId(1), epoch: 1 });
  t.deepEqual(listReplaced(one), []);
  one.adopt(epochOf(5, [2, 3]));
  t.deepEqual(listReplaced(one), []);
});
