import { CommandError, syntaxError, wrongType } from '../data/command-error.ts';
import type { Database } from '../data/database.ts';
import { SortedSet } from '../data/sorted-set.ts';
import type { Reply } from '../protocol/reply.ts';
import { OptionReader, readDouble, readInteger } from './arguments.ts';
import type { CommandContext, CommandTable } from './command.ts';
import { minArgs, READ, WRITE } from './define-command.ts';
import { createMembersReply } from './members-reply.ts';
import { readLimit } from './sets.ts';

type Scores = ReadonlyMap<string, number>;
type SetOperation = 'union' | 'intersection' | 'difference';
type Aggregate = (a: number, b: number) => number;

const AGGREGATES: ReadonlyMap<string, Aggregate> = new Map([
  ['SUM', sum],
  ['MIN', (a, b) => Math.min(a, b)],
  ['MAX', (a, b) => Math.max(a, b)],
]);

/** The Redis commands for the union, intersection and difference of sorted sets, or of plain sets. */
export const SORTED_SET_COMBINATION_COMMANDS: CommandTable = {
  zunion: minArgs(2, READ, (context, args) => combineAndReply(context, args, 'union')),
  zinter: minArgs(2, READ, (context, args) => combineAndReply(context, args, 'intersection')),
  zdiff: minArgs(2, READ, (context, args) => combineAndReply(context, args, 'difference')),
  zunionstore: minArgs(3, WRITE, (context, args) => combineAndStore(context, args, 'union')),
  zinterstore: minArgs(3, WRITE, (context, args) => combineAndStore(context, args, 'intersection')),
  zdiffstore: minArgs(3, WRITE, (context, args) => combineAndStore(context, args, 'difference')),
  zintercard: minArgs(2, READ, ({ db, name }, [numkeys, ...args]) => {
    const keyCount = readKeyCount(numkeys, args, name);
    const scoresByKey = args.slice(0, keyCount).map((key) => getScores(db, key));
    const limit = readLimit(args.slice(keyCount));
    // Only the size matters, so any aggregate will do.
    return Math.min(intersect(scoresByKey, (a) => a).size, limit);
  }),
};

function combineAndReply(
  context: CommandContext,
  args: readonly [string, ...string[]],
  operation: SetOperation,
): Reply {
  const { set, withScores } = combine(context, args, operation);
  return createMembersReply(context.client, set.members, withScores);
}

function combineAndStore(
  context: CommandContext,
  [key, ...args]: readonly [string, string, string, ...string[]],
  operation: SetOperation,
): number {
  const { set, withScores } = combine(context, args, operation);
  if (withScores) throw syntaxError();
  context.db.setClearingTtl(key, set);
  return set.size;
}

/** Parses `numkeys key [key ...] [WEIGHTS ...] [AGGREGATE ...] [WITHSCORES]`, and computes the result. */
function combine(
  { db, name }: CommandContext,
  [numkeys, ...args]: readonly [string, ...string[]],
  operation: SetOperation,
): { readonly set: SortedSet; readonly withScores: boolean } {
  const keyCount = readKeyCount(numkeys, args, name);
  const sources = args.slice(0, keyCount).map((key) => getScores(db, key));
  const options = new OptionReader(args.slice(keyCount));
  let weights: readonly number[] = [];
  let aggregate = sum;
  let withScores = false;
  while (options.remaining > 0) {
    const option = options.nextKeyword();
    if (option === 'WITHSCORES') withScores = true;
    else if (option === 'WEIGHTS' && operation !== 'difference' && options.remaining >= keyCount)
      weights = sources.map(() => readDouble(options.nextValue(), 'ERR weight value is not a float'));
    else if (option === 'AGGREGATE' && operation !== 'difference')
      aggregate = readAggregate(options.nextKeyword());
    else throw syntaxError();
  }
  const weighted = sources.map((scores, index) => applyWeight(scores, weights[index] ?? 1));
  // Redis processes the smallest sets first, and the order affects floating-point rounding.
  if (operation !== 'difference') weighted.sort((a, b) => a.size - b.size);
  const scores = COMBINATIONS[operation](weighted, aggregate);
  return { set: SortedSet.from(scores), withScores };
}

/** Adds two scores. As in Redis, `inf + -inf` is 0 instead of NaN. */
function sum(a: number, b: number): number {
  return a + b || 0;
}

function readAggregate(word: string): Aggregate {
  const aggregate = AGGREGATES.get(word);
  if (aggregate === undefined) throw syntaxError();
  return aggregate;
}

function readKeyCount(numkeys: string, args: readonly string[], name: string): number {
  const keyCount = readInteger(numkeys);
  if (keyCount < 1) throw new CommandError(`ERR at least 1 input key is needed for '${name}' command`);
  if (keyCount > args.length) throw syntaxError();
  return keyCount;
}

const COMBINATIONS: Readonly<
  Record<SetOperation, (sources: readonly Scores[], aggregate: Aggregate) => Scores>
> = {
  union,
  intersection: intersect,
  difference: ([first, ...others]) =>
    new Map([...(first ?? [])].filter(([member]) => !others.some((other) => other.has(member)))),
};

function union(sources: readonly Scores[], aggregate: Aggregate): Scores {
  const result = new Map<string, number>();
  for (const scores of sources) {
    for (const [member, score] of scores) {
      const previousScore = result.get(member);
      result.set(member, previousScore === undefined ? score : aggregate(previousScore, score));
    }
  }
  return result;
}

function intersect(sources: readonly Scores[], aggregate: Aggregate): Scores {
  const result = new Map<string, number>();
  for (const [member] of sources[0] ?? []) {
    // Scores are never NaN, so it can mark a missing member.
    const scores = sources.map((other) => other.get(member) ?? Number.NaN);
    if (!scores.some(Number.isNaN)) result.set(member, scores.reduce(aggregate));
  }
  return result;
}

function applyWeight(scores: Scores, weight: number): Scores {
  // As in Redis, zero times infinity is 0 instead of NaN.
  return weight === 1 ? scores : new Map([...scores].map(([member, score]) => [member, score * weight || 0]));
}

/** Returns the scores of a sorted set by member. The members of a plain set all have the score 1. */
function getScores(db: Database, key: string): Scores {
  const value = db.get(key);
  if (value === undefined) return new Map();
  if (value instanceof SortedSet) return value.scores;
  if (value instanceof Set) return new Map([...value].map((member) => [member, 1]));
  throw wrongType();
}
