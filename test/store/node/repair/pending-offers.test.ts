import test from 'ava';
import { key, nodeId } from '../../../../src/base/model/ids.ts';
import { PendingOffers } from '../../../../src/store/node/repair/pending-offers.ts';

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
