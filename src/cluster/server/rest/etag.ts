import { hash } from 'node:crypto';

/** 22 Base64 characters hold 132 bits, enough to make collisions negligible. */
const ETAG_CHARACTERS = 22;

/** An ETag is a hash of the value, so equal values have equal ETags, and read repair does not change it. */
export function computeEtag(value: string): string {
  return `"${hash('sha1', value, 'base64').slice(0, ETAG_CHARACTERS)}"`;
}

/**
 * Removes the `W/` that a compressing proxy puts before an ETag. RFC 9110 (§13.1.1) lets no weak ETag satisfy
 * If-Match, but ours still identifies exactly one value.
 */
export function toStrongEtag(etag: string): string {
  return etag.trim().replace(/^W\//, '');
}

/** Whether If-Match or If-None-Match, such as `"a", "b"` or `*`, matches the value of a key. */
export function matchesEtag(header: string, value: string): boolean {
  return listsEtag(header, computeEtag(value));
}

export function listsEtag(header: string, etag: string): boolean {
  return header.trim() === '*' || header.split(',').map(toStrongEtag).includes(etag);
}
