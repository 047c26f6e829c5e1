import test from 'ava';
import * as fc from 'fast-check';
import { nodeId } from '../../../../../src/base/model/ids.ts';
import { tick } from '../../../../../src/base/model/time.ts';
import { NO_NEWS } from '../../../../../src/store/node/core/membership/heartbeat-list.ts';
import { HeartbeatTable } from '../../../../../src/store/node/core/membership/heartbeat-table.ts';
import { DEFAULT_SEAT } from '../../../../../src/store/node/core/membership/seat.ts';
import { CLASSIC } from '../../../../../src/store/node/profiles.ts';
import { createList, RecordedTable, type Row } from './lists.ts';

const TREMOVE = 20;
const TFAIL = 5;
const SELF = 10;
const NOW = 100;
/** Every third node rebooted at this tick. */
const REBOOT_TICK = 90;

/**
 * The heartbeat that a node sent at this tick. Nodes send one in each tick, so two rows of one node never
 * contradict each other.
 */
function createRow(id: number, sentAt: number): Row {
  const hasRebooted = id % 3 === 0 && sentAt >= REBOOT_TICK;
  return { id, incarnation: hasRebooted ? 2 : 1, beat: hasRebooted ? sentAt - REBOOT_TICK : sentAt, sentAt };
}

const someRow = fc
  .tuple(fc.integer({ min: 1, max: 20 }), fc.integer({ min: 60, max: NOW - 1 }), fc.boolean())
  .map(([id, sentAt, untold]) =>
    untold && id % 4 === 0 ? { ...createRow(id, sentAt), beat: NO_NEWS } : createRow(id, sentAt),
  );
const someList = fc
  .uniqueArray(
    someRow.filter(({ id }) => id !== SELF),
    { maxLength: 15, selector: ({ id }) => id },
  )
  .map((rows) => createList(rows, NOW - 1));

/**
 * A table that has received heartbeats before: at NOW some members are removed, some suspected and some alive.
 */
function createUsedTable(): RecordedTable {
  const recorded = new RecordedTable(SELF);
  const all = Array.from({ length: 14 }, (_, i) => i + 1).filter((id) => id !== SELF);
  recorded.merge(
    createList(
      all.filter((id) => id % 2 === 0).map((id) => createRow(id, 78)),
      79,
    ),
    80,
  );
  recorded.merge(
    createList(
      all.filter((id) => id % 2 === 1).map((id) => createRow(id, id > 8 ? 97 : 88)),
      97,
    ),
    98,
  );
  recorded.checkAndListMembers(NOW);
  recorded.takeChanges();
  return recorded;
}

test('the random histories of these tests contain members in every state', (t) => {
  const members = [...createUsedTable().table.members()];
  t.false(members.includes(2));
  t.true(members.includes(3) && members.includes(11));
});

test('merging is commutative: lists that arrive in one tick may come in any order', async (t) => {
  await fc.assert(
    fc.property(fc.array(someList, { maxLength: 5 }), fc.nat(), (lists, turn) => {
      const [one, other] = [createUsedTable(), createUsedTable()];
      for (const list of lists) one.merge(list, NOW);
      const at = lists.length === 0 ? 0 : turn % lists.length;
      for (const list of [...lists.slice(at), ...lists.slice(0, at)].reverse()) other.merge(list, NOW);
      t.deepEqual(other.getState(NOW), one.getState(NOW));
      t.deepEqual(other.takeChanges().toSorted(), one.takeChanges().toSorted());
    }),
    { seed: 1, numRuns: 300 },
  );
});

test('merging is idempotent: a repeated list changes nothing', async (t) => {
  await fc.assert(
    fc.property(someList, (list) => {
      const [one, other] = [createUsedTable(), createUsedTable()];
      one.merge(list, NOW);
      other.merge(list, NOW);
      other.takeChanges();
      other.merge(list, NOW);
      t.deepEqual(other.takeChanges(), []);
      t.deepEqual(other.getState(NOW), one.getState(NOW));
    }),
    { seed: 2, numRuns: 200 },
  );
});

