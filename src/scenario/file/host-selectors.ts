/** The schemas of hosts that an entry describes instead of naming them: all, a random one, the replicas of a key. */
import * as v from 'valibot';
import { either } from '../../lib/words.ts';
import { integer, key } from './scalars.ts';
import { choice, described, listOf, objectOf, scalar } from './schema-builders.ts';

const RANKS = ['primary', 'secondary', 'tertiary'];
const MAX_RANKS = 100;
const MAX_ACT = 2_000_000_000;

const rank = scalar<number>(
  (input) => {
    const rankIndex = typeof input === 'string' ? RANKS.indexOf(input) : -1;
    if (rankIndex !== -1) return rankIndex;
    return typeof input === 'number' && Number.isInteger(input) && input >= 0 && input < MAX_RANKS
      ? input
      : undefined;
  },
  {
    allowed: `${either(RANKS)}, or a place counted from 0`,
    json: { anyOf: [{ enum: RANKS }, { type: 'integer', minimum: 0 }] },
  },
);
const rankList = listOf(rank, 'a list of places: primary, secondary, tertiary, 3 …', 1);
const oneRank = v.pipe(
  rank,
  v.transform((singleRank) => [singleRank]),
);
const ranks = choice(
  'a place or a list of places: primary, secondary, tertiary, 3 …',
  [oneRank, rankList],
  (input) => (Array.isArray(input) ? rankList : oneRank),
);

/** All hosts. */
export const allHosts = scalar<'all'>((input) => (input === 'all' ? 'all' : undefined), {
  allowed: 'all',
  json: { const: 'all' },
});

/** A random host. */
export const oneRandomHost = v.pipe(
  scalar<'random'>((input) => (input === 'random' ? 'random' : undefined), {
    allowed: 'random',
    json: { const: 'random' },
  }),
  v.transform(() => ({ random: 1 })),
);

/** Replicas of a key, as the group sees them at that time. */
export const replicasOfKey = objectOf({
  'replicas-of': described(key, 'a key'),
  ranks: described(ranks, 'places on its preference list: primary, secondary, tertiary, 3 …'),
});

export const bystanderOfKey = objectOf({
  'bystander-of': described(key, 'a key: the first live host that is no replica of it'),
});

export const chosenByAct = objectOf({
  'chosen-by': described(integer(0, MAX_ACT), 'the number of an earlier act: the hosts that it chose'),
});
