import test from 'ava';
import { Dice, openStream } from '../../../src/base/lib/random.ts';
import type { Key, NodeId } from '../../../src/base/model/ids.ts';
import type { StoredRecord } from '../../../src/base/model/record.ts';
import type { Tick } from '../../../src/base/model/time.ts';
import { mergeScans } from '../../../src/cluster/controller/stored-keys.ts';
import { scanKeys } from '../../../src/store/node/listing/scan-keys.ts';
import { orderRecords } from '../../store/node/listing/ordered-records.ts';

test('the pages list each key whose newest record is a value once, with the nodes that have that record', (t) => {
  for (let seed = 1; seed <= 100; seed += 1) {
    const dice = new Dice(openStream(seed, 'keys'));
    const stores: StoredRecord[][] = [[], [], []];
    const wanted = [...'abcdefghijklmnop'].flatMap((key) => {
      // 0 is no record, and 2 a tombstone.
      const counters = stores.map(() => dice.below(4));
      counters.forEach((counter, node) => {
        const version = { counter, writer: 1 as NodeId, incarnation: 1 };
        if (counter > 0) stores[node]?.push({ key: key as Key, version, value: counter === 2 ? null : '1' });
      });
      const newest = Math.max(...counters);
      return newest % 2 === 0 ? [] : { key, node_ids: [0, 1, 2].filter((node) => counters[node] === newest) };
    });
    const limit = 1 + dice.below(5);
    const listed: unknown[] = [];
    let after: Key | undefined;
    do {
      const scans = stores.map((records) =>
        scanKeys(orderRecords(records), { prefix: '', after, limit }, 0 as Tick),
      );
      const page = mergeScans(new Map(scans.entries()), limit);
      listed.push(...page.keys);
      after = page.next;
    } while (after !== undefined);
    t.deepEqual(listed, wanted, `seed ${seed}`);
  }
});
