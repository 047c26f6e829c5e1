import { CommandError, syntaxError } from '../data/command-error.ts';
import { parseInteger } from '../data/numbers.ts';
import { MAX_BULK_LENGTH } from '../protocol/request-parser.ts';
import { readInteger } from './arguments.ts';
import type { CommandContext, CommandTable } from './command.ts';
import { exactArgs, minArgs, READ, WRITE } from './define-command.ts';
import { readByteRange } from './index-range.ts';

const MAX_BITS = MAX_BULK_LENGTH * 8;

/** The Redis commands that treat a string as a bitmap. */
export const BIT_COMMANDS: CommandTable = {
  getbit: exactArgs(2, READ, ({ db }, [key, offset]) => {
    const index = readOffset(offset);
    return bitAt(db.getString(key) ?? '', index);
  }),
  setbit: exactArgs(3, WRITE, ({ db }, [key, offset, bit]) => {
    const index = readOffset(offset);
    if (bit !== '0' && bit !== '1') throw new CommandError('ERR bit is not an integer or out of range');
    const oldValue = db.getString(key) ?? '';
    const byteIndex = Math.floor(index / 8);
    const text = oldValue.padEnd(byteIndex + 1, '\0');
    const previousBit = bitAt(oldValue, index);
    // If nothing changes, do not notify the clients that watch the key.
    if (text === oldValue && `${previousBit}` === bit) return previousBit;
    const mask = 0x80 >> (index % 8);
    const oldByte = text.charCodeAt(byteIndex);
    const newByte = bit === '1' ? oldByte | mask : oldByte & ~mask;
    db.setKeepingTtl(
      key,
      text.slice(0, byteIndex) + String.fromCharCode(newByte) + text.slice(byteIndex + 1),
    );
    return previousBit;
  }),
  bitcount: minArgs(1, READ, ({ db }, [key, ...args]) => {
    if (args.length === 1) throw syntaxError();
    const resolveRange = readBitRange(args);
    const text = db.getString(key) ?? '';
    const { from, to } = resolveRange(text);
    let count = 0;
    for (let index = from; index <= to; index += 1) count += bitAt(text, index);
    return count;
  }),
  bitpos: minArgs(2, READ, findBit),
  bitop: minArgs(3, WRITE, combineBits),
};

function readOffset(text: string): number {
  const offset = parseInteger(text) ?? -1;
  if (offset < 0 || offset >= MAX_BITS)
    throw new CommandError('ERR bit offset is not an integer or out of range');
  return offset;
}

/** Bit 0 is the most significant bit of the first byte. Bits past the end are 0. */
function bitAt(text: string, index: number): number {
  const byteIndex = Math.floor(index / 8);
  return byteIndex < text.length ? (text.charCodeAt(byteIndex) >> (7 - (index % 8))) & 1 : 0;
}

/** Parses `[start end [BYTE | BIT]]`. Returns a function that resolves it to inclusive bit indexes. */
function readBitRange([first = '0', last = '-1', unit = 'BYTE', ...more]: readonly string[]) {
  const resolveRange = readByteRange(first, last);
  if (more.length > 0 || !/^(byte|bit)$/i.test(unit)) throw syntaxError();
  const bitsPerUnit = /^bit$/i.test(unit) ? 1 : 8;
  return (text: string): { readonly from: number; readonly to: number } => {
    const { from, to } = resolveRange((text.length * 8) / bitsPerUnit);
    return { from: from * bitsPerUnit, to: (to + 1) * bitsPerUnit - 1 };
  };
}

/** BITPOS key bit [start [end [BYTE | BIT]]] */
function findBit(
  { db }: CommandContext,
  [key, bit, ...args]: readonly [string, string, ...string[]],
): number {
  const wantedBit = readInteger(bit);
  if (wantedBit !== 0 && wantedBit !== 1) throw new CommandError('ERR The bit argument must be 1 or 0.');
  const resolveRange = readBitRange(args);
  const text = db.getString(key);
  // A missing key counts as all zeros.
  if (text === undefined) return wantedBit === 1 ? -1 : 0;
  const { from, to } = resolveRange(text);
  for (let index = from; index <= to; index += 1) if (bitAt(text, index) === wantedBit) return index;
  // Without an explicit end, the string is treated as padded with zeros.
  return wantedBit === 0 && args.length < 2 && from <= to ? text.length * 8 : -1;
}

const OPERATIONS: Readonly<Record<string, (a: number, b: number) => number>> = {
  AND: (a, b) => a & b,
  OR: (a, b) => a | b,
  XOR: (a, b) => a ^ b,
};

/** BITOP <AND | OR | XOR | NOT> destination key [key ...] */
function combineBits(
  { db }: CommandContext,
  [operationName, key, ...keys]: readonly [string, string, string, ...string[]],
): number {
  const operation = OPERATIONS[operationName.toUpperCase()];
  const isNot = operationName.toUpperCase() === 'NOT';
  if (operation === undefined && !isNot) throw syntaxError();
  if (isNot && keys.length > 1)
    throw new CommandError('ERR BITOP NOT must be called with a single source key.');
  const texts = keys.map((source) => db.getString(source) ?? '');
  const length = Math.max(...texts.map((text) => text.length));
  let result = '';
  for (let byteIndex = 0; byteIndex < length; byteIndex += 1) {
    const sourceBytes = texts.map((text) => (byteIndex < text.length ? text.charCodeAt(byteIndex) : 0));
    const resultByte = operation === undefined ? ~(sourceBytes[0] ?? 0) & 255 : sourceBytes.reduce(operation);
    result += String.fromCharCode(resultByte);
  }
  if (result === '') db.delete(key);
  else db.setClearingTtl(key, result);
  return length;
}
