import test from 'ava';
import { parseDuration } from '../../../src/base/os/parse-number.ts';

test('a duration is a number with a unit', (t) => {
  const times = ['250ms', '90s', '10m', '8h'].map((text) => parseDuration(text, '--time'));
  t.deepEqual(times, [250, 90_000, 600_000, 28_800_000]);
});

test('invalid durations are refused with what is allowed', (t) => {
  for (const text of ['5', '0s', 's', '1.5h', '-1s', '25000h', '25d'])
    t.throws(
      () => parseDuration(text, '--time'),
      { message: /^--time is '.*'; allowed: a time like 90s/ },
      text,
    );
});

test('a time to live may be longer than a timer can wait', (t) => {
  t.is(parseDuration('30d', '--ttl', 2 ** 40), 30 * 86_400_000);
});
