import { compareText } from '../../base/lib/order.ts';

/** A key of a listing. `Value` is the type that the caller expects; it is not checked at runtime. */
export interface ListEntry<Value = unknown> {
  readonly key: string;
  /** Undefined unless the option `values` is set. */
  readonly value: Value | undefined;
  /** With `values`: when the value expires, in Unix milliseconds. Undefined if never. */
  readonly expires: number | undefined;
}

/** The body of a listing: `keys`, or `results` if values were requested. */
export interface KeyPageBody<Value = unknown> {
  readonly keys?: readonly string[];
  readonly results?: Readonly<
    Record<string, { readonly found?: boolean; readonly value?: Value; readonly expires?: number }>
  >;
  readonly cursor?: string;
}

export const UNREAD_VALUES = 'too few replicas replied for some values of the page: retry';

/** Returns the entries of a page in order, or undefined if the node could not read one of the values. */
export function readPageEntries<Value>(
  { keys, results = {} }: KeyPageBody<Value>,
  { reverse }: { readonly reverse?: boolean | undefined },
): readonly ListEntry<Value>[] | undefined {
  if (keys !== undefined) return keys.map((key) => ({ key, value: undefined, expires: undefined }));
  if (Object.values(results).some(({ found }) => found === undefined)) return undefined;
  // An object lists keys that look like integers first, so the order of the page is lost.
  const entries = Object.entries(results)
    .flatMap(([key, { found, value, expires }]) => (found === true ? [{ key, value, expires }] : []))
    .sort((a, b) => compareText(a.key, b.key));
  return reverse === true ? entries.reverse() : entries;
}
