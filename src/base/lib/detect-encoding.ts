/** Tells from the first bytes of a file how its text is stored. */

export type Encoding = 'utf8' | 'utf16le' | 'utf16be';

/** The encoding of a file without a byte order mark is detected from this many bytes. */
const SAMPLE_BYTES = 1024;

/**
 * Uses the byte order mark if present. Otherwise only Latin text is recognized as UTF-16, by a NUL in every
 * other byte.
 */
export function detectEncoding(head: Uint8Array): Encoding {
  // The byte order mark U+FEFF, in either byte order.
  if (head[0] === 0xff && head[1] === 0xfe) return 'utf16le';
  if (head[0] === 0xfe && head[1] === 0xff) return 'utf16be';
  const sample = head.subarray(0, Math.min(head.length - (head.length % 2), SAMPLE_BYTES));
  const hasNulsAt = (parity: 0 | 1): boolean =>
    sample.length > 0 && sample.every((byte, index) => (byte === 0) === (index % 2 === parity));
  if (hasNulsAt(1)) return 'utf16le';
  return hasNulsAt(0) ? 'utf16be' : 'utf8';
}

/** Source: RFC 1952, section 2.3.1. */
export function isGzip(head: Uint8Array): boolean {
  return head[0] === 0x1f && head[1] === 0x8b;
}

export const NOT_TEXT = 'not a text; allowed: a text file in UTF-8 or UTF-16';
