import { maskKey, maskSecrets } from '../../../base/os/secrets.ts';
import {
  type FailureIdentity,
  formatFingerprint,
  formatHash,
  parseFingerprint,
} from '../../explain/identity/identity.ts';

/** Returns the line that accepts a failure. Secrets are masked before numbers, or one with a digit would not be found. */
export function formatKey(identity: FailureIdentity): string {
  return maskKey(formatFingerprint(identity), formatFingerprint(maskSecrets(identity)));
}

/** Returns the short form of a key, such as `no-hang-27ca00f5`, which names files and accepts the failure too. */
export function shortenKey(key: string): string {
  return `${parseFingerprint(key).checker}-${formatHash(key)}`;
}
