import { nodeId } from '../../../../../src/base/model/ids.ts';
import { tick } from '../../../../../src/base/model/time.ts';
import { DEFAULT_SEAT } from '../../../../../src/store/node/core/membership/seat.ts';
import type { MemberChange } from '../../../../../src/store/node/core/note.ts';
import { MemberTable } from '../../../../../src/store/node/membership/swim/member-table.ts';
import { STATUSES } from '../../../../../src/store/node/membership/swim/record.ts';

/** A SWIM record as an object. */
export interface RecordFields {
  readonly member: number;
  readonly status: keyof typeof STATUSES;
  readonly incarnation?: number;
  readonly refutation?: number;
  readonly accuser?: number;
}

export function records(...told: readonly RecordFields[]): Int32Array {
  return Int32Array.from(
    told.flatMap(({ member, status, incarnation = 1, refutation = 0, accuser = 0 }) => [
      member,
      incarnation,
      refutation,
      DEFAULT_SEAT,
      STATUSES[status],
      accuser,
    ]),
  );
}

/** The member table of node `self`, and the changes that it has reported. */
export function createRecordedTable(self: number) {
  const changes: string[] = [];
  const first = { id: nodeId(self), incarnation: 1, seat: DEFAULT_SEAT, membersBeforeRestart: new Map() };
  const note = (change: MemberChange, member: number) => changes.push(`${change} ${member}`);
  const table = new MemberTable(first, tick(0), note);
  const receive = (told: RecordFields, now = 1): void => {
    const words = records(told);
    const status = STATUSES[told.status];
    if (table.compare(words, 0, status) > 0) table.applyRecord(words, 0, status, tick(now));
  };
  return { table, changes, hear: receive };
}
