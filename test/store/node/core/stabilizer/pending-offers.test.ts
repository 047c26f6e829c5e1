import test from 'ava';
import { key, nodeId } from '../../../../../src/base/model/ids.ts';
import type { Tick } from '../../../../../src/base/model/time.ts';
import { PendingOffers } from '../../../../../src/store/node/core/stabilizer/pending-offers.ts';

test('only new offers are checked while nothing has changed for the others', (t) => {
  const offers = new PendingOffers(1_024);
  for (let number = 0; number < 1_000; number += 1) offers.add(nodeId(2), key(`k${number}`), 0, undefined);
  const checked: string[] = [];
  const isNeeded = (checkedKey: string) => {
    checked.push(checkedKey);
    return checkedKey !== 'gone';
  };
  offers.keepOnly(isNeeded);
  t.is(checked.splice(0).length, 1_000);
  offers.add(nodeId(2), key('gone'), 0, undefined);
  offers.filterNew(isNeeded);
  t.deepEqual(checked.splice(0), ['gone']);
  t.is(offers.size, 1_000);
  offers.filterNew(isNeeded);
  t.deepEqual(checked, []);
});

test('offers that were sent go behind those that have waited longer', (t) => {
  const offers = new PendingOffers(2);
  const add = (name: string, dueAt: number) => offers.add(nodeId(2), key(name), dueAt, undefined);
  const take = (now: number) => offers.takeDue(now as Tick, 1).flatMap(([, keys]) => keys);
  add('a', 0);
  add('b', 50);
  t.deepEqual(take(0), ['a']);
  add('c', 0);
  t.deepEqual([100, 200, 300].map(take), [
    ['a', 'b'],
    ['b', 'c'],
    ['a', 'c'],
  ]);
});
