import { getKeyTag, hasKeyTag, toLegacyKey } from '../../../base/os/secrets.ts';
import { groupBy } from '../../../check/collections.ts';
import { toLegacyRoute } from '../../../sim/traffic/http.ts';

/**
 * A set that remembers which of its keys were asked for. A masked key is compared by its tag, since different keys
 * can have the same masked text.
 */
export class AcceptedKeys extends Set<string> {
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

  isUsed(key: string): boolean {
    return this.#used.has(key);
  }
}
