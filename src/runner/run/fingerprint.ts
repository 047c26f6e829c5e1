/**
 * Identifies a kind of failure. It omits ticks, keys and nodes, so the same failure has the same fingerprint
 * in every run. Sweeps group failures by fingerprint, and the shrinker preserves it.
 */
export interface Fingerprint {
  /** A checker name, or one of `points`, `assertion`, `protocol` and `crash`. */
  readonly checker: string;
  /** The kind of violation, a verdict, or an error message with its numbers masked. */
  readonly reason: string;
}

/** Formats a fingerprint as `register: stale read`. */
export function formatFingerprint({ checker, reason }: Fingerprint): string {
  return `${checker}: ${reason}`;
}

/** The inverse of `formatFingerprint`. */
export function parseFingerprint(text: string): Fingerprint {
  // Split at the first colon: checker names contain none, but reasons may.
  const colon = text.indexOf(': ');
  return { checker: text.slice(0, colon), reason: text.slice(colon + 2) };
}
