import type { Fields } from './acts.ts';

const HOST = /^n([1-9]\d*)$/;

/** Uses the names of the hosts in an entry of a file's faults. @param names of the hosts, in order */
export function renameHosts(entry: Fields, names: readonly string[]): Fields {
  const rename = (value: unknown): unknown => {
    if (typeof value === 'string') return names[Number(HOST.exec(value)?.[1]) - 1] ?? value;
    if (Array.isArray(value)) return value.map(rename);
    if (typeof value !== 'object' || value === null) return value;
    return mapFields(value as Fields, (_, part) => rename(part));
  };
  // Only `by` names a host in a request; all other texts are data.
  const renameBy = (fields: Fields): Fields =>
    mapFields(fields, (name, part) => (name === 'by' ? rename(part) : part));
  if ('call' in entry) return renameBy(entry);
  return mapFields(entry, (name, value) =>
    name === 'operation' ? renameBy(value as Fields) : rename(value),
  );
}

function mapFields(fields: Fields, map: (name: string, value: unknown) => unknown): Fields {
  return Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, map(name, value)]));
}
