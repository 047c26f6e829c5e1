import test from 'ava';
import { nodeId } from '../../../../src/base/model/ids.ts';
import { planOffersAfterChange } from '../../../../src/store/node/core/stabilizer/plan-offers.ts';

type Row = readonly [
  self: number,
  before: readonly number[],
  after: readonly number[],
  targets: readonly number[],
  rank: number,
];

const PLANS: Readonly<Record<string, Row>> = {
  'an unchanged preference list needs no offer': [1, [1, 2, 3], [1, 2, 3], [], 0],
  'the first remaining replica offers to the new one at once': [2, [1, 2, 3], [2, 3, 4], [4], 0],
  'the second remaining replica comes after the first': [3, [1, 2, 3], [2, 3, 4], [4], 1],
  'a holder that is no longer a replica offers to all replicas, after the remaining ones': [
    3,
    [1, 2, 3],
    [1, 2, 4],
    [1, 2, 4],
    2,
  ],
  'without remaining replicas, such a holder offers to all at once': [3, [1, 2, 3], [4, 5, 6], [4, 5, 6], 0],
  'a holder that was in neither list offers to all replicas': [9, [1, 2, 3], [1, 2, 4], [1, 2, 4], 2],
  'a new replica that already holds the key offers it to the other new ones last': [
    4,
    [1, 2, 3],
    [1, 4, 5],
    [5],
    1,
  ],
};

for (const [title, [self, before, after, targets, rank]] of Object.entries(PLANS)) {
  test(title, (t) => {
    const plan = planOffersAfterChange(nodeId(self), before.map(nodeId), after.map(nodeId));
    t.deepEqual(plan, { targets: targets.map(nodeId), rank });
  });
}
