/** Reads BSON. Source: bsonspec.org. */

import { cut } from '../../../base/lib/readable-text.ts';
import { expectThat, Fields } from './bytes.ts';
import { decodeUtf8, formatBytes, formatTime, MASK, MAX_TEXT_LENGTH, toHex } from './values.ts';

/** `text` compares equal for equal values, and `literal` is how MongoDB's shell writes them. */
export interface BsonScalar {
  readonly text: string;
  readonly literal: string;
}
export type BsonDocument = Map<string, BsonValue>;
export type BsonValue = BsonScalar | BsonDocument | BsonValue[];

/** MongoDB stores 100 levels, and commands add a few. */
const MAX_DEPTH = 200;
export const MASKED: BsonScalar = { text: MASK, literal: `'${MASK}'` };

/** @param extent whether long values are cut for display */
export function readDocument(outer: Fields, extent: 'cut' | 'whole' = 'cut', depth = 0): BsonDocument {
  expectThat(depth < MAX_DEPTH);
  const fields = new Fields(outer.bytes(outer.signed(4) - 4), 'little-endian');
  const document: BsonDocument = new Map();
  for (let type = fields.unsigned(1); type !== 0; type = fields.unsigned(1))
    document.set(decodeUtf8(fields.zeroTerminated()), readValue(fields, type, extent, depth));
  return document;
}

function readValue(fields: Fields, type: number, extent: 'cut' | 'whole', depth: number): BsonValue {
  const format = extent === 'cut' ? formatBytes : decodeUtf8;
  const plain = (value: unknown): BsonScalar => ({ text: `${value}`, literal: `${value}` });
  const wrapped = (name: string, text: string): BsonScalar => ({ text, literal: `${name}('${text}')` });
  switch (type) {
    case 0x01:
      return plain(fields.float(8));
    case 0x02:
    case 0x0d:
    case 0x0e: {
      const text = format(fields.bytes(fields.signed(4)).slice(0, -1));
      return { text, literal: `'${text.replaceAll("'", "\\'")}'` };
    }
    case 0x03:
      return readDocument(fields, extent, depth + 1);
    case 0x04:
      return [...readDocument(fields, extent, depth + 1).values()];
    case 0x05: {
      // A subtype precedes the bytes.
      const bytes = fields.bytes(fields.signed(4) + 1).slice(1);
      return wrapped('Binary', extent === 'cut' ? cut(toHex(bytes.slice(0, 65)), 128) : toHex(bytes));
    }
    case 0x07:
      return wrapped('ObjectId', toHex(fields.bytes(12)));
    case 0x08:
      return plain(fields.unsigned(1) === 1);
    case 0x09:
      return wrapped('ISODate', formatTime(Number(fields.int64())));
    case 0x06:
    case 0x0a:
      return plain(null);
    case 0x0b:
      return new Map([
        ['$regex', plain(`/${format(fields.zeroTerminated())}/${formatBytes(fields.zeroTerminated())}`)],
      ]);
    case 0x0c:
      return [readValue(fields, 0x02, extent, depth), readValue(fields, 0x07, extent, depth)];
    case 0x0f:
      // The length of the code and its scope.
      fields.bytes(4);
      return [readValue(fields, 0x02, extent, depth), readDocument(fields, extent, depth + 1)];
    case 0x10:
      return plain(fields.signed(4));
    case 0x11:
    case 0x12:
      return plain(fields.int64());
    case 0x13:
      return plain(formatDecimal(BigInt.asUintN(64, fields.int64()), fields.int64()));
    default:
      expectThat(type === 0x7f || type === 0xff);
      return plain(type === 0x7f ? 'MaxKey' : 'MinKey');
  }
}

/** Source: IEEE 754-2008, decimal128 with a binary significand. */
function formatDecimal(low: bigint, high: bigint): string {
  if (((high >> 58n) & 31n) === 30n) return high < 0n ? '-Infinity' : 'Infinity';
  if (((high >> 61n) & 3n) === 3n) return 'NaN';
  const exponent = Number((high >> 49n) & 0x3fffn) - 6176;
  const digits = `${(BigInt.asUintN(49, high) << 64n) | low}`;
  const sign = high < 0n ? '-' : '';
  if (exponent > 0 || exponent < -34) return `${sign}${digits}e${exponent}`;
  const padded = digits.padStart(1 - exponent, '0');
  return exponent === 0 ? sign + digits : `${sign}${padded.slice(0, exponent)}.${padded.slice(exponent)}`;
}

export function getText(value: BsonValue | undefined): string | undefined {
  return value !== undefined && 'text' in value ? value.text : undefined;
}

export function asDocument(value: BsonValue | undefined): BsonDocument {
  return value instanceof Map ? value : new Map();
}

export function listDocuments(value: BsonValue | undefined): readonly BsonDocument[] {
  return Array.isArray(value) ? value.map(asDocument) : [];
}

/** With `shape`, values become `?`, and lists have only their different items. */
export function formatBson(value: BsonValue, style: 'values' | 'shape' = 'values'): string {
  if ('text' in value) return style === 'shape' ? '?' : value.literal;
  if (!Array.isArray(value))
    return cut(
      `{${[...value].map(([name, item]) => `${name}: ${formatBson(item, style)}`).join(', ')}}`,
      MAX_TEXT_LENGTH,
    );
  const items = value.map((item) => formatBson(item, style));
  return cut(`[${(style === 'shape' ? [...new Set(items)] : items).join(', ')}]`, MAX_TEXT_LENGTH);
}
