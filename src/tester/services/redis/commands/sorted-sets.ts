import { CommandError, syntaxError } from '../data/command-error.ts';
import { pickOne, pickSeveral } from '../data/sample.ts';
import { SortedSet } from '../data/sorted-set.ts';
import { Double, NULL_ARRAY, type Reply } from '../protocol/reply.ts';
import { readDouble, readInteger } from './arguments.ts';
import type { CommandContext, CommandTable } from './command.ts';
import { exactArgs, minArgs, READ, WRITE } from './define-command.ts';
import { createMembersReply } from './members-reply.ts';
import { readZaddOptions } from './zadd-options.ts';

/** The basic Redis commands for sorted sets. Ranges, pops and set operations are in `sorted-set-*.ts`. */
export const SORTED_SET_COMMANDS: CommandTable = {
  zadd: minArgs(3, WRITE, add),
  zincrby: exactArgs(3, WRITE, ({ db }, [key, amount, member]) => {
    const increment = readDouble(amount);
    const set = db.getSortedSet(key) ?? new SortedSet();
    const oldScore = set.scoreOf(member);
    const score = addScores(oldScore, increment);
    if (score === oldScore) return new Double(score);
    set.set(member, score);
    db.setKeepingTtl(key, set);
    return new Double(score);
  }),
  zrem: minArgs(2, WRITE, ({ db }, [key, ...members]) => {
    const set = db.getSortedSet(key);
    const removedCount = members.filter((member) => set?.delete(member)).length;
    if (set !== undefined && removedCount > 0) db.setKeepingTtl(key, set);
    return removedCount;
  }),
  zcard: exactArgs(1, READ, ({ db }, [key]) => db.getSortedSet(key)?.size ?? 0),
  zscore: exactArgs(2, READ, ({ db }, [key, member]) => toScoreReply(db.getSortedSet(key)?.scoreOf(member))),
  zmscore: minArgs(2, READ, ({ db }, [key, ...members]) => {
    const set = db.getSortedSet(key);
    return members.map((member) => toScoreReply(set?.scoreOf(member)));
  }),
  zrank: minArgs(2, READ, (context, args) => rank(context, args, 'ascending')),
  zrevrank: minArgs(2, READ, (context, args) => rank(context, args, 'descending')),
  zrandmember: minArgs(1, READ, ({ db, client }, [key, count, ...args]) => {
    const sampleSize = count === undefined ? undefined : readInteger(count);
    const [option, ...more] = args;
    if (more.length > 0 || (option !== undefined && option.toUpperCase() !== 'WITHSCORES'))
      throw syntaxError();
    const members = db.getSortedSet(key)?.members ?? [];
    if (sampleSize === undefined) return pickOne(members, members.length)?.member ?? null;
    return createMembersReply(client, pickSeveral(members, sampleSize), option !== undefined);
  }),
};

/**
 * ZADD. NX only adds members and XX only updates them; GT and LT update only if the score rises or falls.
 * Returns the number of added members, plus the changed ones with CH. With INCR, returns the new score.
 */
function add({ db }: CommandContext, [key, ...args]: readonly [string, ...string[]]): Reply {
  const { options, elements } = readZaddOptions(args);
  const set = db.getSortedSet(key) ?? new SortedSet();
  let addedCount = 0;
  let changedCount = 0;
  // The result of INCR, which takes a single member. Undefined if a condition skipped it.
  let lastScore: number | undefined;
  for (const { member, score: givenScore } of elements) {
    const oldScore = set.scoreOf(member);
    lastScore = undefined;
    if (oldScore === undefined ? options.has('XX') : options.has('NX')) continue;
    const score = options.has('INCR') ? addScores(oldScore, givenScore) : givenScore;
    const isRejected =
      oldScore !== undefined &&
      ((options.has('GT') && score <= oldScore) || (options.has('LT') && score >= oldScore));
    if (isRejected) continue;
    lastScore = score;
    if (oldScore === undefined) addedCount += 1;
    else if (oldScore !== score) changedCount += 1;
    set.set(member, score);
  }
  if (addedCount + changedCount > 0) db.setKeepingTtl(key, set);
  if (options.has('INCR')) return toScoreReply(lastScore);
  return options.has('CH') ? addedCount + changedCount : addedCount;
}

function toScoreReply(score: number | undefined): Reply {
  return score === undefined ? null : new Double(score);
}

function addScores(oldScore: number | undefined, increment: number): number {
  const score = (oldScore ?? 0) + increment;
  if (Number.isNaN(score)) throw new CommandError('ERR resulting score is not a number (NaN)');
  return score;
}

/** ZRANK or ZREVRANK key member [WITHSCORE] */
function rank(
  { db }: CommandContext,
  [key, member, ...args]: readonly [string, string, ...string[]],
  order: 'ascending' | 'descending',
): Reply {
  const withScore = args.length === 1 && /^withscore$/i.test(args[0] ?? '');
  if (args.length > 0 && !withScore) throw syntaxError();
  const set = db.getSortedSet(key);
  const ascendingRank = set?.rankOf(member);
  if (set === undefined || ascendingRank === undefined) return withScore ? NULL_ARRAY : null;
  const index = order === 'ascending' ? ascendingRank : set.size - 1 - ascendingRank;
  return withScore ? [index, toScoreReply(set.scoreOf(member))] : index;
}
