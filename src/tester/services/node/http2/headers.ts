import type { HeaderField } from '../codecs/hpack.ts';

/** HTTP/2 headers by name, including pseudo-headers such as `:method` and `:status`. */
export type Headers = Readonly<Record<string, string | number | readonly string[]>>;

/** Pseudo-headers must come first (RFC 9113, section 8.3). */
export function toHeaderFields(headers: Headers): readonly HeaderField[] {
  return Object.entries(headers)
    .flatMap(([name, values]) =>
      [values ?? []].flat().map((value) => ({ name: name.toLowerCase(), value: `${value}` })),
    )
    .sort((a, b) => Number(b.name.startsWith(':')) - Number(a.name.startsWith(':')));
}

/** Joins repeated fields as Node does. */
export function fromHeaderFields(fields: readonly HeaderField[]): Headers {
  const lists = new Map<string, string[]>();
  for (const { name, value } of fields) lists.set(name, [...(lists.get(name) ?? []), value]);
  const join = (name: string, values: readonly string[]): Headers[string] => {
    if (name === ':status') return Number(values[0]);
    return name === 'set-cookie' ? values : values.join(name === 'cookie' ? '; ' : ', ');
  };
  return Object.fromEntries([...lists].map(([name, values]) => [name, join(name, values)]));
}
