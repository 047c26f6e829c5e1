/** PostgreSQL's binary formats. Source: the `*_send` functions in its src/backend/utils/adt. */
import { Fields } from './bytes.ts';
import { DAY_MS, formatBytes, formatTime, toHex } from './values.ts';

/** PostgreSQL counts time from 2000. */
const EPOCH_MS = 946_684_800_000;

type Reader = readonly [size: number, read: (fields: Fields) => string | number | bigint];

const TIMESTAMP: Reader = [8, (fields) => formatTime(EPOCH_MS + Number(fields.int64() / 1000n))];
/** The types of a fixed size, by OID. Source: pg_type.dat. */
const READERS = new Map<number, Reader>([
  [16, [1, (fields) => (fields.unsigned(1) === 0 ? 'f' : 't')]],
  [20, [8, (fields) => fields.int64()]],
  [21, [2, (fields) => fields.signed(2)]],
  [23, [4, (fields) => fields.signed(4)]],
  [26, [4, (fields) => fields.unsigned(4)]],
  [700, [4, (fields) => fields.float(4)]],
  [701, [8, (fields) => fields.float(8)]],
  [1082, [4, (fields) => formatTime(EPOCH_MS + fields.signed(4) * DAY_MS).replace(/T.*/, '')]],
  [1114, TIMESTAMP],
  [1184, TIMESTAMP],
  [2950, [16, (fields) => toHex(fields.rest()).replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')]],
]);
const NUMERIC = 1700;
const JSONB = 3802;

/** Formats a value in binary format. One of an unknown type is shown as text or bytes. */
export function formatBinaryValue(bytes: string, type: number | undefined): string {
  const [size, read] = READERS.get(type ?? 0) ?? [];
  if (read !== undefined && size === bytes.length) return `${read(new Fields(bytes, 'big-endian'))}`;
  // The first byte of JSONB is a version.
  return formatBytes(type === NUMERIC ? formatNumeric(bytes) : type === JSONB ? bytes.slice(1) : bytes);
}

/** The digits are to the base 10 000, and `weight` is the exponent of the first. */
function formatNumeric(bytes: string): string {
  const fields = new Fields(bytes, 'big-endian');
  const [count, weight, sign, scale] = [
    fields.unsigned(2),
    fields.signed(2),
    fields.unsigned(2),
    fields.unsigned(2),
  ];
  if (sign >= 0xc000) return sign === 0xc000 ? 'NaN' : sign === 0xd000 ? 'Infinity' : '-Infinity';
  const digits = fields.list(count, () => `${fields.unsigned(2)}`.padStart(4, '0')).join('');
  const point = 4 * (weight + 1);
  const whole = digits.slice(0, Math.max(0, point)).padEnd(point, '0').replace(/^0+/, '') || '0';
  const fraction = point < 0 ? '0'.repeat(-point) + digits : digits.slice(point);
  return `${sign === 0 ? '' : '-'}${whole}${scale === 0 ? '' : '.'}${fraction.padEnd(scale, '0').slice(0, scale)}`;
}
