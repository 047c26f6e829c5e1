import type { HeartbeatList, NO_NEWS as NoNews } from '../../core/membership/heartbeat-list.ts';
import type { Waves } from '../../core/membership/waves/waves.ts';
import { absorb, hashColumns } from '../../lib/hash.ts';
import { memberRecordsToJson, wavesToJson } from '../membership-json.ts';
import { atLeastOne } from './basic.ts';
import type { ByteReader, Field } from './field.ts';
import { node, seat, tick } from './ids.ts';

const MIN_ROW_BYTES = 11;
/** Copies of constants of the core, whose code this room may not import. */
const NO_NEWS: typeof NoNews = -1;
/** The seat of a member without a zone and with weight 1. */
const PLAIN_SEAT = 1;

/**
 * A heartbeat list, row by row: node, incarnation and seat, then the heartbeat and when it was sent. Only the words
 * of this list are encoded, not others in the same array. JSON has a row for each member with news: node,
 * incarnation, heartbeat, its age in ticks, and its seat if it has one.
 */
export const heartbeats: Field<HeartbeatList> = {
  write: (writer, { memberRows, createdAt, words, start }) => {
    const rows = memberRows.ids.length;
    writer.uint(createdAt);
    writer.uint(rows);
    for (let row = 0; row < rows; row += 1) {
      writer.uint(memberRows.ids[row] ?? 0);
      writer.uint(memberRows.incarnations[row] ?? 0);
      writer.uint(memberRows.seats[row] ?? 0);
      writer.int32(words[start + row] ?? 0);
      writer.int32(words[start + rows + row] ?? 0);
    }
  },
  read: (reader) => {
    const createdAt = tick.read(reader);
    const rows = reader.count(MIN_ROW_BYTES);
    const ids = new Int32Array(rows);
    const incarnations = new Int32Array(rows);
    const seats = new Int32Array(rows);
    const words = new Int32Array(2 * rows);
    for (let row = 0; row < rows; row += 1) {
      ids[row] = requireAscending(node.read(reader), ids[row - 1] ?? 0, reader);
      incarnations[row] = reader.uint();
      seats[row] = seat.read(reader);
      words[row] = reader.int32();
      words[rows + row] = reader.int32();
    }
    const fingerprint = hashColumns(ids, incarnations);
    return { memberRows: { ids, incarnations, seats, fingerprint }, createdAt, words, start: 0 };
  },
  // These are by far the most frequent messages, so only a sample is hashed: the number of members, the first
  // heartbeat, and when the last one was sent.
  digest: (h, { memberRows, words, start }) => {
    const rows = memberRows.ids.length;
    return absorb(absorb(absorb(h, rows), words[start] ?? 0), words[start + 2 * rows - 1] ?? 0);
  },
  toJson: ({ memberRows, createdAt, words, start }) => {
    const rows = memberRows.ids.length;
    return Array.from(memberRows.ids, (id, row) => [
      id,
      memberRows.incarnations[row] ?? 0,
      words[start + row] ?? NO_NEWS,
      createdAt - (words[start + rows + row] ?? 0),
      ...(memberRows.seats[row] === PLAIN_SEAT ? [] : [memberRows.seats[row]]),
    ]).filter(([, , beat]) => beat !== NO_NEWS);
  },
};

function requireAscending(id: number, previousId: number, reader: ByteReader): number {
  return id > previousId ? id : reader.refuse(`member ${id} behind ${previousId}`);
}

/** Records of SWIM messages, as 32-bit words. */
export const memberRecords: Field<Int32Array> = {
  write: (writer, words) => {
    writer.uint(words.length);
    for (const word of words) writer.int32(word);
  },
  read: (reader) => Int32Array.from({ length: reader.count(4) }, () => reader.int32()),
  digest: (h, words) => words.reduce(absorb, h),
  toJson: memberRecordsToJson,
};

/** The waves of a node. Only the words of this list are encoded, not others in the same array. */
export const waves: Field<Waves> = {
  write: (writer, { newestTick, count, width, words, start }) => {
    writer.uint(newestTick);
    writer.uint(width);
    memberRecords.write(writer, words.subarray(start, start + count * width));
  },
  read: (reader) => {
    const newestTick = tick.read(reader);
    const width = atLeastOne.read(reader);
    const words = memberRecords.read(reader);
    const count = words.length / width;
    if (!Number.isInteger(count)) reader.refuse(`${words.length} words in waves of ${width}`);
    return { newestTick, count, width, words, start: 0 };
  },
  // The newest wave contains only the sender, so the one before it is hashed.
  digest: (h, { newestTick, count, width, words, start }) => {
    const secondNewest = start + Math.max(0, count - 2) * width;
    return absorb(absorb(absorb(h, newestTick), words[start] ?? 0), words[secondNewest] ?? 0);
  },
  toJson: wavesToJson,
};