test('merging by rows and merging by identity lead to the same view', async (t) => {
  await fc.assert(
    fc.property(
      fc.array(fc.integer({ min: 60, max: NOW - 1 }), { minLength: 14, maxLength: 14 }),
      (moments) => {
        const [fast, general] = [createUsedTable(), createUsedTable()];
        const rows = moments.map((sentAt, i): Row => {
          const row = createRow(i + 1, sentAt);
          // Only the first incarnation, and no unknown heartbeat of this node, so that the rows remain the
          // same.
          return { ...row, incarnation: 1, beat: row.id === SELF ? NO_NEWS : sentAt };
        });
        fast.merge(createList(rows, NOW - 1), NOW);
        const stranger = { id: 999, incarnation: 1, beat: NO_NEWS, sentAt: NOW - 1 };
        general.merge(createList([...rows, stranger], NOW - 1), NOW);
        t.deepEqual(general.getState(NOW), fast.getState(NOW));
        t.deepEqual(general.takeChanges(), fast.takeChanges());
        t.deepEqual(general.getState(NOW + 4), fast.getState(NOW + 4));
      },
    ),
    { seed: 3, numRuns: 300 },
  );
});

test('a member with recent heartbeats is neither suspected nor removed', async (t) => {
  await fc.assert(
    fc.property(fc.array(someList, { minLength: 1, maxLength: 4 }), fc.nat(TFAIL - 1), (lists, later) => {
      const recorded = createUsedTable();
      for (const list of lists) recorded.merge(list, NOW);
      recorded.takeChanges();
      const fresh = createList(
        [1, 2, 3, 4].map((id) => createRow(id, NOW)),
        NOW,
      );
      recorded.merge(fresh, NOW + 1);
      recorded.checkAndListMembers(NOW + 1 + later);
      const blamed = recorded.takeChanges().filter((line) => /^[1-4] (suspected|removed)$/.test(line));
      t.deepEqual(blamed, []);
    }),
    { seed: 4 },
  );
});

test('a member is removed TREMOVE after its newest heartbeat was sent, whatever path and clocks the rumour had', async (t) => {
  const hop = fc.record({
    // Any clock, including clocks that are about to exceed 32 bits.
    clock: fc.oneof(
      fc.integer({ min: 0, max: 500 }),
      fc.integer({ min: 2 ** 31 - 150, max: 2 ** 31 }),
      fc.integer({ min: 0, max: 2 ** 45 }),
    ),
    // Four hops take less than TREMOVE.
    kept: fc.integer({ min: 0, max: TFAIL - 2 }),
  });
  await fc.assert(
    fc.property(fc.array(hop, { minLength: 1, maxLength: 4 }), (path) => {
      const sentAt = NOW;
      let time = sentAt + 1;
      let list = createList([{ id: 99, incarnation: 1, beat: 7, sentAt }], sentAt);
      let last: RecordedTable | undefined;
      let clock = 0;
      path.forEach((relay, nth) => {
        clock = relay.clock;
        last = new RecordedTable(nth + 1, time + clock);
        last.merge(list, time + clock);
        time += relay.kept;
        list = last.checkAndListMembers(time + clock);
        time += 1;
      });
      last?.takeChanges();
      for (let at = time; at < sentAt + TREMOVE; at += 1) last?.checkAndListMembers(at + clock);
      t.false(last?.takeChanges().includes('99 removed'));
      last?.checkAndListMembers(sentAt + TREMOVE + clock);
      t.deepEqual(
        last?.takeChanges().filter((line) => line.endsWith('removed') && line.startsWith('99')),
        ['99 removed'],
      );
    }),
    { seed: 5, numRuns: 300 },
  );
});

