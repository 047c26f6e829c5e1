import test from 'ava';
import { nodeId } from '../../../../../src/base/model/ids.ts';
import { tokenPosition } from '../../../../../src/store/node/core/ring/position.ts';
import { RingCache } from '../../../../../src/store/node/core/ring/ring-cache.ts';
import { placeTokens } from '../../../../../src/store/node/core/ring/tokens.ts';
import { plainMembers } from '../../plain-members.ts';

for (const [nodes, perNode] of [
  [0, 1],
  [1, 1],
  [9, 7],
  [1, 64],
  [10, 256],
] as const) {
  test(`${perNode} tokens of each of ${nodes} nodes are sorted by position, then identity`, (t) => {
    const ids = Array.from({ length: nodes }, (_, nth) => nth + 1);
    const expected = ids
      .flatMap((id) =>
        Array.from({ length: perNode }, (_, nth) => ({ id, ...tokenPosition(nodeId(id), nth) })),
      )
      .sort((a, b) => a.high - b.high || a.low - b.low || a.id - b.id);
    const { owners, high, low } = placeTokens(plainMembers(ids), perNode);
    t.deepEqual(
      Array.from(owners, (id, at) => ({ id, high: high[at], low: low[at] })),
      expected,
    );
  });
}

test('a ring depends only on its members, not on cached rings, and is always a new object', (t) => {
  const shared = new RingCache(16);
  const groups = [[1, 2, 3], [1, 2, 3, 4], [1, 2, 3], [2, 3, 4], [2, 3, 4, 5, 6], [7], [1, 2, 3], [2, 3, 4]];
  const made = groups.map((ids) => shared.getRing(plainMembers(ids), undefined));
  t.is(new Set(made).size, groups.length);
  made.forEach((ring, nth) => {
    const anew = new RingCache(16).getRing(plainMembers(groups[nth] ?? []), undefined);
    t.is(ring.arcCount, anew.arcCount);
    for (let arc = 0; arc < ring.arcCount; arc += 1)
      t.deepEqual(ring.preferenceListOfArc(arc, 3), anew.preferenceListOfArc(arc, 3));
  });
});
