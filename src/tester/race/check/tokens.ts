/** Splits values into the parts that may be generated, and names the place at which each is stored. */
import { countDays } from '../../../base/lib/calendar.ts';
import type { Row } from '../../services/traffic/stored-data.ts';

export type Token =
  | { readonly kind: 'word' | 'number' | 'duration'; readonly text: string }
  /** `ms` counts from 1970, or from midnight. */
  | { readonly kind: 'time'; readonly text: string; readonly ms: number };

const CLOCK = String.raw`(\d\d?):(\d\d)(?::(\d\d(?:\.\d+)?))?`;
const TIME = String.raw`(?:(\d{4})-(\d\d)-(\d\d)[T ])?${CLOCK}(?!\d)(?:Z|[+-]\d\d(?::?\d\d)?)?`;
/** A word has all characters of Base64, UUIDs and password hashes, so that none of those falls apart. */
const TOKEN = new RegExp(String.raw`${TIME}|-?\d+(?=\.(?:\s|$))|[\w+/.$%~@-]+=*`, 'g');
const NUMBER = /^-?\d+(?:\.\d+)?(?:e[+-]\d+)?$/;
/** Seconds since 1970 from the simulated years on, or their thousandths, millionths or billionths. */
const EPOCH = /^((?:1[5-9]|2\d)\d{8})((?:\d{3}){0,3})(?:\.(\d+))?$/;
const DURATION = /^\d+(?:\.\d+)?[mun]?s\.?$/;
const SEGMENT = /([.:])/;

export function replaceTokens(value: string, replace: (token: Token) => string): string {
  return value.replace(TOKEN, (text, year, month, day, hours, minutes, seconds = 0) => {
    if (hours !== undefined) {
      const days = year === undefined ? 0 : countDays(Number(year), Number(month), Number(day));
      const ms = (((days * 24 + Number(hours)) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1000;
      return replace({ kind: 'time', text, ms });
    }
    if (!NUMBER.test(text)) return replace({ kind: DURATION.test(text) ? 'duration' : 'word', text });
    const [, whole, parts, fraction = ''] = EPOCH.exec(text) ?? [];
    if (whole === undefined) return replace({ kind: 'number', text });
    return replace({ kind: 'time', text, ms: Number(`${whole}.${parts}${fraction}`) * 1000 });
  });
}

export function listTokens(value: string): readonly Token[] {
  const tokens: Token[] = [];
  replaceTokens(value, (token) => `${tokens.push(token)}`);
  return tokens;
}

export function isTime(value: string | null): boolean {
  const [first, ...more] = listTokens(value ?? '');
  return first?.kind === 'time' && more.length === 0;
}

/** Whether a store has a value as it was sent. Each has its own way to write a boolean. */
export function isSameValue(sent: string, stored: string | null): boolean {
  return sent === stored || ['true t', 'true 1', 'false f', 'false 0'].includes(`${sent} ${stored}`);
}

/** Returns the words that are too long to guess. */
export function listLongWords(text: string): readonly string[] {
  return text.match(/[\w-]{8,}/g) ?? [];
}

/** Returns the parts of the name of a table or of a column's path. */
export function listSegments(path: string): readonly string[] {
  return path.split(SEGMENT).filter((_, index) => index % 2 === 0);
}

/**
 * Rewrites the values of a row, and the names of its table and fields, which may be generated too.
 * A place is a path such as `users.access.*`, with a star for each part that is not among `names`. That of a
 * name is the path before it.
 */
export function mapRow(
  table: string,
  row: Row,
  names: ReadonlySet<string>,
  map: (text: string, place: string, column?: string) => string,
): { readonly table: string; readonly row: Row } {
  const mapPath = (path: string, parent: string): readonly [path: string, place: string] => {
    let place = parent;
    const parts = path.split(SEGMENT).map((part, index) => {
      const isFixed = index % 2 === 1 || names.has(part);
      const mapped = isFixed ? part : map(part, place);
      place += isFixed ? part : '*';
      return mapped;
    });
    return [parts.join(''), place];
  };
  const [name, tablePlace] = mapPath(table, '');
  return {
    table: name,
    row: row.map(([column, value]) => {
      const [path, place] = mapPath(column, `${tablePlace}.`);
      return [path, value === null ? null : map(value, place, column)];
    }),
  };
}

export function sortByText<Item>(items: readonly Item[], toText: (item: Item) => string): readonly Item[] {
  return items
    .map((item) => ({ item, text: toText(item) }))
    .sort((a, b) => (a.text < b.text ? -1 : Number(a.text > b.text)))
    .map(({ item }) => item);
}