test('a late rumour does not revive a removed member, but a recent heartbeat does', (t) => {
  const recorded = new RecordedTable(SELF, 50);
  recorded.merge(createList([createRow(1, 50)], 50), 51);
  for (let now = 51; now <= 75; now += 1) recorded.checkAndListMembers(now);
  t.deepEqual(recorded.takeChanges(), ['1 joined', '1 suspected', '1 removed']);
  // This heartbeat is newer than the known one, but was sent more than TFAIL ago.
  recorded.merge(createList([createRow(1, 69)], 74), 75);
  t.deepEqual(recorded.takeChanges(), []);
  t.false(recorded.table.isMember(nodeId(1)));
  recorded.merge(createList([createRow(1, 76)], 76), 77);
  t.deepEqual(recorded.takeChanges(), ['1 joined']);
  t.true(recorded.table.isMember(nodeId(1)));
});

test('an unknown member is added only if its newest heartbeat is recent enough', (t) => {
  for (const [sentAt, met] of [
    [80, false],
    [81, true],
    [99, true],
  ] as const) {
    const recorded = new RecordedTable(SELF, 90);
    recorded.merge(createList([{ id: 3, incarnation: 1, beat: 5, sentAt }], 99), 100);
    t.is(recorded.table.isMember(nodeId(3)), met, `sent at ${sentAt}`);
    t.is(recorded.table.size, met ? 2 : 1);
  }
});

test('a new incarnation starts with low heartbeats, and those of the old one no longer count', (t) => {
  const recorded = new RecordedTable(SELF, 50);
  recorded.merge(createList([{ id: 1, incarnation: 1, beat: 900, sentAt: 50 }], 50), 51);
  for (let now = 51; now <= 75; now += 1) recorded.checkAndListMembers(now);
  t.is(recorded.takeChanges().at(-1), '1 removed');
  recorded.merge(createList([{ id: 1, incarnation: 2, beat: 1, sentAt: 80 }], 80), 81);
  t.deepEqual(recorded.takeChanges(), ['1 joined']);
  recorded.merge(createList([{ id: 1, incarnation: 1, beat: 5_000, sentAt: 81 }], 81), 82);
  recorded.checkAndListMembers(86);
  t.deepEqual(recorded.takeChanges(), ['1 suspected']);
});

test('of a remembered member that is silent the last incarnation is known, and that it was not heard', (t) => {
  const membersBeforeRestart = new Map([[nodeId(1), DEFAULT_SEAT]]);
  const self = { id: nodeId(SELF), incarnation: 2, seat: DEFAULT_SEAT, now: tick(50), membersBeforeRestart };
  const roster = new HeartbeatTable(self, CLASSIC, () => t.fail('nobody came or went'));
  const lives = () => [roster.getLatestIncarnation(nodeId(1)), roster.getIncarnation(nodeId(1))];
  t.deepEqual(lives(), [0, 0]);
  roster.merge(createList([{ id: 1, incarnation: 3, beat: NO_NEWS, sentAt: 20 }], 50), tick(51));
  t.deepEqual(lives(), [3, 0]);
  roster.merge(createList([{ id: 1, incarnation: 4, beat: 1, sentAt: 51 }], 51), tick(52));
  t.deepEqual(lives(), [4, 4]);
});

test('the others are all members in order of identity, without the node itself and removed members', async (t) => {
  await fc.assert(
    fc.property(fc.array(someList, { maxLength: 3 }), (lists) => {
      const { table } = lists.reduce((recorded, list) => {
        recorded.merge(list, NOW);
        return recorded;
      }, createUsedTable());
      const peers = [...table.members()].filter((id) => id !== SELF);
      t.deepEqual([...table.others()], peers);
      t.is(table.size, peers.length + 1);
    }),
    { seed: 6 },
  );
});

test('a silent member is no longer gossiped about until it is heard again', (t) => {
  const recorded = new RecordedTable(SELF, 50);
  recorded.merge(createList([createRow(1, 50), createRow(2, 50)], 50), 51);
  recorded.merge(createList([createRow(2, 54)], 54), 55);
  const { memberRows, words } = recorded.checkAndListMembers(56);
  t.deepEqual([...memberRows.ids], [1, 2, SELF]);
  t.is(words[0], NO_NEWS);
  t.is(words[1], 54);
});
