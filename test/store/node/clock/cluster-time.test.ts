import test from 'ava';
import { nodeId } from '../../../../src/base/model/ids.ts';
import { tick } from '../../../../src/base/model/time.ts';
import type { DateReply } from '../../../../src/store/node/clock/clock-message.ts';
import {
  ClusterTime,
  findMedianOffset,
  type StoredTime,
} from '../../../../src/store/node/clock/cluster-time.ts';
import { WallClock } from '../../../../src/store/node/clock/wall-clock.ts';

const HOUR = 3_600_000;
const NOW = tick(100 * HOUR);

/** Starts one of the owners 1 to 3, whose system clock shows `NOW`. */
function start(stored?: StoredTime) {
  const clock = new WallClock();
  const time = new ClusterTime({ systemOffset: 0, stored }, clock, 10_000, NOW);
  const hear = (from: number, kind: DateReply['kind'], ahead: number, roundTrip = 0): number => {
    const reply = { kind, askedAt: tick(NOW + clock.offset - roundTrip), date: tick(NOW + ahead) };
    time.onReply(nodeId(from), reply, [1, 2, 3].map(nodeId), NOW);
    return clock.offset;
  };
  return { clock, time, hear };
}

test('a guess adds the stored offset, is not before the stored date, and counts no error twice', (t) => {
  t.is(start({ offset: -HOUR, date: 0 }).clock.offset, -HOUR);
  t.is(start({ offset: -900 * HOUR, date: NOW - 5 }).clock.offset, -5);
  t.is(start({ offset: HOUR, date: NOW + 5 }).clock.offset, HOUR);
  t.is(start({ offset: HOUR, date: NOW - 5 }).clock.offset, 0);
});

test('the system clock moves a guess, and afterward only the stored offset', (t) => {
  const { clock, time } = start();
  time.setSystemOffset(HOUR, NOW);
  time.confirm(NOW);
  time.setSystemOffset(3 * HOUR, NOW);
  t.deepEqual([clock.offset, time.toStore?.offset], [HOUR, -2 * HOUR]);
});

test("a starting node takes the time from an owner's prompt reply, also within the tolerated skew", (t) => {
  const { hear } = start();
  t.is(hear(4, 'cluster-date', HOUR), 0);
  t.is(hear(2, 'cluster-date', HOUR, 8_000), 0);
  t.is(hear(2, 'cluster-date', -9_000), -9_000);
  t.is(hear(3, 'cluster-date', HOUR), -9_000);
});

test('a majority moves a date only if it agrees, in replies to one request', (t) => {
  const { hear } = start();
  t.is(hear(2, 'date', HOUR, 900), 0);
  t.is(hear(3, 'date', HOUR), 0);
  t.is(hear(2, 'date', 2 * HOUR), 0);
  t.is(hear(2, 'date', HOUR + 7), HOUR);
});

test('one wrong system clock does not change the conversion to Unix time', (t) => {
  t.deepEqual([[], [5], [-9, 0], [0, 9], [5, -9, 5]].map(findMedianOffset), [0, 5, 0, 0, 5]);
});

test('a date moves to the median of the owners, but to no guess, and not by the delay of a reply', (t) => {
  const move = (kind: DateReply['kind'], aheads: readonly number[], roundTrip = 0): number | undefined => {
    const { time, hear } = start();
    time.confirm(NOW);
    return aheads.map((ahead, index) => hear(index + 2, kind, ahead, roundTrip)).at(-1);
  };
  t.is(move('cluster-date', [8_000, HOUR]), 8_000);
  t.is(move('cluster-date', [-HOUR, -8_000]), -8_000);
  t.is(move('cluster-date', [-8_000, 8_000]), 0);
  t.is(move('cluster-date', [-1_500, -1_500], 1_500), 0);
  t.is(move('date', [8_000, 8_000]), 0);
});

test('a node makes up for a suspension no further than its system clock and an owner both show', (t) => {
  const wake = (gain: number, kind: DateReply['kind'], ahead: number): number => {
    const { time, hear } = start();
    time.confirm(NOW);
    hear(2, 'cluster-date', 0);
    time.setSystemOffset(gain, NOW);
    hear(2, kind, ahead);
    return hear(2, kind, ahead);
  };
  t.is(wake(8_000, 'cluster-date', HOUR), 8_000);
  t.is(wake(HOUR, 'cluster-date', 8_000), 8_000);
  t.is(wake(HOUR, 'cluster-date', 0), 0);
  t.is(wake(HOUR, 'date', HOUR), 0);
});

test('a node does not make up for the lead that an owner had before the gain', (t) => {
  for (const slept of [0, 3_000]) {
    const { time, hear } = start();
    time.confirm(NOW);
    hear(2, 'cluster-date', 8_000);
    time.setSystemOffset(HOUR, NOW);
    hear(2, 'cluster-date', 8_000 + slept);
    t.is(hear(2, 'cluster-date', 8_000 + slept), slept);
  }
});

test('an owner stays a witness through a second gain, but not once the first is forgotten', (t) => {
  for (const isForgotten of [false, true]) {
    const { time, hear } = start();
    time.confirm(NOW);
    hear(2, 'cluster-date', 0);
    time.setSystemOffset(8_000, NOW);
    if (isForgotten) time.missedTicks = 0;
    time.setSystemOffset(HOUR, NOW);
    t.is(time.needsReplyFrom(nodeId(2)), !isForgotten);
    t.is(hear(2, 'cluster-date', 8_000), isForgotten ? 0 : 8_000);
  }
});
