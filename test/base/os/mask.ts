import { Masker } from '../../../src/base/os/masker.ts';

export function mask(text: string, secrets: readonly string[]): string {
  const masker = new Masker();
  for (const secret of secrets) masker.add(secret);
  return masker.mask(text);
}
