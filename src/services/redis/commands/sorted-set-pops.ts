import { syntaxError } from '../data/command-error.ts';
import type { Database } from '../data/database.ts';
import type { Member, SortedSet } from '../data/sorted-set.ts';
import type { Reply } from '../protocol/reply.ts';
import { Double, NULL_ARRAY } from '../protocol/reply.ts';
import { readCount } from './arguments.ts';
import { Blocked } from './blocked.ts';
import type { CommandContext, CommandTable } from './command.ts';
import { atLeast, WRITE } from './define-command.ts';
import { createScoresReply } from './members-reply.ts';
import { readMultiPop, readTimeout } from './pop-arguments.ts';

type Side = 'MIN' | 'MAX';
const SIDES: readonly Side[] = ['MIN', 'MAX'];

/** The Redis commands that pop the lowest or highest members of a sorted set, with or without blocking. */
export const SORTED_SET_POP_COMMANDS: CommandTable = {
  zpopmin: atLeast(1, WRITE, (context, args) => pop(context, args, 'MIN')),
  zpopmax: atLeast(1, WRITE, (context, args) => pop(context, args, 'MAX')),
  bzpopmin: atLeast(2, WRITE, (context, args) => popOrWait(context, args, 'MIN')),
  bzpopmax: atLeast(2, WRITE, (context, args) => popOrWait(context, args, 'MAX')),
  zmpop: atLeast(3, WRITE, ({ db }, args) => popFirst(db, args) ?? NULL_ARRAY),
  bzmpop: atLeast(4, WRITE, ({ db }, [timeout, ...args]) => {
    const timeoutMs = readTimeout(timeout);
    const { keys } = readMultiPop(args, SIDES);
    return popFirst(db, args) ?? new Blocked(keys, 'zset', timeoutMs, NULL_ARRAY);
  }),
};

/** ZPOPMIN or ZPOPMAX key [count] */
function pop(
  { db, client }: CommandContext,
  [key, count, ...more]: readonly [string, ...string[]],
  side: Side,
): Reply {
  if (more.length > 0) throw syntaxError();
  const popCount = count === undefined ? 1 : readCount(count);
  const set = db.getSortedSet(key);
  const members = set === undefined ? [] : takeMembers(db, key, set, side, popCount);
  // Without a count, the reply is flat even in RESP3.
  if (count !== undefined) return createScoresReply(client, members);
  return members.flatMap(({ member, score }) => [member, new Double(score)]);
}

/** BZPOPMIN or BZPOPMAX key [key ...] timeout: pops from the first non-empty set, or blocks. */
function popOrWait({ db }: CommandContext, args: readonly string[], side: Side): Reply | Blocked {
  const keys = args.slice(0, -1);
  const timeoutMs = readTimeout(args.at(-1) ?? '');
  for (const key of keys) {
    const set = db.getSortedSet(key);
    if (set === undefined) continue;
    return [
      key,
      ...takeMembers(db, key, set, side, 1).flatMap(({ member, score }) => [member, new Double(score)]),
    ];
  }
  return new Blocked(keys, 'zset', timeoutMs, NULL_ARRAY);
}

/** ZMPOP: pops from the first non-empty set. Returns undefined if all are empty. */
function popFirst(db: Database, args: readonly [string, ...string[]]): Reply | undefined {
  const { keys, side, count } = readMultiPop(args, SIDES);
  for (const key of keys) {
    const set = db.getSortedSet(key);
    if (set === undefined) continue;
    return [
      key,
      takeMembers(db, key, set, side, count).map(({ member, score }) => [member, new Double(score)]),
    ];
  }
  return undefined;
}

/** Removes and returns up to `count` members: lowest score first for MIN, and highest first for MAX. */
function takeMembers(
  db: Database,
  key: string,
  set: SortedSet,
  side: Side,
  count: number,
): readonly Member[] {
  const takenCount = Math.min(count, set.size);
  const from = side === 'MIN' ? 0 : set.size - takenCount;
  const members = set.members.slice(from, from + takenCount);
  if (set.deleteRanks(from, from + takenCount) > 0) db.setKeepingTtl(key, set);
  return side === 'MIN' ? members : members.reverse();
}
