import test from 'ava';
import { key } from '../../../../src/base/model/ids.ts';
import { Ring } from '../../../../src/store/node/core/ring/ring.ts';
import { JointRing } from '../../../../src/store/node/ring/joint-ring.ts';
import { plainMembers } from '../plain-members.ts';

const KEYS = Array.from({ length: 500 }, (_, index) => key(`key-${index}`));

test('a key has its replicas of both rings, whatever was looked up before', (t) => {
  const current = new Ring(plainMembers([1, 2, 3, 4]), 8);
  for (const nextMembers of [[1, 2, 3, 4, 5], [1, 3], []]) {
    const next = new Ring(plainMembers(nextMembers), 8);
    const joint = new JointRing(current, next);
    for (const count of [3, 1, 2])
      t.deepEqual(
        KEYS.map((of) => joint.preferenceList(of, count)),
        KEYS.map((of) => [
          ...new Set([...current.preferenceList(of, count), ...next.preferenceList(of, count)]),
        ]),
      );
  }
});
