/** Merges normalized fields, by the section "Merge and override" of the Compose specification. */
import { type Fields, isFields, mapFields, toFields } from './fields.ts';

/** The keys that lead to a field. */
export type FieldPath = readonly string[];

const REPLACED_LISTS = ['command', 'entrypoint', 'test'];
const LISTS_BY_TARGET = ['volumes', 'secrets', 'configs'];

/** @param resets the fields that `override` tags with `!reset` or `!override` */
export function merge(base: Fields, override: Fields, resets: readonly FieldPath[]): Fields {
  const kept = Object.fromEntries(
    Object.entries(base).filter(([key]) => !resets.some((path) => path.length === 1 && path[0] === key)),
  );
  const merged = mapFields(override, (value, key) => {
    const old = kept[key];
    if (isFields(old) && isFields(value)) return merge(old, value, listBelow(resets, key));
    if (!Array.isArray(old) || !Array.isArray(value) || REPLACED_LISTS.includes(key)) return value;
    const identify = (item: unknown): unknown =>
      LISTS_BY_TARGET.includes(key) ? toFields(item)['target'] : JSON.stringify(item);
    return [...new Map([...old, ...value].map((item) => [identify(item), item])).values()];
  });
  return { ...kept, ...merged };
}

export function listBelow(paths: readonly FieldPath[], key: string): readonly FieldPath[] {
  return paths.flatMap(([first, ...rest]) => (first === key ? [rest] : []));
}
