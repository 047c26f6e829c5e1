import { hashColumns } from '../../../../base/lib/hash.ts';
import type { Tick } from '../../../../base/model/time.ts';
import { createDefaultSeats } from './seat.ts';

/**
 * The members that a heartbeat list covers, as parallel arrays with one row per member. Immutable, so that
 * tables and messages can share one instance.
 */
export interface MemberRows {
  /** Node IDs in ascending order. */
  readonly ids: Int32Array;
  /** The boot count of each member. */
  readonly incarnations: Int32Array;
  /** Each member's `Seat` (packed zone and weight), which is fixed for one incarnation. */
  readonly seats: Int32Array;
  /** A 64-bit hash of `ids` and `incarnations`, for fast equality checks. */
  readonly fingerprint: readonly [number, number];
}

/** The payload of a `heartbeat` gossip message: the latest heartbeat of each member. Immutable once sent. */
export interface HeartbeatList {
  readonly memberRows: MemberRows;
  /** When the list was created. This and all other ticks in the list are by the sender's clock. */
  readonly createdAt: Tick;
  /**
   * A buffer shared by many lists, to save allocations. With n members, `words[start + row]` is a member's
   * heartbeat counter (or `NO_NEWS`), and `words[start + n + row]` is the tick at which it was sent.
   */
  readonly words: Int32Array;
  readonly start: number;
}

/** The heartbeat of a member about which the sender has no recent news. Lower than every real one. */
export const NO_NEWS = -1;

/** Creates `MemberRows`. By default, members have no zone and weight 1. */
export function createMemberRows(
  ids: Int32Array,
  incarnations: Int32Array,
  seats = createDefaultSeats(ids.length),
): MemberRows {
  return { ids, incarnations, seats, fingerprint: hashColumns(ids, incarnations) };
}

/** Returns whether both have the same members and incarnations, judging by their fingerprints. */
export function areSameRows(a: MemberRows, b: MemberRows): boolean {
  if (a === b) return true;
  return (
    a.ids.length === b.ids.length &&
    a.fingerprint[0] === b.fingerprint[0] &&
    a.fingerprint[1] === b.fingerprint[1]
  );
}

/**
 * Merges a received list into a table with the same rows. Wherever the list has a higher heartbeat, it
 * updates `beats`, `receivedAt` and `sentAt` in place.
 *
 * This is the hottest loop in large clusters, and a branch here would be unpredictable. Instead, `mask` is
 * all ones if the received heartbeat is newer, and `old ^ ((old ^ new) & mask)` selects the value. Heartbeats
 * must differ by less than 2^31.
 * @param words the received list's buffer; see `HeartbeatList.words`
 * @param clockOffset added to the sender's ticks to convert them to this node's clock
 */
export function mergeHeartbeats(
  words: Int32Array,
  start: number,
  clockOffset: number,
  now: number,
  beats: Int32Array,
  receivedAt: Int32Array,
  sentAt: Int32Array,
): void {
  const rowCount = beats.length;
  for (let row = 0; row < rowCount; row += 1) {
    const knownBeat = beats[row] as number;
    const beat = words[start + row] as number;
    const mask = (knownBeat - beat) >> 31;
    const lastReceivedAt = receivedAt[row] as number;
    const lastSentAt = sentAt[row] as number;
    beats[row] = knownBeat ^ ((knownBeat ^ beat) & mask);
    receivedAt[row] = lastReceivedAt ^ ((lastReceivedAt ^ now) & mask);
    sentAt[row] =
      lastSentAt ^ ((lastSentAt ^ ((words[start + rowCount + row] as number) + clockOffset)) & mask);
  }
}
