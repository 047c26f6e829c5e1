import { CommandError, syntaxError } from '../data/command-error.ts';
import { OK } from '../protocol/reply.ts';
import { MAX_BULK_LENGTH } from '../protocol/request-parser.ts';
import { OptionReader, readInteger, readPairs } from './arguments.ts';
import type { CommandContext, CommandTable } from './command.ts';
import { exactArgs, minArgs, READ, WRITE } from './define-command.ts';
import { isTimeUnit, readPositiveExpiry } from './expiry-time.ts';
import { readByteRange } from './index-range.ts';

/** The Redis commands for strings. Counters and bitmaps are in `counters.ts` and `bits.ts`. */
export const STRING_COMMANDS: CommandTable = {
  get: exactArgs(1, READ, ({ db }, [key]) => db.getString(key) ?? null),
  set: minArgs(2, WRITE, set),
  setnx: exactArgs(2, WRITE, ({ db }, [key, value]) => {
    if (db.get(key) !== undefined) return 0;
    db.setClearingTtl(key, value);
    return 1;
  }),
  setex: exactArgs(3, WRITE, (context, [key, seconds, value]) => {
    context.db.setWithExpiry(key, value, readPositiveExpiry(context, seconds, 'EX'));
    return OK;
  }),
  psetex: exactArgs(3, WRITE, (context, [key, milliseconds, value]) => {
    context.db.setWithExpiry(key, value, readPositiveExpiry(context, milliseconds, 'PX'));
    return OK;
  }),
  getset: exactArgs(2, WRITE, ({ db }, [key, value]) => {
    const oldValue = db.getString(key);
    db.setClearingTtl(key, value);
    return oldValue ?? null;
  }),
  getdel: exactArgs(1, WRITE, ({ db }, [key]) => {
    const oldValue = db.getString(key);
    db.delete(key);
    return oldValue ?? null;
  }),
  getex: minArgs(1, WRITE, getAndExpire),
  mget: minArgs(1, READ, ({ db }, keys) =>
    keys.map((key) => {
      const value = db.get(key);
      return typeof value === 'string' ? value : null;
    }),
  ),
  mset: minArgs(2, WRITE, ({ db, name }, args) => {
    for (const [key, value] of readPairs(args, name)) db.setClearingTtl(key, value);
    return OK;
  }),
  msetnx: minArgs(2, WRITE, ({ db, name }, args) => {
    const pairs = readPairs(args, name);
    if (pairs.some(([key]) => db.get(key) !== undefined)) return 0;
    for (const [key, value] of pairs) db.setClearingTtl(key, value);
    return 1;
  }),
  append: exactArgs(2, WRITE, ({ db }, [key, tail]) => {
    const value = (db.getString(key) ?? '') + tail;
    checkLength(value.length);
    db.setKeepingTtl(key, value);
    return value.length;
  }),
  strlen: exactArgs(1, READ, ({ db }, [key]) => db.getString(key)?.length ?? 0),
  getrange: exactArgs(3, READ, getRange),
  substr: exactArgs(3, READ, getRange),
  setrange: exactArgs(3, WRITE, ({ db }, [key, offset, part]) => {
    const start = readInteger(offset);
    if (start < 0) throw new CommandError('ERR offset is out of range');
    const oldValue = db.getString(key) ?? '';
    if (part === '') return oldValue.length;
    checkLength(start + part.length);
    const value = oldValue.slice(0, start).padEnd(start, '\0') + part + oldValue.slice(start + part.length);
    db.setKeepingTtl(key, value);
    return value.length;
  }),
};

/** SET key value [NX | XX] [GET] [EX time | PX time | EXAT time | PXAT time | KEEPTTL] */
function set(context: CommandContext, [key, value, ...args]: readonly [string, string, ...string[]]) {
  const { db } = context;
  const options = new OptionReader(args);
  let condition: string | undefined;
  // Parsed after all options, since a syntax error takes precedence over an invalid time.
  let parseExpiry: (() => number) | undefined;
  let keepsExpiry = false;
  let returnsOld = false;
  while (options.remaining > 0) {
    const option = options.nextKeyword();
    // NX and XX exclude each other, but either may be repeated.
    if ((option === 'NX' || option === 'XX') && (condition ?? option) === option) condition = option;
    else if (option === 'GET') returnsOld = true;
    else if (option === 'KEEPTTL' && parseExpiry === undefined) keepsExpiry = true;
    else if (isTimeUnit(option) && parseExpiry === undefined && !keepsExpiry) {
      const time = options.nextValue();
      parseExpiry = () => readPositiveExpiry(context, time, option);
    } else throw syntaxError();
  }
  const expiresAtMs = parseExpiry?.();
  const oldValue = returnsOld ? (db.getString(key) ?? null) : null;
  if (condition === 'NX' && db.get(key) !== undefined) return oldValue;
  if (condition === 'XX' && db.get(key) === undefined) return oldValue;
  if (keepsExpiry) db.setKeepingTtl(key, value);
  else db.setWithExpiry(key, value, expiresAtMs);
  return returnsOld ? oldValue : OK;
}

/** GETEX key [EX time | PX time | EXAT time | PXAT time | PERSIST] */
function getAndExpire(context: CommandContext, [key, ...args]: readonly [string, ...string[]]) {
  const { db, now } = context;
  const option = args[0]?.toUpperCase();
  const time = args[1];
  const isPersisting = option === 'PERSIST' && args.length === 1;
  if (args.length > 0 && !isPersisting && !(args.length === 2 && isTimeUnit(option ?? '')))
    throw syntaxError();
  const value = db.getString(key);
  if (value === undefined) return null;
  if (isPersisting) {
    if (db.expiryOf(key) !== undefined) db.setExpiry(key, undefined);
  } else if (option !== undefined && time !== undefined && isTimeUnit(option)) {
    const expiresAtMs = readPositiveExpiry(context, time, option);
    if (expiresAtMs <= now) db.delete(key);
    else db.setExpiry(key, expiresAtMs);
  }
  return value;
}

function getRange({ db }: CommandContext, [key, first, last]: readonly [string, string, string]): string {
  const resolveRange = readByteRange(first, last);
  const value = db.getString(key) ?? '';
  const { from, to } = resolveRange(value.length);
  return value.slice(from, to + 1);
}

function checkLength(length: number): void {
  if (length > MAX_BULK_LENGTH)
    throw new CommandError('ERR string exceeds maximum allowed size (proto-max-bulk-len)');
}
