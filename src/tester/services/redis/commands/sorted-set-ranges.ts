import { CommandError, syntaxError } from '../data/command-error.ts';
import type { Database } from '../data/database.ts';
import { type Member, SortedSet } from '../data/sorted-set.ts';
import { OptionReader, readInteger } from './arguments.ts';
import type { Command, CommandTable } from './command.ts';
import { exactArgs, minArgs, READ, WRITE } from './define-command.ts';
import { type RangeKind, type Ranks, readMemberRange } from './member-range.ts';
import { createMembersReply } from './members-reply.ts';

/** Options that a command's name implies, as ZREVRANGE implies REV. The command rejects them as arguments. */
type PresetOptions = {
  readonly kind?: RangeKind;
  readonly isReversed?: boolean;
  readonly allowsScores?: boolean;
};
type KeyAndRange = readonly [key: string, first: string, last: string];
type RangeResult = { readonly members: readonly Member[]; readonly withScores: boolean };

/** The Redis commands that read, count or remove a range of a sorted set, by rank, score or member text. */
export const SORTED_SET_RANGE_COMMANDS: CommandTable = {
  zrange: defineRangeCommand({}),
  zrevrange: defineRangeCommand({ kind: 'rank', isReversed: true }),
  zrangebyscore: defineRangeCommand({ kind: 'score', isReversed: false }),
  zrevrangebyscore: defineRangeCommand({ kind: 'score', isReversed: true }),
  zrangebylex: defineRangeCommand({ kind: 'lex', isReversed: false }),
  zrevrangebylex: defineRangeCommand({ kind: 'lex', isReversed: true }),
  zrangestore: minArgs(4, WRITE, ({ db }, [key, ...args]) => {
    const { members } = selectRange(db, args, { allowsScores: false });
    db.setClearingTtl(key, SortedSet.from(new Map(members.map(({ member, score }) => [member, score]))));
    return members.length;
  }),
  zcount: exactArgs(3, READ, ({ db }, args) => countRange(db, args, 'score')),
  zlexcount: exactArgs(3, READ, ({ db }, args) => countRange(db, args, 'lex')),
  zremrangebyrank: exactArgs(3, WRITE, ({ db }, args) => removeRange(db, args, 'rank')),
  zremrangebyscore: exactArgs(3, WRITE, ({ db }, args) => removeRange(db, args, 'score')),
  zremrangebylex: exactArgs(3, WRITE, ({ db }, args) => removeRange(db, args, 'lex')),
};

function defineRangeCommand(preset: PresetOptions): Command {
  return minArgs(3, READ, ({ db, client }, args) => {
    const { members, withScores } = selectRange(db, args, preset);
    return createMembersReply(client, members, withScores);
  });
}

/** Parses `key start stop [BYSCORE | BYLEX] [REV] [LIMIT offset count] [WITHSCORES]`, and selects members. */
function selectRange(
  db: Database,
  [key, first, last, ...args]: readonly [string, string, string, ...string[]],
  preset: PresetOptions,
): RangeResult {
  const options = new OptionReader(args);
  let { kind, isReversed } = preset;
  let limit: { readonly offset: number; readonly count: number } | undefined;
  let withScores = false;
  while (options.remaining > 0) {
    const option = options.nextKeyword();
    if (option === 'WITHSCORES' && preset.allowsScores !== false) withScores = true;
    else if (option === 'LIMIT')
      limit = { offset: readInteger(options.nextValue()), count: readInteger(options.nextValue()) };
    else if (option === 'REV' && preset.isReversed === undefined) isReversed = true;
    else if (option === 'BYSCORE' && kind === undefined) kind = 'score';
    else if (option === 'BYLEX' && kind === undefined) kind = 'lex';
    else throw syntaxError();
  }
  const rangeKind = kind ?? 'rank';
  // As in Redis, LIMIT with a count of -1 is allowed for ranks, and ignored.
  if (rangeKind === 'rank' && limit !== undefined && limit.count !== -1)
    throw new CommandError(
      'ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX',
    );
  if (withScores && rangeKind === 'lex')
    throw new CommandError('ERR syntax error, WITHSCORES not supported in combination with BYLEX');
  const findRanks = readMemberRange(rangeKind, first, last, isReversed ?? false);
  const set = db.getSortedSet(key) ?? new SortedSet();
  const { from, to } = findRanks(set);
  const foundMembers = set.members.slice(from, to);
  const members = isReversed ? foundMembers.reverse() : foundMembers;
  if (rangeKind === 'rank' || limit === undefined) return { members, withScores };
  return { members: applyLimit(members, limit.offset, limit.count), withScores };
}

/** Applies LIMIT. A negative count means no limit, and a negative offset selects nothing. */
function applyLimit(members: readonly Member[], offset: number, count: number): readonly Member[] {
  if (offset < 0) return [];
  return members.slice(offset, count < 0 ? undefined : offset + count);
}

function countRange(db: Database, [key, first, last]: KeyAndRange, kind: RangeKind): number {
  const findRanks = readMemberRange(kind, first, last, /* isReversed */ false);
  const set = db.getSortedSet(key);
  return set === undefined ? 0 : countRanks(findRanks(set));
}

function removeRange(db: Database, [key, first, last]: KeyAndRange, kind: RangeKind): number {
  const findRanks = readMemberRange(kind, first, last, /* isReversed */ false);
  const set = db.getSortedSet(key);
  if (set === undefined) return 0;
  const { from, to } = findRanks(set);
  const removedCount = set.deleteRanks(from, to);
  if (removedCount > 0) db.setKeepingTtl(key, set);
  return removedCount;
}

function countRanks({ from, to }: Ranks): number {
  return Math.max(0, to - from);
}
