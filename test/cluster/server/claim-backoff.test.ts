import test from 'ava';
import { nodeId } from '../../../src/base/model/ids.ts';
import { ClaimBackoff } from '../../../src/cluster/server/claim-backoff.ts';

test('a process stays away from its grantors again and again, until the tie is broken', (t) => {
  const draws = [0, 0.9, 0];
  const disconnected: number[] = [];
  const backoff = new ClaimBackoff(
    (owner) => disconnected.push(owner),
    () => draws.shift() ?? 0,
  );
  const refused = [[1], [1], [1], []].map((grantors) => {
    backoff.check(grantors.map(nodeId));
    return [1, 2].filter((peer) => backoff.findRefusal(nodeId(peer)) !== undefined);
  });
  t.deepEqual(refused, [[1], [], [1], []]);
  t.deepEqual(disconnected, [1, 1]);
});
