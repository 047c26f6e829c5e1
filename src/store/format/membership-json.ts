/** Unpacks the payloads of the `swim` and `waves` failure detectors, for JSON and for explanations. */

import { nodeName } from '../../sim/trace/format/name.ts';
import { formatShortList } from '../../sim/trace/format/record.ts';
import { RECORD_WORDS } from '../node/membership/swim/record.ts';
import type { Waves } from '../node/membership/waves/waves.ts';

const NO_ACCUSER = 0;
const MEMBERS_PER_WORD = 32;
/** A member's states in the SWIM failure detector, indexed by their encoding. */
const STANDINGS = ['alive', 'suspected', 'down'] as const;

/** One member record of a SWIM message. The names are those of the trace format. */
interface MemberRecordJson {
  readonly member: number;
  readonly incarnation: number;
  /** Incremented each time the member refutes a suspicion. */
  readonly refutation: number;
  /** The member's zone and weight, packed. */
  readonly seat: number;
  readonly standing: (typeof STANDINGS)[number];
  /** The node whose probe went unanswered, or 0 if none is named. */
  readonly accuser: number;
}

/** Unpacks the member records of a SWIM message. `store/node/membership/swim/record.ts` defines their layout. */
export function memberRecordsToJson(words: Int32Array): readonly MemberRecordJson[] {
  return Array.from({ length: words.length / RECORD_WORDS }, (_, index) => {
    const [member = 0, incarnation = 0, refutation = 0, seat = 0, standing = 0, accuser = 0] = words.subarray(
      index * RECORD_WORDS,
    );
    return { member, incarnation, refutation, seat, standing: STANDINGS[standing] ?? 'alive', accuser };
  });
}

/**
 * Returns the tick of a member's newest heartbeat, or undefined if `waves` has none. `Waves` holds one bitmap
 * per recent tick, oldest first, of the nodes that have sent a heartbeat in that tick or later.
 */
export function findNewestHeartbeat(
  { newestTick, count: waveCount, wordsPerWave, words, start }: Waves,
  member: number,
): number | undefined {
  const wordIndex = Math.floor(member / MEMBERS_PER_WORD);
  const bitIndex = member % MEMBERS_PER_WORD;
  if (wordIndex >= wordsPerWave) return undefined;
  for (let age = 0; age < waveCount; age += 1) {
    const word = words[start + (waveCount - 1 - age) * wordsPerWave + wordIndex] as number;
    if (((word >>> bitIndex) & 1) === 1) return newestTick - age;
  }
  return undefined;
}

/** Returns a `[member, age]` pair for each member in `waves`, where `age` is the ticks since its newest heartbeat. */
export function wavesToJson(waves: Waves): number[][] {
  const members: number[][] = [];
  for (let member = 0; member < MEMBERS_PER_WORD * waves.wordsPerWave; member += 1) {
    const sentAt = findNewestHeartbeat(waves, member);
    if (sentAt !== undefined) members.push([member, waves.newestTick - sentAt]);
  }
  return members;
}

/**
 * Formats the member updates in a SWIM message, skipping the sender's own (always first). For example, `n3
 * suspected by n5 (1.0)` means that n3, in its first boot and after 0 refutations, did not answer n5.
 */
export function formatMembers(packedRecords: Int32Array): string {
  return formatShortList(
    memberRecordsToJson(packedRecords)
      .slice(1)
      .map(({ member, standing, incarnation, refutation, accuser }) => {
        const accuserText = accuser === NO_ACCUSER ? '' : ` by ${nodeName(accuser)}`;
        return `${nodeName(member)} ${standing}${accuserText} (${incarnation}.${refutation})`;
      }),
  );
}
