import { getKeyTag, hasKeyTag, toLegacyKey } from '../../../base/os/secrets.ts';
import { getOrAdd, groupBy } from '../../../check/collections.ts';
import { toLegacyRoute } from '../../../sim/traffic/http.ts';
import { shortenKey } from './failure-key.ts';

/**
 * A set that remembers which of its keys were asked for. A masked key is compared by its tag, since different keys
 * can have the same masked text.
 */
export class AcceptedKeys extends Set<string> {
  /** For each key of 0.5.0 or earlier: the keys of the failures that it has accepted. */
  readonly coveredKeys = new Map<string, Set<string>>();
  readonly #byTag = groupBy([...this], getKeyTag);
  readonly #used = new Set<string>();

  override has(key: string): boolean {
    const forms = /^(?:race|crash|retry|leak|order|skip) /.test(key)
      ? [key, toLegacyRoute(key)].flatMap((form) => [form, toLegacyKey(form)])
      : [key];
    const matches = [
      ...forms.filter((form) => super.has(form)),
      ...(this.#byTag.get(getKeyTag(key)) ?? []).filter((one) => hasKeyTag(one) || hasKeyTag(key)),
    ];
    for (const match of matches) this.#used.add(match);
    return matches.length > 0;
  }

  /** @param releasedKeys those that the runs with this failure had up to 0.5.0. Each accepts only its own runs. */
  acceptsFailure(key: string, releasedKeys: readonly string[]): boolean {
    if (this.has(key.trim()) || this.has(shortenKey(key))) return true;
    const known = releasedKeys.filter((released) => this.has(released.trim()));
    for (const released of known) getOrAdd(this.coveredKeys, released, () => new Set()).add(key);
    return known.length > 0 && known.length === releasedKeys.length;
  }

  isUsed(key: string): boolean {
    return this.#used.has(key);
  }
}
