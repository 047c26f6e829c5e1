/** What a database holds, in one form for tables, collections and keys. */

/** Values as text. A nested value has a path as its column; the items of a list share one that ends in `[]`. */
export type Row = readonly (readonly [column: string, value: string | null])[];

export interface TableSchema {
  /** A table, a collection, or the shape of keys, such as `session:*`. */
  readonly name: string;
  /** What its rows are, if not those of a database. */
  readonly noun?: 'calls' | 'files';
  /** Set if it can carry messages: a list, a stream, or a key of a known queue. */
  readonly isQueue?: true;
  /** The columns that the database numbers by itself. */
  readonly serials?: readonly string[];
  /** The columns of the primary key. */
  readonly key?: readonly string[];
  /** Foreign keys of one column, each with its target as `table.column`. */
  readonly references?: readonly (readonly [column: string, target: string])[];
  /** Set for keys that expire within `SOON_MS` or later, and for plain values of Redis, which may be a cache. */
  readonly lifetime?: 'expires-soon' | 'expires-late' | 'maybe-cached';
}

export const SOON_MS = 120_000;

export interface Table extends TableSchema {
  readonly rows: readonly Row[];
}

/** How a table differs from an earlier state. An updated row is both removed and added. */
export interface TableChange extends TableSchema {
  /** How many rows it had then. */
  readonly earlierCount: number;
  readonly added: readonly Row[];
  readonly removed: readonly Row[];
}

/** The tables that a statement uses, by their names as a `Table`. */
export interface Footprint {
  readonly reads: readonly string[];
  readonly writes: readonly string[];
  /** Whether it may also read and write anything else. */
  readonly isUnknown: boolean;
}

/** Removes one item of `items` for each equal one of `others`. */
export function subtract<Item>(items: readonly Item[], others: readonly Item[]): readonly Item[] {
  if (items.length === 0 || others.length === 0) return items;
  const counts = new Map<string, number>();
  for (const text of others.map((item) => JSON.stringify(item)))
    counts.set(text, (counts.get(text) ?? 0) + 1);
  return items.filter((item) => {
    const text = JSON.stringify(item);
    const count = counts.get(text) ?? 0;
    counts.set(text, count - 1);
    return count <= 0;
  });
}

/** Appends a value to a row. Lists and objects are taken apart, also those that are text in JSON. */
export function addValue(row: Row[number][], column: string, value: unknown): void {
  const parsed = typeof value === 'string' ? parseJson(value) : value;
  if (typeof parsed !== 'object' || parsed === null) row.push([column, parsed == null ? null : `${parsed}`]);
  else if (Array.isArray(parsed)) for (const item of parsed) addValue(row, `${column}[]`, item);
  else
    for (const [name, member] of Object.entries(parsed))
      addValue(row, column === '' ? name : `${column}.${name}`, member);
}

export function toRow(fields: object): Row {
  const row: Row[number][] = [];
  for (const [column, value] of Object.entries(fields)) addValue(row, column, value);
  return row;
}

/** A double may not hold this many digits. */
const LONG_NUMBER = /[\d.]{16}/;
const JSON_TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

function parseJson(text: string): unknown {
  if (!text.startsWith('{') && !text.startsWith('[')) return text;
  try {
    const value: unknown = JSON.parse(text);
    if (!LONG_NUMBER.test(text)) return value;
    return JSON.parse(
      text.replace(JSON_TOKEN, (token) =>
        token.startsWith('"') || !LONG_NUMBER.test(token) ? token : `"${token}"`,
      ),
    );
  } catch {
    return text;
  }
}

/** Replaces the parts of a key that are numbers or random: `cart:17:items` becomes `cart:*:items`. */
export function toKeyShape(key: string): string {
  return key.replace(/[^:/]+/g, (part) =>
    /^\d+$|@|^(?=.*[\dA-Z]).{16,}$/.test(part) && !/^[a-z]+(?:[A-Z][a-z]+)+$/.test(part) ? '*' : part,
  );
}

/** Replaces the parts of a path that may be generated: `f3a9c1.png` becomes `*.png`. */
export function toFileShape(path: string): string {
  return path.replace(/[^./]+/g, (part, at) => {
    const isExtension = path[at - 1] === '.' && /^[a-z]+\d?$/.test(part);
    return !isExtension && /\d|.[A-Z].*[A-Z]|^[a-z_]{20}/.test(part) ? '*' : part;
  });
}
