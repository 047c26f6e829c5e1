import { hashColumns } from '../../lib/hash.ts';
import type { Tick } from '../time.ts';
import { plainSeats } from './seat.ts';

/**
 * Which members a heartbeat list is about, one in each row. Immutable: a table that learns of another member makes new
 * rows.
 */
export interface MemberRows {
  /** In ascending order. */
  readonly ids: Int32Array;
  readonly incarnations: Int32Array;
  /** The `Seat` of each member, which is fixed for one incarnation. */
  readonly seats: Int32Array;
  /** A 64-bit hash of identities and incarnations, so that equal rows are recognised without comparing them. */
  readonly fingerprint: readonly [number, number];
}

/** Heartbeats of many members, one in each row. Immutable once sent. */
export interface HeartbeatList {
  readonly memberRows: MemberRows;
  /** When the list was made. This and all ticks in the list are on its sender's clock. */
  readonly createdAt: Tick;
  /**
   * From `start` on: first the heartbeat of each member, or NO_NEWS if the sender knows no recent one; then the tick at
   * which each was sent. Many lists share one array, because small arrays cost more to allocate than to fill.
   */
  readonly words: Int32Array;
  readonly start: number;
}

/**
 * Sentinel heartbeat for a member about which the sender has no recent news. It is lower than every real
 * heartbeat.
 */
export const NO_NEWS = -1;

/** @param seats by default, no zones and weight 1 */
export function createMemberRows(
  ids: Int32Array,
  incarnations: Int32Array,
  seats = plainSeats(ids.length),
): MemberRows {
  return { ids, incarnations, seats, fingerprint: hashColumns(ids, incarnations) };
}

export function areSameRows(a: MemberRows, b: MemberRows): boolean {
  if (a === b) return true;
  return (
    a.ids.length === b.ids.length &&
    a.fingerprint[0] === b.fingerprint[0] &&
    a.fingerprint[1] === b.fingerprint[1]
  );
}

/**
 * Takes over every heartbeat that is newer than the known one, row by row.
 *
 * This is the hottest loop of large groups. No processor can predict whether a heartbeat is newer, so a mask selects
 * the values instead of a branch: `mask` has all bits set if it is. Heartbeats must differ by less than 2^31, so that
 * the sign of their difference shows which one is newer.
 * @param words heartbeats from `start` on, and then the ticks at which they were sent
 * @param shift ticks to add to a time of the sender to get the time of this node
 */
export function mergeHeartbeats(
  words: Int32Array,
  start: number,
  shift: number,
  now: number,
  beats: Int32Array,
  receivedAt: Int32Array,
  sentAt: Int32Array,
): void {
  const rows = beats.length;
  for (let row = 0; row < rows; row += 1) {
    const knownBeat = beats[row] as number;
    const beat = words[start + row] as number;
    const mask = (knownBeat - beat) >> 31;
    const lastReceivedAt = receivedAt[row] as number;
    const lastSentAt = sentAt[row] as number;
    beats[row] = knownBeat ^ ((knownBeat ^ beat) & mask);
    receivedAt[row] = lastReceivedAt ^ ((lastReceivedAt ^ now) & mask);
    sentAt[row] = lastSentAt ^ ((lastSentAt ^ ((words[start + rows + row] as number) + shift)) & mask);
  }
}
