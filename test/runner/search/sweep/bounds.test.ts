import test from 'ava';
import { parseSeedRange } from '../../../../src/runner/search/sweep/bounds.ts';

test('--seeds takes a range or a number', (t) => {
  t.deepEqual(parseSeedRange('3..17'), { from: 3, to: 17 });
  t.deepEqual(parseSeedRange('0..0'), { from: 0, to: 0 });
  t.deepEqual(parseSeedRange('100'), { from: 1, to: 100 });
});

const WRONG: readonly (readonly [text: string, complaint: RegExp])[] = [
  ['5..4', /the end of --seeds is '4'; allowed: an integer from 5 to/],
  ['1..2..3', /--seeds is '1\.\.2\.\.3'; allowed: a range/],
  ['1-50', /--seeds is '1-50'; allowed: a range like 1\.\.50, or a count/],
  ['0', /--seeds is '0'; allowed: an integer from 1/],
  ['..', /the start of --seeds is nothing/],
  ['1..9007199254740992', /the end of --seeds is/],
];

test('invalid seeds are refused with what is allowed', (t) => {
  for (const [text, message] of WRONG) t.throws(() => parseSeedRange(text), { message }, text);
});
