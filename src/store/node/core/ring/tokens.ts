import type { NodeId } from '../../../../base/model/ids.ts';
import { getWeight } from '../membership/seat.ts';
import { type RingPosition, tokenPosition } from './position.ts';
import type { RingMembers } from './ring-members.ts';

/**
 * The tokens (virtual nodes) of a consistent-hash ring as parallel arrays, sorted by position and then by
 * owner. Token `i` belongs to node `owners[i]`, and its 64-bit position has the halves `high[i]` and
 * `low[i]`.
 */
export interface Tokens {
  readonly owners: Int32Array<ArrayBuffer>;
  readonly high: Uint32Array;
  readonly low: Uint32Array;
}

/** Computes the sorted tokens of `members`. Each member gets `tokensPerWeight` tokens per unit of weight. */
export function placeTokens({ ids, seats }: RingMembers, tokensPerWeight: number): Tokens {
  const tokenCounts = seats.map((seat) => tokensPerWeight * getWeight(seat));
  const tokens = allocateTokens(tokenCounts.reduce((sum, count) => sum + count, 0));
  let token = 0;
  ids.forEach((owner, row) => {
    for (let tokenIndex = 0; tokenIndex < (tokenCounts[row] as number); tokenIndex += 1) {
      const { high, low } = tokenPosition(owner as NodeId, tokenIndex);
      tokens.owners[token] = owner;
      tokens.high[token] = high;
      tokens.low[token] = low;
      token += 1;
    }
  });
  return sortTokens(tokens);
}

/** Merges two sorted token lists in one pass, dropping the old tokens whose owner fails `keepsOwner`. */
export function mergeTokens(
  oldTokens: Tokens,
  keepsOwner: (owner: number) => boolean,
  newTokens: Tokens,
): Tokens {
  const maxCount = oldTokens.owners.length + newTokens.owners.length;
  const merged = allocateTokens(maxCount);
  let count = 0;
  const append = (source: Tokens, token: number): void => {
    merged.owners[count] = source.owners[token] as number;
    merged.high[count] = source.high[token] as number;
    merged.low[count] = source.low[token] as number;
    count += 1;
  };
  let newToken = 0;
  for (let token = 0; token < oldTokens.owners.length; token += 1) {
    if (!keepsOwner(oldTokens.owners[token] as number)) continue;
    while (newToken < newTokens.owners.length && isBefore(newTokens, newToken, oldTokens, token)) {
      append(newTokens, newToken);
      newToken += 1;
    }
    append(oldTokens, token);
  }
  for (; newToken < newTokens.owners.length; newToken += 1) append(newTokens, newToken);
  const { owners, high, low } = merged;
  return { owners: owners.slice(0, count), high: high.slice(0, count), low: low.slice(0, count) };
}

/** Returns the index of the first token at or after `position`, or the token count if there is none. */
export function findTokenAtOrAfter({ high, low }: Tokens, position: RingPosition): number {
  let firstToken = 0;
  let endToken = high.length;
  while (firstToken < endToken) {
    const middle = (firstToken + endToken) >>> 1;
    const tokenHigh = high[middle] as number;
    if (tokenHigh < position.high || (tokenHigh === position.high && (low[middle] as number) < position.low))
      firstToken = middle + 1;
    else endToken = middle;
  }
  return firstToken;
}

const DIGIT_BITS = 8;
const RADIX = 1 << DIGIT_BITS;
/** Below this many tokens, insertion sort alone is faster than the radix sort. */
const MIN_RADIX_SORT_LENGTH = 64;

/**
 * Returns the tokens sorted. An LSD radix sort orders them by the upper half of the position, and an
 * insertion sort then settles the rare ties.
 */
function sortTokens(tokens: Tokens): Tokens {
  const { owners, high, low } = tokens;
  let order = owners.map((_, row) => row);
  for (let shift = 0; shift < 32 && order.length >= MIN_RADIX_SORT_LENGTH; shift += DIGIT_BITS)
    order = sortByDigit(order, high, shift);
  for (let index = 1; index < order.length; index += 1) {
    const row = order[index] as number;
    let target = index;
    for (; target > 0 && isBefore(tokens, row, tokens, order[target - 1] as number); target -= 1)
      order[target] = order[target - 1] as number;
    order[target] = row;
  }
  const sorted = allocateTokens(order.length);
  order.forEach((row, index) => {
    sorted.owners[index] = owners[row] as number;
    sorted.high[index] = high[row] as number;
    sorted.low[index] = low[row] as number;
  });
  return sorted;
}

/** One radix sort pass: stably sorts `rows` by the byte of `sortKeys[row]` at bit offset `shift`. */
function sortByDigit(
  rows: Int32Array<ArrayBuffer>,
  sortKeys: Uint32Array,
  shift: number,
): Int32Array<ArrayBuffer> {
  // A counting sort: count each digit, sum the counts into bucket ends, then fill each bucket from its end.
  const bucketEnds = new Int32Array(RADIX);
  for (const sortKey of sortKeys) {
    const digit = (sortKey >>> shift) % RADIX;
    bucketEnds[digit] = (bucketEnds[digit] as number) + 1;
  }
  for (let digit = 1; digit < RADIX; digit += 1)
    bucketEnds[digit] = (bucketEnds[digit] as number) + (bucketEnds[digit - 1] as number);
  const order = new Int32Array(rows.length);
  for (let index = rows.length - 1; index >= 0; index -= 1) {
    const row = rows[index] as number;
    const digit = ((sortKeys[row] as number) >>> shift) % RADIX;
    const target = (bucketEnds[digit] as number) - 1;
    bucketEnds[digit] = target;
    order[target] = row;
  }
  return order;
}

function allocateTokens(length: number) {
  return { owners: new Int32Array(length), high: new Uint32Array(length), low: new Uint32Array(length) };
}

/** Returns whether token `i` of `a` sorts before token `j` of `b`. */
function isBefore(a: Tokens, i: number, b: Tokens, j: number): boolean {
  const order = (a.high[i] as number) - (b.high[j] as number) || (a.low[i] as number) - (b.low[j] as number);
  return order < 0 || (order === 0 && (a.owners[i] as number) < (b.owners[j] as number));
}
