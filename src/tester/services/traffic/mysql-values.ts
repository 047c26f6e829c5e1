/** The encodings of MySQL's protocol. Source: its "Protocol Basics" and "Binary Protocol Resultset". */
import { Fields } from './bytes.ts';
import type { ValueText } from './exchange.ts';
import { formatBytes, formatClock, formatDate, pad } from './values.ts';

export interface ValueType {
  readonly code: number;
  readonly isUnsigned: boolean;
}

const NULL_MARK = 0xfb;
/** The sizes of lengths that do not fit into their first byte, by that byte. */
const LENGTH_SIZES = new Map([
  [0xfc, 2],
  [0xfd, 3],
  [0xfe, 8],
]);
/** By `enum_field_types`. */
const INTEGER_SIZES = new Map([
  [1, 1],
  [2, 2],
  [13, 2],
  [3, 4],
  [9, 4],
]);
const TYPES = { float: 4, double: 5, null: 6, timestamp: 7, longLong: 8, date: 10, time: 11, dateTime: 12 };

/** Reads a length-encoded integer. */
export function readLength(fields: Fields, first = fields.unsigned(1)): number {
  const size = LENGTH_SIZES.get(first);
  return size === undefined ? first : fields.unsigned(size);
}

export function readText(fields: Fields): ValueText {
  const first = fields.unsigned(1);
  return first === NULL_MARK ? null : formatBytes(fields.bytes(readLength(fields, first)));
}

/** Reads a bitmap of `count` NULLs, which begins at bit `offset`. */
export function readNulls(fields: Fields, count: number, offset: number): (index: number) => boolean {
  const bitmap = fields.bytes(Math.ceil((count + offset) / 8));
  return (index) => ((bitmap.charCodeAt((index + offset) >> 3) >> ((index + offset) & 7)) & 1) === 1;
}

export function readBinary(fields: Fields, { code, isUnsigned }: ValueType): ValueText {
  const size = INTEGER_SIZES.get(code);
  if (size !== undefined) return `${isUnsigned ? fields.unsigned(size) : fields.signed(size)}`;
  if (code === TYPES.longLong) return `${isUnsigned ? BigInt.asUintN(64, fields.int64()) : fields.int64()}`;
  if (code === TYPES.float || code === TYPES.double) return `${fields.float(code === TYPES.float ? 4 : 8)}`;
  if (code === TYPES.null) return null;
  if (![TYPES.timestamp, TYPES.date, TYPES.time, TYPES.dateTime].includes(code)) return readText(fields);
  // Parts that are zero are left out at the end.
  const parts = new Fields(fields.bytes(fields.unsigned(1)).padEnd(12, '\0'), 'little-endian');
  const byte = (): number => parts.unsigned(1);
  const isTime = code === TYPES.time;
  const start = isTime ? '-'.repeat(Math.min(1, byte())) : formatDate(parts.unsigned(2), byte(), byte());
  if (code === TYPES.date) return start;
  const clock = formatClock((isTime ? 24 * parts.unsigned(4) : 0) + byte(), byte(), byte());
  const microseconds = parts.unsigned(4);
  return `${start}${isTime ? '' : ' '}${clock}${microseconds === 0 ? '' : `.${pad(microseconds, 6)}`}`;
}
