import test from 'ava';
import { ShardedMap } from '../../../src/base/lib/sharded-map.ts';

test('a sharded map holds what a Map holds, before and after it is split', (t) => {
  const sharded = new ShardedMap<string, number>();
  const plain = new Map<string, number>();
  for (const count of [100, 60_000]) {
    for (let step = 0; step < count; step += 1)
      for (const map of [sharded, plain]) {
        map.set(`k${step}`, step);
        map.set(`k${step >> 1}`, step);
        if (step % 5 === 0) map.delete(`k${step - 7}`);
      }
    t.is(sharded.size, plain.size);
    t.is([...sharded].length, plain.size);
    t.true([...plain].every(([key, value]) => sharded.has(key) && sharded.get(key) === value));
    t.is(
      sharded
        .keys()
        .map((key) => plain.get(key))
        .join(),
      sharded.values().join(),
    );
  }
  sharded.clear();
  t.deepEqual([sharded.size, sharded.get('k1'), sharded.keys()], [0, undefined, []]);
});
