import { CommandError, syntaxError } from '../data/command-error.ts';
import { type Database, getType, type Value } from '../data/database.ts';
import { createGlob } from '../data/glob.ts';
import { List } from '../data/list.ts';
import { SortedSet } from '../data/sorted-set.ts';
import { OK, Status } from '../protocol/reply.ts';
import { OptionReader, readInteger } from './arguments.ts';
import type { CommandContext, CommandTable } from './command.ts';
import { exactArgs, minArgs, READ, WRITE } from './define-command.ts';

/** The Redis commands that work on keys of any type. */
export const KEY_COMMANDS: CommandTable = {
  del: minArgs(1, WRITE, deleteKeys),
  unlink: minArgs(1, WRITE, deleteKeys),
  exists: minArgs(1, READ, countKeys),
  touch: minArgs(1, READ, countKeys),
  type: exactArgs(1, READ, ({ db }, [key]) => {
    const value = db.get(key);
    return new Status(value === undefined ? 'none' : getType(value));
  }),
  keys: exactArgs(1, READ, ({ db }, [pattern]) => [...db.keys()].filter(createGlob(pattern))),
  randomkey: exactArgs(0, READ, ({ db }) => {
    const keys = [...db.keys()];
    return keys[Math.floor(Math.random() * keys.length)] ?? null;
  }),
  rename: exactArgs(2, WRITE, ({ db }, [from, to]) => {
    rename(db, from, to);
    return OK;
  }),
  renamenx: exactArgs(2, WRITE, ({ db }, [from, to]) => {
    if (db.get(from) === undefined) throw noSuchKey();
    if (db.get(to) !== undefined) return 0;
    rename(db, from, to);
    return 1;
  }),
  copy: minArgs(2, WRITE, copy),
  move: exactArgs(2, WRITE, ({ db, server }, [key, index]) => {
    const target = server.keyspace.select(readInteger(index));
    if (target === db) throw new CommandError('ERR source and destination objects are the same');
    const value = db.get(key);
    if (value === undefined || target.get(key) !== undefined) return 0;
    target.setWithExpiry(key, value, db.expiryOf(key));
    db.delete(key);
    return 1;
  }),
};

function deleteKeys({ db }: CommandContext, keys: readonly string[]): number {
  // Reading a key first drops it if it has expired, so that it is not counted.
  return keys.filter((key) => db.get(key) !== undefined && db.delete(key)).length;
}

function countKeys({ db }: CommandContext, keys: readonly string[]): number {
  return keys.filter((key) => db.get(key) !== undefined).length;
}

function rename(db: Database, from: string, to: string): void {
  const value = db.get(from);
  if (value === undefined) throw noSuchKey();
  if (from === to) return;
  const expiresAtMs = db.expiryOf(from);
  db.delete(from);
  db.setWithExpiry(to, value, expiresAtMs);
}

/** COPY source destination [DB index] [REPLACE] */
function copy(
  { db, server }: CommandContext,
  [from, to, ...args]: readonly [string, string, ...string[]],
): number {
  const options = new OptionReader(args);
  let target = db;
  let isReplacing = false;
  while (options.remaining > 0) {
    const option = options.nextKeyword();
    if (option === 'REPLACE') isReplacing = true;
    else if (option === 'DB') target = server.keyspace.select(readInteger(options.nextValue()));
    else throw syntaxError();
  }
  if (target === db && from === to) throw new CommandError('ERR source and destination objects are the same');
  const value = db.get(from);
  if (value === undefined || (target.get(to) !== undefined && !isReplacing)) return 0;
  target.setWithExpiry(to, cloneValue(value), db.expiryOf(from));
  return 1;
}

function cloneValue(value: Value): Value {
  if (typeof value === 'string') return value;
  if (value instanceof List) return new List(value.toArray());
  if (value instanceof Map) return new Map(value);
  return value instanceof Set ? new Set(value) : new SortedSet(value.members);
}

export function noSuchKey(): CommandError {
  return new CommandError('ERR no such key');
}
