import test from 'ava';
import { key as toKey } from '../../../../src/base/model/ids.ts';
import type { Operation } from '../../../../src/base/model/operation.ts';
import { InstantCluster } from '../locks/instant-cluster.ts';

const key = toKey('a');
const put = (level: 'linearizable' | 'cas', value = '1'): Operation => ({ kind: 'put', key, value, level });

function recordRequests(cluster: InstantCluster): readonly string[] {
  const kinds: string[] = [];
  cluster.onSend = ({ kind }) => (kind === 'fetch' || kind === 'prepare') && kinds.push(kind);
  return kinds;
}

for (const level of ['linearizable', 'cas'] as const)
  for (const operation of [put(level), { kind: 'read', key, level } as const])
    test(`a ${operation.kind} of level ${level} asks one peer, the other if that is silent, and ends if both are`, (t) => {
      const cluster = new InstantCluster(3);
      cluster.operate(0, put(level));
      const requests = recordRequests(cluster);
      t.is(cluster.operate(0, operation).result?.kind, 'ok');
      cluster.advance(100);
      t.is(requests.length, 1);

      cluster.isLost = (to) => to === 2;
      const slow = cluster.operate(0, operation);
      t.is(slow.result, undefined);
      cluster.advance(100);
      t.deepEqual(slow.result, { kind: 'ok', value: '1' });

      cluster.isLost = () => true;
      const lost = cluster.operate(0, operation);
      cluster.advance(950);
      t.is(lost.result, undefined);
      cluster.advance(100);
      t.deepEqual(lost.result, { kind: 'failed', reason: 'unavailable' });
    });

test('a read whose replies differ queries again before it takes a ballot', (t) => {
  const cluster = new InstantCluster(3);
  cluster.isLost = (to, { kind }) => to === 1 && kind === 'accept';
  cluster.operate(1, put('cas'));
  const requests = recordRequests(cluster);
  const read = cluster.operate(0, { kind: 'read', key, level: 'cas' });
  cluster.advance(100);
  t.deepEqual(read.result, { kind: 'ok', value: '1' });
  t.deepEqual(requests, [...Array(1 + 2 + 2).fill('fetch'), 'prepare']);
});

test('a ballot that one peer refuses goes to the other at once', (t) => {
  const cluster = new InstantCluster(3);
  cluster.isLost = (to) => to === 1;
  for (const value of ['1', '2']) cluster.operate(1, put('cas', value));
  cluster.isLost = () => false;
  const requests = recordRequests(cluster);
  const write = cluster.operate(0, put('cas', '3'));
  t.deepEqual(requests, ['prepare', 'prepare']);
  cluster.advance(50);
  t.is(write.result?.kind, 'ok');
});
