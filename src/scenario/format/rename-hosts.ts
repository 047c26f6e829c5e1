import { mapValues } from '../../base/lib/json.ts';
import type { Fields } from './acts.ts';

const DEFAULT_HOST_NAME = /^n([1-9]\d*)$/;

/**
 * Replaces the default host names (n1, n2, …) in an entry of `faults` with custom ones, such as `shop1`.
 * @param names the custom names, in host order
 */
export function renameHosts(entry: Fields, names: readonly string[]): Fields {
  const rename = (value: unknown): unknown => {
    if (typeof value === 'string') {
      const match = DEFAULT_HOST_NAME.exec(value);
      return match === null ? value : (names[Number(match[1]) - 1] ?? value);
    }
    if (Array.isArray(value)) return value.map(rename);
    if (typeof value !== 'object' || value === null) return value;
    return mapValues(value as Fields, rename);
  };
  // In a client request, only `by` is a host. Other strings are user data that may merely look like one.
  const renameBy = (fields: Fields): Fields =>
    mapValues(fields, (member, name) => (name === 'by' ? rename(member) : member));
  if ('call' in entry) return renameBy(entry);
  const renameAim = (fields: Fields): Fields =>
    mapValues(fields, (member, name) =>
      ['request', 'reply', 'lookup'].includes(name) ? member : rename(member),
    );
  return mapValues(entry, (value, name) => {
    if (name === 'aim') return renameAim(value as Fields);
    return name === 'operation' ? renameBy(value as Fields) : rename(value);
  });
}
