import test from 'ava';
import { ChurnMap } from '../../../src/base/lib/churn-map.ts';

test('the remaining entries keep their order while thousands of others are added and deleted', (t) => {
  const map = new ChurnMap<number, string>();
  for (const stays of [3, 1, 2]) map.set(stays, `v${stays}`);
  for (let passing = 10; passing < 5_000; passing += 1) {
    map.set(passing, 'passing');
    map.delete(passing);
    map.delete(passing);
  }
  t.deepEqual([...map.keys()], [3, 1, 2]);
  t.deepEqual([...map.values()], ['v3', 'v1', 'v2']);
  t.is(map.get(1), 'v1');
  map.clear();
  t.is(map.size, 0);
});
