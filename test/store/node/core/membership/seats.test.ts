import test from 'ava';
import { nodeId } from '../../../../../src/base/model/ids.ts';
import { tick } from '../../../../../src/base/model/time.ts';
import { packSeat } from '../../../../../src/store/node/core/membership/seat.ts';
import { RecordedTable } from './lists.ts';

const SEAT = packSeat(3, 2);
const OTHER = packSeat(4, 2);

test('the seat of a member is gossiped with it', (t) => {
  const first = new RecordedTable(1);
  first.table.recordHeartbeat(nodeId(7), 1, SEAT, 1, tick(1));
  const second = new RecordedTable(2);
  second.merge(first.table.checkAndListMembers(tick(1)), 2);
  t.is(second.table.getSeat(nodeId(7)), SEAT);
  const { ids, seats } = second.table.membersWithSeats();
  t.is(seats[ids.indexOf(7)], SEAT);
  t.deepEqual(
    [...seats].filter((one) => one !== SEAT),
    [packSeat(0, 1), packSeat(0, 1)],
  );
});

test('a new incarnation with another seat joins anew, and one with the same seat does not', (t) => {
  const recorded = new RecordedTable(1);
  recorded.table.recordHeartbeat(nodeId(7), 1, SEAT, 1, tick(1));
  recorded.table.recordHeartbeat(nodeId(7), 2, SEAT, 1, tick(2));
  t.deepEqual(recorded.changes, ['7 joined']);
  recorded.table.recordHeartbeat(nodeId(7), 3, OTHER, 1, tick(3));
  t.deepEqual(recorded.changes, ['7 joined', '7 joined']);
  t.is(recorded.table.getSeat(nodeId(7)), OTHER);
});

test('news of an earlier incarnation does not change the seat', (t) => {
  const recorded = new RecordedTable(1);
  recorded.table.recordHeartbeat(nodeId(7), 2, OTHER, 1, tick(1));
  recorded.table.recordHeartbeat(nodeId(7), 1, SEAT, 9, tick(2));
  t.is(recorded.table.getSeat(nodeId(7)), OTHER);
});
