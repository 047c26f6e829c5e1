/** Chooses how far sequences skip, so that a generated number tells which of them it is from. */

export interface Sequence {
  readonly next: bigint;
  /** Negative if it counts down. */
  readonly step: bigint;
  /** The last number that it can give, and that its column can hold. */
  readonly limit: bigint;
}

/** How many numbers of each sequence are kept apart. */
const SPAN = 23n;

/** Returns the sequences that have room to skip, each with its new `next`. They also avoid `others`. */
export function spreadSequences<Item extends Sequence>(
  sequences: readonly Item[],
  others: readonly Sequence[] = [],
): readonly Item[] {
  const getRange = ({ next, step }: Sequence): readonly [low: bigint, high: bigint] =>
    step > 0n ? [next, next + step * (SPAN - 1n)] : [next + step * (SPAN - 1n), next];
  const getRoom = ({ next, step, limit }: Sequence): bigint => (limit - next) / step;
  const taken = [...sequences, ...others].map(getRange);
  return sequences
    .toSorted((a, b) => Number(getRoom(a) - getRoom(b)))
    .flatMap((sequence) => {
      const { next, step } = sequence;
      const skip = (count: bigint): Item => ({ ...sequence, next: next + step * count });
      let free = SPAN;
      for (;;) {
        const [low, high] = getRange(skip(free));
        const other = taken.find(([from, to]) => from <= high && low <= to);
        if (other === undefined) break;
        free = (other[step > 0n ? 1 : 0] - next) / step + 1n;
      }
      const count = [free, SPAN, 1n].find((option) => option + SPAN <= getRoom(sequence));
      if (count === undefined) return [];
      taken.push(getRange(skip(count)));
      return [skip(count)];
    });
}
