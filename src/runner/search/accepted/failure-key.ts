import { maskKey, maskSecrets } from '../../../base/os/secrets.ts';
import {
  type FailureIdentity,
  formatFingerprint,
  formatHash,
  parseFingerprint,
} from '../../run/failure-identity.ts';

/** Returns the line that accepts a failure. Secrets are masked before numbers, or one with a digit would not be found. */
export function formatKey(identity: FailureIdentity, clean?: (line: string) => string): string {
  return maskKey(formatFingerprint(identity, clean), formatFingerprint(maskSecrets(identity), clean));
}

/** Returns the short form of a key, such as `no-hang-27ca00f5`, which names files and accepts the failure too. */
export function shortenKey(key: string): string {
  return `${parseFingerprint(key).checker}-${formatHash(key)}`;
}

/** The keys that earlier releases gave to the failure of one run. */
export type ReleasedKeys = readonly [upTo050: string, ...later: string[]];

/** Whether this is the failure that a saved finding names by its short key. */
export function hasShortKey(
  { key, releasedKeys: [, ...later] }: { readonly key: string; readonly releasedKeys: ReleasedKeys },
  shortKey: string | undefined,
): boolean {
  return [key, ...later].some((one) => shortenKey(one) === shortKey);
}
