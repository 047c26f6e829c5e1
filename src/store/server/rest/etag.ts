import { hash } from 'node:crypto';

/** 22 Base64 characters hold 132 bits, enough to make collisions negligible. */
const ETAG_CHARACTERS = 22;

/** An ETag is a hash of the value, so equal values have equal ETags, and read repair does not change it. */
export function computeEtag(value: string): string {
  return `"${hash('sha1', value, 'base64').slice(0, ETAG_CHARACTERS)}"`;
}

/**
 * Whether an If-Match header, such as `"a", "b"` or `*`, matches `value`, which is null for an absent key.
 */
export function matchesEtag(header: string, value: string | null): boolean {
  if (header.trim() === '*') return value !== null;
  if (value === null) return false;
  const etag = computeEtag(value);
  return header.split(',').some((candidate) => candidate.trim() === etag);
}

/**
 * Whether an If-None-Match header matches `value`. Uses weak comparison (RFC 9110, §13.1.2), because a
 * compressing proxy may have added a `W/` prefix to the ETag.
 */
export function matchesIfNoneMatch(header: string, value: string): boolean {
  return matchesEtag(header.replaceAll(/(?<=^|[, ])W\//g, ''), value);
}
