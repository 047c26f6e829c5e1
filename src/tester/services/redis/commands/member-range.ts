import { CommandError } from '../data/command-error.ts';
import { parseDouble } from '../data/numbers.ts';
import type { Member, SortedSet } from '../data/sorted-set.ts';
import { readRange } from './index-range.ts';

/** What the ends of a sorted set range refer to: indexes, scores, or the members' own text. */
export type RangeKind = 'rank' | 'score' | 'lex';
/** The ranks `[from, to)` in ascending order. The range is empty unless `to` is greater than `from`. */
export type Ranks = { readonly from: number; readonly to: number };

/** A parsed bound, with one test for use as a range's minimum and one for use as its maximum. */
type Bound = {
  readonly isBelowMin: (member: Member) => boolean;
  readonly isWithinMax: (member: Member) => boolean;
};

/**
 * Parses the range of a command such as ZRANGE. Returns a function that finds its ranks in a sorted set.
 * @param isReversed whether the maximum comes first and ranks count from the end, as with REV
 */
export function readMemberRange(
  kind: RangeKind,
  first: string,
  last: string,
  isReversed: boolean,
): (set: SortedSet) => Ranks {
  if (kind === 'rank') {
    const resolveRange = readRange(first, last);
    return ({ size }) => {
      const { from, to } = resolveRange(size);
      if (to < from) return { from: 0, to: 0 };
      // `to` is inclusive here, and exclusive in `Ranks`.
      return isReversed ? { from: size - 1 - to, to: size - from } : { from, to: to + 1 };
    };
  }
  const readBound = kind === 'score' ? readScoreBound : readLexBound;
  const min = readBound(isReversed ? last : first);
  const max = readBound(isReversed ? first : last);
  return (set) => ({ from: set.countWhile(min.isBelowMin), to: set.countWhile(max.isWithinMax) });
}

/** Parses `1.5` (inclusive) or `(1.5` (exclusive). */
function readScoreBound(text: string): Bound {
  const isExclusive = text.startsWith('(');
  const bound = parseDouble(isExclusive ? text.slice(1) : text);
  if (bound === undefined) throw new CommandError('ERR min or max is not a float');
  return createBound(isExclusive, ({ score }) => score, bound);
}

/** Parses `[abc` (inclusive), `(abc` (exclusive), `-` (below all members) or `+` (above all). */
function readLexBound(text: string): Bound {
  // As a minimum, `+` has every member below it, and as a maximum, within it. `-` has none.
  if (text === '-' || text === '+')
    return { isBelowMin: () => text === '+', isWithinMax: () => text === '+' };
  const isExclusive = text.startsWith('(');
  if (!isExclusive && !text.startsWith('['))
    throw new CommandError('ERR min or max not valid string range item');
  return createBound(isExclusive, ({ member }) => member, text.slice(1));
}

function createBound<T extends number | string>(
  isExclusive: boolean,
  getValue: (member: Member) => T,
  bound: T,
): Bound {
  const below = (member: Member): boolean => getValue(member) < bound;
  const belowOrAt = (member: Member): boolean => getValue(member) <= bound;
  return isExclusive
    ? { isBelowMin: belowOrAt, isWithinMax: below }
    : { isBelowMin: below, isWithinMax: belowOrAt };
}
