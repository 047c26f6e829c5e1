import test from 'ava';
import { openStream } from '../../../../../src/base/lib/random.ts';
import { nodeId } from '../../../../../src/base/model/ids.ts';
import { IntroducerSchedule } from '../../../../../src/store/node/core/membership/introducer-schedule.ts';
import { LAN } from '../../../../../src/store/node/profiles.ts';

const contacts = [1, 2, 3].map(nodeId);

function attempts(count: number, seed = 1) {
  const introduction = new IntroducerSchedule(contacts, LAN, openStream(seed, 'gossip'));
  return Array.from({ length: count }, () => introduction.next());
}

test('introducers are asked in turn without end', (t) => {
  const asked = attempts(30).map((attempt) => attempt?.introducer);
  for (let nth = 0; nth + 3 <= asked.length; nth += 1)
    t.is(new Set(asked.slice(nth, nth + 3)).size, 3, `${asked}`);
});

test('new nodes begin with different introducers', (t) => {
  const first = Array.from({ length: 40 }, (_, seed) => attempts(1, seed)[0]?.introducer);
  t.is(new Set(first).size, 3);
});

test('after the first turn waits grow to twice the setting, and differ between nodes', (t) => {
  const waits = attempts(30).map((attempt) => Number(attempt?.waitTicks));
  const usual = Number(LAN.joinRetryTicks);
  t.deepEqual(waits.slice(0, 3), [usual, usual, usual]);
  t.true(waits.slice(3).every((wait) => wait >= usual && wait <= 2 * usual));
  t.notDeepEqual(
    waits,
    attempts(30, 2).map((attempt) => Number(attempt?.waitTicks)),
  );
});

test('a node without introducers asks nobody', (t) => {
  t.is(new IntroducerSchedule([], LAN, openStream(1, 'gossip')).next(), undefined);
});
