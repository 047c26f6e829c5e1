import { CommandError, syntaxError } from '../data/command-error.ts';
import type { Database } from '../data/database.ts';
import { parseInteger } from '../data/numbers.ts';
import { pickOne, pickSeveral } from '../data/sample.ts';
import { Collection, type Reply } from '../protocol/reply.ts';
import { OptionReader, readCount, readInteger } from './arguments.ts';
import type { CommandContext, CommandTable } from './command.ts';
import { exactArgs, minArgs, READ, WRITE } from './define-command.ts';

/** The Redis commands for sets. */
export const SET_COMMANDS: CommandTable = {
  sadd: minArgs(2, WRITE, ({ db }, [key, ...members]) => {
    const set = db.getSet(key) ?? new Set<string>();
    const previousSize = set.size;
    for (const member of members) set.add(member);
    if (set.size > previousSize) db.setKeepingTtl(key, set);
    return set.size - previousSize;
  }),
  srem: minArgs(2, WRITE, ({ db }, [key, ...members]) => {
    const set = db.getSet(key);
    const removedCount = members.filter((member) => set?.delete(member)).length;
    if (set !== undefined && removedCount > 0) db.setKeepingTtl(key, set);
    return removedCount;
  }),
  scard: exactArgs(1, READ, ({ db }, [key]) => db.getSet(key)?.size ?? 0),
  sismember: exactArgs(2, READ, ({ db }, [key, member]) => (db.getSet(key)?.has(member) ? 1 : 0)),
  smismember: minArgs(2, READ, ({ db }, [key, ...members]) => {
    const set = db.getSet(key);
    return members.map((member) => (set?.has(member) ? 1 : 0));
  }),
  smembers: exactArgs(1, READ, ({ db }, [key]) => new Collection('set', [...(db.getSet(key) ?? [])])),
  smove: exactArgs(3, WRITE, ({ db }, [from, to, member]) => {
    // As in Redis, a missing source gives 0 before the type of the target is checked.
    if (db.get(from) === undefined) return 0;
    const [source, target] = [db.getSet(from), db.getSet(to) ?? new Set<string>()];
    if (source === target) return source.has(member) ? 1 : 0;
    if (source === undefined || !source.delete(member)) return 0;
    db.setKeepingTtl(from, source);
    db.setKeepingTtl(to, target.add(member));
    return 1;
  }),
  spop: minArgs(1, WRITE, pop),
  srandmember: minArgs(1, READ, ({ db }, [key, count, ...more]) => {
    if (more.length > 0) throw syntaxError();
    const sampleSize = count === undefined ? undefined : readInteger(count);
    const set = db.getSet(key) ?? new Set<string>();
    return sampleSize === undefined ? (pickOne(set, set.size) ?? null) : pickSeveral(set, sampleSize);
  }),
  sinter: minArgs(1, READ, ({ db }, keys) => new Collection('set', [...intersect(db, keys)])),
  sunion: minArgs(1, READ, ({ db }, keys) => new Collection('set', [...union(db, keys)])),
  sdiff: minArgs(1, READ, ({ db }, keys) => new Collection('set', [...subtract(db, keys)])),
  sinterstore: minArgs(2, WRITE, ({ db }, [key, ...keys]) => store(db, key, intersect(db, keys))),
  sunionstore: minArgs(2, WRITE, ({ db }, [key, ...keys]) => store(db, key, union(db, keys))),
  sdiffstore: minArgs(2, WRITE, ({ db }, [key, ...keys]) => store(db, key, subtract(db, keys))),
  sintercard: minArgs(2, READ, ({ db }, [numkeys, ...args]) => {
    const keyCount = parseInteger(numkeys) ?? 0;
    if (keyCount <= 0) throw new CommandError('ERR numkeys should be greater than 0');
    if (keyCount > args.length)
      throw new CommandError("ERR Number of keys can't be greater than number of args");
    const limit = readLimit(args.slice(keyCount));
    return Math.min(intersect(db, args.slice(0, keyCount)).size, limit);
  }),
};

/** SPOP key [count] */
function pop({ db }: CommandContext, [key, count, ...more]: readonly [string, ...string[]]): Reply {
  if (more.length > 0) throw syntaxError();
  const sampleSize = count === undefined ? undefined : readCount(count);
  const set = db.getSet(key) ?? new Set<string>();
  const picked = sampleSize === undefined ? pickAtMostOne(set) : pickSeveral(set, sampleSize);
  for (const member of picked) set.delete(member);
  if (picked.length > 0) db.setKeepingTtl(key, set);
  return sampleSize === undefined ? (picked[0] ?? null) : new Collection('set', picked);
}

function pickAtMostOne(set: ReadonlySet<string>): readonly string[] {
  const member = pickOne(set, set.size);
  return member === undefined ? [] : [member];
}

function intersect(db: Database, keys: readonly string[]): Set<string> {
  const [first, ...others] = getSets(db, keys);
  return new Set([...(first ?? [])].filter((member) => others.every((other) => other.has(member))));
}

function union(db: Database, keys: readonly string[]): Set<string> {
  return new Set(getSets(db, keys).flatMap((set) => [...set]));
}

function subtract(db: Database, keys: readonly string[]): Set<string> {
  const [first, ...others] = getSets(db, keys);
  return new Set([...(first ?? [])].filter((member) => !others.some((other) => other.has(member))));
}

function getSets(db: Database, keys: readonly string[]): readonly ReadonlySet<string>[] {
  return keys.map((key) => db.getSet(key) ?? new Set());
}

function store(db: Database, key: string, members: Set<string>): number {
  db.setClearingTtl(key, members);
  return members.size;
}

/** Parses the `LIMIT n` option of SINTERCARD and ZINTERCARD. Returns Infinity if it is absent or 0. */
export function readLimit(args: readonly string[]): number {
  const options = new OptionReader(args);
  let limit = 0;
  while (options.remaining > 0) {
    if (options.nextKeyword() !== 'LIMIT') throw syntaxError();
    limit = readCount(options.nextValue(), "ERR LIMIT can't be negative");
  }
  return limit || Number.POSITIVE_INFINITY;
}
