/** A digit is 0 after the end, a code unit up to 255 plus 1, or `WIDE`, which the two bytes of a larger unit follow. */
const WIDE = 257;
const BASE = 258;
/** So many digits fit into the 53 bits of a number. */
const DIGITS = 6;

/** Returns the first code units from `start` on as a number, which is never lower for a later text. */
export function getTextHint(text: string, start: number): number {
  let hint = 0;
  let digitCount = 0;
  for (let index = start; digitCount < DIGITS; index += 1) {
    const unit = index < text.length ? text.charCodeAt(index) : -1;
    hint = hint * BASE + Math.min(WIDE, unit + 1);
    digitCount += 1;
    for (let shift = 8; unit > 0xff && shift >= 0 && digitCount < DIGITS; shift -= 8, digitCount += 1)
      hint = hint * BASE + ((unit >> shift) & 0xff);
  }
  return hint;
}

export function countCommonUnits(a: string, b: string): number {
  let count = 0;
  while (count < a.length && a.charCodeAt(count) === b.charCodeAt(count)) count += 1;
  return count;
}
