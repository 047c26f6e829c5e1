import test from 'ava';
import { key, requestId } from '../../../../src/base/model/ids.ts';
import { ticks } from '../../../../src/base/model/time.ts';
import { DRILL } from '../../../../src/store/node/profiles.ts';
import { TIMERS } from '../../../../src/store/node/timer.ts';
import { createIntroducer, type LoneNode } from '../lone-node.ts';
import { sends } from '../recorded-effects.ts';
import { recordAt } from '../replication/records.ts';

const SETTINGS = { ...DRILL, rememberMembers: false, antiEntropyIntervalTicks: ticks(0), capacityEntries: 2 };
const [OLDEST, ...NEWER] = [
  recordAt(5, null, key('a')),
  recordAt(6, null, key('b')),
  recordAt(7, null, key('c')),
];

/** One of three replicas, whose three tombstones are old enough to go. */
function createFullReplica(): LoneNode {
  const node = createIntroducer(3, SETTINGS);
  node.receive(2, { kind: 'store', request: undefined, records: [OLDEST, ...NEWER] });
  node.syncDisk();
  node.elapse(TIMERS.tombstones);
  node.now += 5 * SETTINGS.operationTimeoutTicks;
  return node;
}

function confirm(node: LoneNode, replica: number): void {
  node.receive(replica, { kind: 'offered', held: [OLDEST], wanted: [] });
  node.elapse(TIMERS.tombstones);
  node.syncDisk();
}

test('all tombstones are offered, and one beyond the capacity is purged once all replicas have confirmed it', (t) => {
  const node = createFullReplica();
  const entries = [OLDEST, ...NEWER].map(({ key, version }) => ({ key, version }));
  t.deepEqual(
    sends(node.elapse(TIMERS.tombstones)),
    [...node.node.getReplicas(OLDEST.key)]
      .filter((to) => to !== 1)
      .map((to) => ({ to, message: { kind: 'offer', entries } })),
  );
  confirm(node, 2);
  t.is(node.node.allKeys().join(), 'a,b,c');
  confirm(node, 3);
  t.is(node.node.allKeys().join(), 'b,c');
});

test('after the purge neither a hint nor a read repair brings the deleted value back', (t) => {
  const node = createFullReplica();
  confirm(node, 2);
  confirm(node, 3);
  const records = [recordAt(4, 'old', OLDEST.key)];
  const values = [undefined, requestId(1)].map((request) => {
    node.receive(2, { kind: 'store', request, records });
    node.syncDisk();
    return node.node.getRecord(OLDEST.key)?.value;
  });
  t.deepEqual(values, [undefined, undefined]);
});

test('tombstones within the capacity are purged after hintLifeTicks', (t) => {
  const node = createIntroducer(1, SETTINGS);
  node.receive(2, { kind: 'store', request: undefined, records: [OLDEST] });
  node.syncDisk();
  const counts = [0, SETTINGS.hintLifeTicks - 1, 1].map((delay) => {
    node.now += delay;
    node.elapse(TIMERS.tombstones);
    return node.node.allKeys().length;
  });
  t.deepEqual(counts, [1, 1, 0]);
});
