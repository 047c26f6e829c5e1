import { syntaxError } from '../data/command-error.ts';
import type { Database } from '../data/database.ts';
import type { Member } from '../data/sorted-set.ts';
import { NULL_ARRAY, type Reply } from '../protocol/reply.ts';
import { readCount } from './arguments.ts';
import { Blocked } from './blocked.ts';
import type { CommandContext, CommandTable } from './command.ts';
import { minArgs, WRITE } from './define-command.ts';
import { createScoresReply, toPair } from './members-reply.ts';
import { type MultiPop, readMultiPop, readTimeout } from './pop-arguments.ts';

type Side = 'MIN' | 'MAX';
const SIDES: readonly Side[] = ['MIN', 'MAX'];

/** The Redis commands that pop the lowest or highest members of a sorted set, with or without blocking. */
export const SORTED_SET_POP_COMMANDS: CommandTable = {
  zpopmin: minArgs(1, WRITE, (context, args) => zpop(context, args, 'MIN')),
  zpopmax: minArgs(1, WRITE, (context, args) => zpop(context, args, 'MAX')),
  bzpopmin: minArgs(2, WRITE, (context, args) => blockingZpop(context, args, 'MIN')),
  bzpopmax: minArgs(2, WRITE, (context, args) => blockingZpop(context, args, 'MAX')),
  zmpop: minArgs(3, WRITE, ({ db }, args) => zmpop(db, readMultiPop(args, SIDES)) ?? NULL_ARRAY),
  bzmpop: minArgs(4, WRITE, ({ db }, [timeout, ...args]) => {
    const timeoutMs = readTimeout(timeout);
    const pop = readMultiPop(args, SIDES);
    return zmpop(db, pop) ?? new Blocked(pop.keys, 'zset', timeoutMs);
  }),
};

/** ZPOPMIN or ZPOPMAX key [count] */
function zpop(
  { db, client }: CommandContext,
  [key, countText, ...more]: readonly [string, ...string[]],
  side: Side,
): Reply {
  if (more.length > 0) throw syntaxError();
  // Without a count, the reply is flat even in RESP3.
  if (countText === undefined) return takeMembers(db, key, side, 1).flatMap(toPair);
  return createScoresReply(client, takeMembers(db, key, side, readCount(countText)));
}

/** BZPOPMIN or BZPOPMAX key [key ...] timeout: replies with `[key, member, score]`, or blocks. */
function blockingZpop({ db }: CommandContext, args: readonly string[], side: Side): Reply | Blocked {
  const keys = args.slice(0, -1);
  const timeoutMs = readTimeout(args.at(-1) ?? '');
  return zmpop(db, { keys, side, count: 1 })?.flat(2) ?? new Blocked(keys, 'zset', timeoutMs);
}

/** ZMPOP: returns the key of the first non-empty set and the members popped from it, if there is one. */
function zmpop(db: Database, { keys, side, count }: MultiPop<Side>) {
  const key = keys.find((candidate) => db.getSortedSet(candidate) !== undefined);
  return key === undefined ? undefined : [key, takeMembers(db, key, side, count).map(toPair)];
}

/** Removes and returns up to `count` members: lowest score first for MIN, and highest first for MAX. */
function takeMembers(db: Database, key: string, side: Side, count: number): readonly Member[] {
  const set = db.getSortedSet(key);
  if (set === undefined) return [];
  const takenCount = Math.min(count, set.size);
  const from = side === 'MIN' ? 0 : set.size - takenCount;
  const members = set.members.slice(from, from + takenCount);
  if (set.deleteRanks(from, from + takenCount) > 0) db.setKeepingTtl(key, set);
  return side === 'MIN' ? members : members.reverse();
}
