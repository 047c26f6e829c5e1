import { type NodeId, nodeId } from '../../../../../src/base/model/ids.ts';
import { tick } from '../../../../../src/base/model/time.ts';
import type { HeartbeatList } from '../../../../../src/store/node/core/membership/heartbeat-list.ts';
import { createMemberRows, NO_NEWS } from '../../../../../src/store/node/core/membership/heartbeat-list.ts';
import { HeartbeatTable } from '../../../../../src/store/node/core/membership/heartbeat-table.ts';
import { DEFAULT_SEAT } from '../../../../../src/store/node/core/membership/seat.ts';
import type { MemberChange } from '../../../../../src/store/node/core/note.ts';
import { CLASSIC } from '../../../../../src/store/node/profiles.ts';

/** One row of a heartbeat list: the newest heartbeat of a member, and when it was sent. */
export interface Row {
  readonly id: number;
  readonly incarnation: number;
  /** NO_NEWS if the sender of the list knows no recent heartbeat. */
  readonly beat: number;
  readonly sentAt: number;
}

/** A heartbeat list that was created at tick `at`. The rows may be in any order. */
export function createList(rows: readonly Row[], at: number): HeartbeatList {
  const sorted = rows.toSorted((a, b) => a.id - b.id);
  const column = (of: (row: Row) => number): number[] => sorted.map(of);
  return {
    memberRows: createMemberRows(
      Int32Array.from(column((row) => row.id)),
      Int32Array.from(column((row) => row.incarnation)),
    ),
    createdAt: tick(at),
    words: Int32Array.from([...column((row) => row.beat), ...column((row) => row.sentAt)]),
    start: 0,
  };
}

/** The rows of a heartbeat list, without members that have no recent heartbeat. */
export function getRows({ memberRows, words }: HeartbeatList): readonly Row[] {
  const size = memberRows.ids.length;
  return Array.from(memberRows.ids, (id, row) => ({
    id,
    incarnation: memberRows.incarnations[row] ?? 0,
    beat: words[row] ?? NO_NEWS,
    sentAt: words[size + row] ?? 0,
  })).filter(({ beat }) => beat !== NO_NEWS);
}

/** A heartbeat table with the classic settings that records the changes it reports. */
export class RecordedTable {
  readonly table: HeartbeatTable;
  readonly changes: string[] = [];

  constructor(id: number, now = 0) {
    const listener = (change: MemberChange, member: NodeId): void => {
      this.changes.push(`${member} ${change}`);
    };
    this.table = new HeartbeatTable(
      { id: nodeId(id), incarnation: 1, seat: DEFAULT_SEAT, now: tick(now) },
      CLASSIC,
      listener,
    );
  }

  merge(list: HeartbeatList, now: number): void {
    this.table.merge(list, tick(now));
  }

  /** Sends a heartbeat and checks the members. Without a heartbeat the node would suspect itself. */
  checkAndListMembers(now: number): HeartbeatList {
    this.table.incrementHeartbeat(tick(now));
    return this.table.checkAndListMembers(tick(now));
  }

  /** Removes and returns the changes that were reported since the last call. */
  takeChanges(): readonly string[] {
    return this.changes.splice(0);
  }

  /** The visible state of the table at a tick. Checking the members may suspect or remove some. */
  getState(now: number): unknown {
    const list = this.checkAndListMembers(now);
    return { rows: getRows(list), ids: [...list.memberRows.ids], members: [...this.table.members()] };
  }
}
