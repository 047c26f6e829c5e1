import test from 'ava';
import { parseDuration, parseSeedRange } from '../../src/cli/parse-number.ts';

test('--seeds takes a range or a number', (t) => {
  t.deepEqual(parseSeedRange('3..17'), { from: 3, to: 17 });
  t.deepEqual(parseSeedRange('0..0'), { from: 0, to: 0 });
  t.deepEqual(parseSeedRange('100'), { from: 1, to: 100 });
});

test('a duration is a number with a unit', (t) => {
  const times = ['250ms', '90s', '10m', '8h'].map((text) => parseDuration(text, '--time'));
  t.deepEqual(times, [250, 90_000, 600_000, 28_800_000]);
});

const WRONG: readonly (readonly [text: string, complaint: RegExp])[] = [
  ['5..4', /the end of --seeds is '4'; allowed: an integer from 5 to/],
  ['1..2..3', /--seeds is '1\.\.2\.\.3'; allowed: a range/],
  ['1-50', /--seeds is '1-50'; allowed: a range like 1\.\.50, or a count/],
  ['0', /--seeds is '0'; allowed: an integer from 1/],
  ['..', /the start of --seeds is nothing/],
  ['1..9007199254740992', /the end of --seeds is/],
];

test('invalid seeds and durations are refused with what is allowed', (t) => {
  for (const [text, message] of WRONG) t.throws(() => parseSeedRange(text), { message }, text);
  for (const text of ['5', '0s', 's', '1.5h', '-1s', '25000h', '1d'])
    t.throws(
      () => parseDuration(text, '--time'),
      { message: /^--time is '.*'; allowed: a time like 90s/ },
      text,
    );
});
