import test from 'ava';
import { makeLegible } from '../../src/web/style/legible.ts';

test('words from right to left are isolated, and control characters become visible', (t) => {
  t.is(makeLegible("put אב גד = 'سلام' 12"), "put \u2067אב גד\u2069 = '\u2067سلام\u2069' 12");
  t.is(makeLegible('k\u202e\u0007 is safe'), 'k\ufffd\ufffd is safe');
});
