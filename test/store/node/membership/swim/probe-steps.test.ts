import test from 'ava';
import { tick, ticks } from '../../../../../src/base/model/time.ts';
import { SynchronizedProbeOrder } from '../../../../../src/store/node/membership/swim/probe-order.ts';
import { createRecordedTable } from './records.ts';

const INTERVAL = 6;

/** The members that probe each member of a group of `size` nodes, of which `failed` are down. */
function createProbers(size: number, failed: readonly number[] = []) {
  const ids = Array.from({ length: size }, (_, index) => 3 * index + 1);
  const alive = ids.filter((id) => !failed.includes(id));
  const steps = new Map(
    alive.map((self) => {
      const { table, hear: receive } = createRecordedTable(self);
      for (const member of ids) if (member !== self) receive({ member, status: 'alive' });
      for (const member of failed) receive({ member, status: 'down' });
      return [self, new SynchronizedProbeOrder(table, ticks(INTERVAL))];
    }),
  );
  const targets = (round: number) =>
    alive.map((id) => Number(steps.get(id)?.next(tick(round * INTERVAL + (id % INTERVAL)))));
  return { alive, targets };
}

for (const size of [2, 3, 4, 13, 40])
  test(`of ${size} members each is probed by one other in each round, and by all others in turn`, (t) => {
    const { alive, targets } = createProbers(size, size > 10 ? [1, 10] : []);
    const seen = alive.map(() => new Set<number>());
    for (let round = 0; round < alive.length - 1; round += 1) {
      const probed = targets(round);
      t.deepEqual(
        [...probed].sort((a, b) => a - b),
        alive,
      );
      for (const [prober, target] of probed.entries()) {
        t.not(target, alive[prober]);
        seen[prober]?.add(target);
      }
    }
    for (const others of seen) t.is(others.size, alive.length - 1);
  });

test('if neighbours fail together, up to half of the group, each is probed in one of any two rounds', (t) => {
  const { alive, targets } = createProbers(60);
  const failed = new Set(alive.slice(10, 40));
  for (let first = 0; first < 58; first += 1) {
    const found = new Set<number>();
    for (const round of [first, first + 1])
      for (const [prober, target] of targets(round).entries())
        if (!failed.has(alive[prober] as number) && failed.has(target)) found.add(target);
    t.is(found.size, failed.size, `from round ${first}`);
  }
});

test('a node without other members probes nobody', (t) => {
  t.is(new SynchronizedProbeOrder(createRecordedTable(7).table, ticks(INTERVAL)).next(tick(0)), undefined);
});
