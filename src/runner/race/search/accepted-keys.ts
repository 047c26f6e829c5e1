import { maskText } from '../../../base/os/secrets.ts';

/**
 * A set that remembers which of its keys were asked for. It compares keys as they are printed, with their secrets
 * masked, so it must be created after the scenario is loaded.
 */
export class AcceptedKeys extends Set<string> {
  readonly #masked = new Set(Array.from(this, maskText));
  readonly #used = new Set<string>();

  override has(key: string): boolean {
    const masked = maskText(key);
    if (!this.#masked.has(masked) && !super.has(key)) return false;
    this.#used.add(masked);
    return true;
  }

  isUsed(key: string): boolean {
    return this.#used.has(maskText(key));
  }
}
