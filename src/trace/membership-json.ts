import type { RECORD_WORDS as RecordWords } from '../core/membership/swim/record.ts';
import type { Waves } from '../core/membership/waves/waves.ts';

/** Duplicated from `core`, because `trace` may import only its types. The type annotation keeps the two in sync. */
const RECORD_WORDS: typeof RecordWords = 6;
/** The states of a member in SWIM, by their numbers in a record. */
const STANDINGS = ['alive', 'suspected', 'down'] as const;

/** One record of a SWIM message as JSON. */
interface MemberRecordJson {
  readonly member: number;
  readonly incarnation: number;
  readonly refutation: number;
  readonly seat: number;
  readonly standing: (typeof STANDINGS)[number];
  /** The node whose probe got no reply; 0 if none is named. */
  readonly accuser: number;
}

/** The records of a SWIM message as JSON, in order. */
export function memberRecordsToJson(words: Int32Array): readonly MemberRecordJson[] {
  return Array.from({ length: words.length / RECORD_WORDS }, (_, index) => {
    const [member = 0, incarnation = 0, refutation = 0, seat = 0, standing = 0, accuser = 0] = words.subarray(
      index * RECORD_WORDS,
    );
    return { member, incarnation, refutation, seat, standing: STANDINGS[standing] ?? 'alive', accuser };
  });
}

/**
 * When the newest heartbeat of a member was sent, according to these waves; undefined if they do not contain the
 * member.
 */
export function findNewestHeartbeat(
  { newestTick, count, wordsPerWave, words, start }: Waves,
  member: number,
): number | undefined {
  // Each word has the bits of 32 members: member 70 is bit 6 of word 2.
  const wordIndex = member >>> 5;
  if (wordIndex >= wordsPerWave) return undefined;
  for (let age = 0; age < count; age += 1) {
    const word = words[start + (count - 1 - age) * wordsPerWave + wordIndex] as number;
    if (((word >>> (member & 31)) & 1) === 1) return newestTick - age;
  }
  return undefined;
}

/** All members in these waves, with the age of their newest heartbeats in ticks. */
export function wavesToJson(waves: Waves): number[][] {
  const members: number[][] = [];
  for (let member = 0; member < 32 * waves.wordsPerWave; member += 1) {
    const beat = findNewestHeartbeat(waves, member);
    if (beat !== undefined) members.push([member, waves.newestTick - beat]);
  }
  return members;
}
