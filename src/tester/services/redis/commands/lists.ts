import { CommandError, syntaxError, wrongArity } from '../data/command-error.ts';
import { List, type ListEnd } from '../data/list.ts';
import { NULL_ARRAY, OK, type Reply } from '../protocol/reply.ts';
import { OptionReader, readCount, readInteger } from './arguments.ts';
import type { CommandContext, CommandTable } from './command.ts';
import { exactArgs, minArgs, READ, WRITE } from './define-command.ts';
import { readRange } from './index-range.ts';
import { noSuchKey } from './keys.ts';

/** The Redis commands that work on a single list. Blocking and multi-key ones are in `list-moves.ts`. */
export const LIST_COMMANDS: CommandTable = {
  lpush: minArgs(2, WRITE, (context, args) => push(context, args, 'left')),
  rpush: minArgs(2, WRITE, (context, args) => push(context, args, 'right')),
  lpushx: minArgs(2, WRITE, (context, args) => pushIfExists(context, args, 'left')),
  rpushx: minArgs(2, WRITE, (context, args) => pushIfExists(context, args, 'right')),
  lpop: minArgs(1, WRITE, (context, args) => pop(context, args, 'left')),
  rpop: minArgs(1, WRITE, (context, args) => pop(context, args, 'right')),
  llen: exactArgs(1, READ, ({ db }, [key]) => db.getList(key)?.size ?? 0),
  lindex: exactArgs(2, READ, ({ db }, [key, index]) => {
    const list = db.getList(key);
    if (list === undefined) return null;
    const signedIndex = readInteger(index);
    return list.at(signedIndex < 0 ? list.size + signedIndex : signedIndex) ?? null;
  }),
  lset: exactArgs(3, WRITE, ({ db }, [key, index, item]) => {
    const list = db.getList(key);
    if (list === undefined) throw noSuchKey();
    const signedIndex = readInteger(index);
    const position = signedIndex < 0 ? list.size + signedIndex : signedIndex;
    if (position < 0 || position >= list.size) throw new CommandError('ERR index out of range');
    list.replace(position, item);
    db.setKeepingTtl(key, list);
    return OK;
  }),
  lrange: exactArgs(3, READ, ({ db }, [key, first, last]) => {
    const resolveRange = readRange(first, last);
    const list = db.getList(key);
    const { from, to } = resolveRange(list?.size ?? 0);
    return list?.slice(from, to) ?? [];
  }),
  ltrim: exactArgs(3, WRITE, ({ db }, [key, first, last]) => {
    const resolveRange = readRange(first, last);
    const list = db.getList(key);
    if (list === undefined) return OK;
    const { from, to } = resolveRange(list.size);
    db.setKeepingTtl(key, new List(list.slice(from, to)));
    return OK;
  }),
  linsert: exactArgs(4, WRITE, ({ db }, [key, sideOption, pivot, item]) => {
    const side = sideOption.toUpperCase();
    if (side !== 'BEFORE' && side !== 'AFTER') throw syntaxError();
    const items = db.getList(key)?.toArray();
    if (items === undefined) return 0;
    const index = items.indexOf(pivot);
    if (index === -1) return -1;
    items.splice(side === 'BEFORE' ? index : index + 1, 0, item);
    db.setKeepingTtl(key, new List(items));
    return items.length;
  }),
  lrem: exactArgs(3, WRITE, ({ db }, [key, count, item]) => {
    // A positive count removes matches from the head, a negative one from the tail, and 0 removes all.
    const limit = readInteger(count);
    const items = db.getList(key)?.toArray() ?? [];
    const matchIndexes = items.flatMap((other, index) => (other === item ? [index] : []));
    const removedIndexes = new Set(
      limit < 0 ? matchIndexes.slice(limit) : matchIndexes.slice(0, limit || matchIndexes.length),
    );
    if (removedIndexes.size > 0)
      db.setKeepingTtl(key, new List(items.filter((_item, index) => !removedIndexes.has(index))));
    return removedIndexes.size;
  }),
  lpos: minArgs(2, READ, findPositions),
};

function push({ db }: CommandContext, [key, ...items]: readonly [string, ...string[]], end: ListEnd): number {
  const list = db.getList(key) ?? new List();
  for (const item of items) list.push(item, end);
  db.setKeepingTtl(key, list);
  return list.size;
}

function pushIfExists(context: CommandContext, args: readonly [string, ...string[]], end: ListEnd): number {
  const [key] = args;
  return context.db.getList(key) === undefined ? 0 : push(context, args, end);
}

function pop(
  { db, name }: CommandContext,
  [key, count, ...more]: readonly [string, ...string[]],
  end: ListEnd,
): Reply {
  if (more.length > 0) throw wrongArity(name);
  const popCount = count === undefined ? undefined : readCount(count);
  const list = db.getList(key);
  if (list === undefined) return popCount === undefined ? null : NULL_ARRAY;
  const items = takeItems(list, end, popCount ?? 1);
  if (items.length > 0) db.setKeepingTtl(key, list);
  return popCount === undefined ? (items[0] ?? null) : items;
}

/** Pops up to `count` items from one end of a list. */
export function takeItems(list: List, end: ListEnd, count: number): string[] {
  return Array.from({ length: Math.min(count, list.size) }, () => list.pop(end) ?? '');
}

/** LPOS key item [RANK rank] [COUNT count] [MAXLEN length]. A count or length of 0 means no limit. */
function findPositions(
  { db }: CommandContext,
  [key, item, ...args]: readonly [string, string, ...string[]],
): Reply {
  const options = new OptionReader(args);
  let rank = 1;
  let maxLength = 0;
  let count: number | undefined;
  while (options.remaining > 0) {
    const option = options.nextKeyword();
    if (option === 'RANK') rank = readInteger(options.nextValue());
    else if (option === 'COUNT') count = readCount(options.nextValue(), "ERR COUNT can't be negative");
    else if (option === 'MAXLEN') maxLength = readCount(options.nextValue(), "ERR MAXLEN can't be negative");
    else throw syntaxError();
    if (rank === 0)
      throw new CommandError(
        "ERR RANK can't be zero: use 1 to start from the first match, 2 from the second ... or use negative to start from the end of the list",
      );
  }
  // A negative rank searches from the tail, and a rank of ±n skips the first n - 1 matches.
  const items = db.getList(key)?.toArray() ?? [];
  const searchOrder = rank < 0 ? items.toReversed() : items;
  const matchIndexes = searchOrder
    .slice(0, maxLength || items.length)
    .flatMap((other, index) => (other === item ? [rank < 0 ? items.length - 1 - index : index] : []))
    .slice(Math.abs(rank) - 1);
  return count === undefined
    ? (matchIndexes[0] ?? null)
    : matchIndexes.slice(0, count || matchIndexes.length);
}
