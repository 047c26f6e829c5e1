import test from 'ava';
import { formatKey } from '../../../src/sim/trace/format/name.ts';

test('a key that is an HTTP request is formatted without headers, and any other key whole', (t) => {
  t.is(formatKey('POST /coupons?day=1\ncontent-type: application/json\nx-user: a'), 'POST /coupons?day=1');
  t.is(formatKey('k\nl'), 'k\ufffdl');
});
