import { positiveInt } from '../../base/codec/basic.ts';
import type { ByteReader, Field } from '../../base/codec/field.ts';
import { hashColumns, mixHash } from '../../base/lib/hash.ts';
import { node, tick } from '../../sim/trace/fields/ids.ts';
import { type HeartbeatList, NO_NEWS } from '../node/core/membership/heartbeat-list.ts';
import type { Waves } from '../node/membership/waves/waves.ts';
import { memberRecordsToJson, wavesToJson } from './membership-json.ts';
import { seat } from './seat.ts';

const INT32_BYTES = 4;
/** The smallest encoded row: three one-byte varints (node, incarnation, seat) and two int32s. */
const MIN_ROW_BYTES = 3 + 2 * INT32_BYTES;
/** A seat packs a member's zone and weight. The default is no zone and weight 1. */
const DEFAULT_SEAT = 1;

/**
 * The codec of a heartbeat list, which nodes gossip to detect failures. Each row has a member's node ID,
 * incarnation, seat, heartbeat and the tick at which that heartbeat was sent. In the shared buffer `words`, a
 * list occupies `2 * rows` words from `start`: all heartbeats, then all ticks.
 *
 * The JSON form has one array per member with a known heartbeat: node, incarnation, heartbeat, age in ticks,
 * and the seat unless it is the default.
 */
export const heartbeatsField: Field<HeartbeatList> = {
  write: (writer, { memberRows, createdAt, words, start }) => {
    const rowCount = memberRows.ids.length;
    writer.uint(createdAt);
    writer.uint(rowCount);
    for (let row = 0; row < rowCount; row += 1) {
      writer.uint(memberRows.ids[row] ?? 0);
      writer.uint(memberRows.incarnations[row] ?? 0);
      writer.uint(memberRows.seats[row] ?? 0);
      writer.int32(words[start + row] ?? 0);
      writer.int32(words[start + rowCount + row] ?? 0);
    }
  },
  read: (reader) => {
    const createdAt = tick.read(reader);
    const rowCount = reader.readLength(MIN_ROW_BYTES);
    const ids = new Int32Array(rowCount);
    const incarnations = new Int32Array(rowCount);
    const seats = new Int32Array(rowCount);
    const words = new Int32Array(2 * rowCount);
    for (let row = 0; row < rowCount; row += 1) {
      ids[row] = requireAscending(node.read(reader), ids[row - 1] ?? 0, reader);
      incarnations[row] = reader.uint();
      seats[row] = seat.read(reader);
      words[row] = reader.int32();
      words[rowCount + row] = reader.int32();
    }
    const fingerprint = hashColumns(ids, incarnations);
    return { memberRows: { ids, incarnations, seats, fingerprint }, createdAt, words, start: 0 };
  },
  // These are by far the most frequent messages, so only a sample is hashed: the number of members, the first
  // heartbeat, and when the last one was sent.
  digest: (hash, { memberRows, words, start }) => {
    const rowCount = memberRows.ids.length;
    return mixHash(mixHash(mixHash(hash, rowCount), words[start] ?? 0), words[start + 2 * rowCount - 1] ?? 0);
  },
  toJson: ({ memberRows, createdAt, words, start }) => {
    const rowCount = memberRows.ids.length;
    return Array.from(memberRows.ids, (id, row) => [
      id,
      memberRows.incarnations[row] ?? 0,
      words[start + row] ?? NO_NEWS,
      createdAt - (words[start + rowCount + row] ?? 0),
      ...(memberRows.seats[row] === DEFAULT_SEAT ? [] : [memberRows.seats[row]]),
    ]).filter(([, , heartbeat]) => heartbeat !== NO_NEWS);
  },
};

function requireAscending(id: number, previousId: number, reader: ByteReader): number {
  return id > previousId ? id : reader.refuse(`member ${id} after ${previousId}, expected ascending order`);
}

const int32Array: Field<Int32Array> = {
  write: (writer, words) => {
    writer.uint(words.length);
    for (const word of words) writer.int32(word);
  },
  read: (reader) => Int32Array.from({ length: reader.readLength(INT32_BYTES) }, () => reader.int32()),
  digest: (hash, words) => words.reduce(mixHash, hash),
  toJson: (words) => Array.from(words),
};

/** The codec of the member records in SWIM messages, which are packed into 32-bit words. */
export const memberRecordsField: Field<Int32Array> = { ...int32Array, toJson: memberRecordsToJson };

/**
 * The codec of `Waves`: for each recent tick, a bitmap of the nodes that have sent a heartbeat since then.
 * `words` is a shared buffer, so only the slice from `start` is encoded.
 */
export const wavesField: Field<Waves> = {
  write: (writer, { newestTick, count: waveCount, wordsPerWave, words, start }) => {
    writer.uint(newestTick);
    writer.uint(wordsPerWave);
    int32Array.write(writer, words.subarray(start, start + waveCount * wordsPerWave));
  },
  read: (reader) => {
    const newestTick = tick.read(reader);
    const wordsPerWave = positiveInt.read(reader);
    const words = int32Array.read(reader);
    const waveCount = words.length / wordsPerWave;
    if (!Number.isInteger(waveCount))
      reader.refuse(`${words.length} words are not a multiple of the wave size ${wordsPerWave}`);
    return { newestTick, count: waveCount, wordsPerWave, words, start: 0 };
  },
  // Hashes only a sample. The newest wave contains just the sender, so the one before it is more informative.
  digest: (hash, { newestTick, count: waveCount, wordsPerWave, words, start }) => {
    const secondNewest = start + Math.max(0, waveCount - 2) * wordsPerWave;
    return mixHash(mixHash(mixHash(hash, newestTick), words[start] ?? 0), words[secondNewest] ?? 0);
  },
  toJson: wavesToJson,
};
