import test from 'ava';
import { hashText } from '../../../../../src/base/lib/hash.ts';
import { key } from '../../../../../src/base/model/ids.ts';
import { RESERVED_PREFIX } from '../../../../../src/base/model/reserved-keys.ts';
import { KEY_HIGH_SEED, keyHigh } from '../../../../../src/store/node/core/ring/position.ts';

test('the position of a cell is the hash of its whole key, as in every release', (t) => {
  for (const prefix of [RESERVED_PREFIX, RESERVED_PREFIX.slice(1)])
    for (const name of ['', 'txn/a', 'lock/\u{1f512}', 'receipts/16383'])
      t.is(keyHigh(key(prefix + name)), hashText(prefix + name, KEY_HIGH_SEED) >>> 0);
});
