/** Schemas for selecting hosts in a scenario file without naming them: all, a random one, or the replicas of a key. */
import * as v from 'valibot';
import { joinWithOr } from '../../base/lib/words.ts';
import { actNumber, key, literal } from './scalars.ts';
import { choice, listOf, objectOf, required, scalar } from './schema-builders.ts';

const RANK_NAMES = ['primary', 'secondary', 'tertiary'];
const MAX_RANKS = 100;

/** Parses a position in a key's list of replicas, given as an index from 0 or by name. Reports print names in capitals. */
export function parseRank(input: unknown): number | undefined {
  const index = typeof input === 'string' ? RANK_NAMES.indexOf(input.toLowerCase()) : input;
  return typeof index === 'number' && Number.isInteger(index) && index >= 0 && index < MAX_RANKS
    ? index
    : undefined;
}

const rank = scalar<number>(parseRank, {
  allowed: `${joinWithOr(RANK_NAMES)}, or an index from 0`,
  words: RANK_NAMES,
  json: {
    anyOf: [
      { enum: RANK_NAMES.flatMap((name) => [name, name.toUpperCase()]) },
      { type: 'integer', minimum: 0 },
    ],
  },
});
const rankList = listOf(rank, 'a list of ranks: primary, secondary, tertiary, 3 …', 1);
const oneRank = v.pipe(
  rank,
  v.transform((singleRank) => [singleRank]),
);
const ranks = choice(
  'a rank or a list of ranks: primary, secondary, tertiary, 3 …',
  [oneRank, rankList],
  (input) => (Array.isArray(input) ? rankList : oneRank),
);

/** The keyword `all`. */
export const allHosts = literal('all');

/** The keyword `leader`. */
export const leadingHost = literal('leader');

/** The keyword `random`, shorthand for `{ random: 1 }`. */
export const oneRandomHost = v.pipe(
  literal('random'),
  v.transform(() => ({ random: 1 })),
);

/** Selects replicas of a key by rank, as the cluster sees them when the fault starts. */
export const replicasOfKey = objectOf({
  'replicas-of': required(key, 'a key'),
  ranks: required(ranks, 'ranks among the replicas of the key: primary, secondary, tertiary, 3 …'),
});

/** Selects a live host that is not a replica of the key. */
export const bystanderOfKey = objectOf({
  'bystander-of': required(key, 'selects the first live host that is not a replica of this key'),
});

/** Selects the same hosts as an earlier act (a scheduled step of the scenario). */
export const chosenByAct = objectOf({
  'chosen-by': required(actNumber, '`number` of an earlier entry; selects the same hosts'),
});
