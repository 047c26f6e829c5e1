import { readInteger } from './arguments.ts';

/** Both ends are inclusive. The range is empty if `to` is less than `from`. */
type IndexRange = { readonly from: number; readonly to: number };

/**
 * Parses a Redis index range such as `0 -1`, in which negative indexes count from the end. Returns a function
 * that resolves it for a given size, so that arguments are validated before the key is read.
 */
export function readRange(first: string, last: string): (size: number) => IndexRange {
  const [start, stop] = [readInteger(first), readInteger(last)];
  return (size) => ({
    from: Math.max(0, start < 0 ? size + start : start),
    to: Math.min(size - 1, stop < 0 ? size + stop : stop),
  });
}

/** Like `readRange`, with the quirk of GETRANGE: an end before the start of the string is clamped to 0. */
export function readByteRange(first: string, last: string): (size: number) => IndexRange {
  const [start, stop] = [readInteger(first), readInteger(last)];
  return (size) => {
    if (start < 0 && stop < start) return { from: 0, to: -1 };
    const from = Math.max(0, start < 0 ? size + start : start);
    return { from, to: Math.min(size - 1, Math.max(0, stop < 0 ? size + stop : stop)) };
  };
}
