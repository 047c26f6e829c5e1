import { isList, type Json } from '../lib/json.ts';

/** What an operation or a call does to one key. Final reads are chosen and judged by these. */
export type KeyEffect = { readonly key: string } & (
  | {
      /** `put` replaces the value. `add` puts an element into a list, set or queue, and `take` dequeues one. */
      readonly kind: 'put' | 'add' | 'take';
      readonly value: string | null;
      readonly mayExpire?: boolean;
    }
  /** A write whose result cannot be told from that of others, such as a transfer between busy accounts. */
  | { readonly kind: 'change'; readonly value?: never }
  /** `value` is equal for reads that agree. It is null if the key has none, or if the read has failed. */
  | { readonly kind: 'read'; readonly value: string | null; readonly elements?: readonly string[] }
);

export const toTexts = (list: Json | undefined): readonly string[] =>
  list !== undefined && isList(list) ? list.map(String) : [];

export function readElements(key: string, elements: readonly string[]): KeyEffect {
  return { kind: 'read', key, value: `[${elements.join(', ')}]`, elements };
}
