/** The workloads on single keys. They differ only in their writes, and in how they choose keys. */
import { scale } from '../../base/lib/random.ts';
import { threshold } from '../../base/lib/ratio.ts';
import type { KeyTurn, KeyWorkload } from './workload.ts';

/** In the `hot-key` workload, 9 of 10 operations use the first key: those whose draw is below this value. */
const HOT_KEY_THRESHOLD = threshold({ numerator: 9, denominator: 10 });
/** The `mixed` workload alternates between Zipf and sequential access after this many turns. */
const MIXED_PATTERN_TURNS = 8;
/** The weight of the first key. All weights must add up to less than 2^21, where `scale` is exact. */
const ZIPF_UNIT = 0x1_0000;

export const KEY_WORKLOADS = {
  registers: { summary: 'reads and writes', writes: ['put'] },
  crud: { summary: 'create, read, update, delete', writes: ['create', 'update', 'delete'] },
  'hot-key': { summary: 'nearly all on one key', writes: ['put'], chooseKey: drawHotKey },
  zipf: { summary: 'keys by Zipf’s law', writes: ['put'], chooseKey: drawZipf },
  sequential: { summary: 'one key after the other', writes: ['put'], chooseKey: scanKeys },
  mixed: { summary: 'alternates between zipf and sequential', writes: ['put'], chooseKey: alternate },
  churn: { summary: 'keys that are created and deleted', writes: ['create', 'delete'] },
  'put-delete': {
    summary: 'writes, of which every eighth is a deletion',
    writes: ['put', 'put', 'put', 'put', 'put', 'put', 'put', 'delete'],
  },
  'create-put': { summary: 'create, put, delete', writes: ['create', 'create', 'put', 'delete'] },
  cas: { summary: 'compare-and-set', writes: ['put', 'cas', 'cas'] },
  counters: { summary: 'increments by compare-and-set', writes: ['cas'], increments: true },
} satisfies Record<string, KeyWorkload>;

export function drawAnyKey({ plan, drawFor }: KeyTurn): number {
  return scale(drawFor(0), plan.keys);
}

function drawHotKey(turn: KeyTurn): number {
  return turn.drawFor(1) < HOT_KEY_THRESHOLD ? 0 : drawAnyKey(turn);
}

/** The clients start at evenly spaced keys. */
function scanKeys({ plan: { keys, clients }, client, turn }: KeyTurn): number {
  return (Math.floor((keys * ((client - 1) % clients)) / clients) + turn) % keys;
}

function alternate(turn: KeyTurn): number {
  return turn.turn % (2 * MIXED_PATTERN_TURNS) < MIXED_PATTERN_TURNS ? drawZipf(turn) : scanKeys(turn);
}

/** Picks a key index by Zipf's law: key i has an integer weight proportional to 1 / (i + 1). */
function drawZipf({ plan: { keys: keyCount }, drawFor }: KeyTurn): number {
  let totalWeight = 0;
  for (let i = 0; i < keyCount; i += 1) totalWeight += Math.floor(ZIPF_UNIT / (i + 1));
  let remainingWeight = scale(drawFor(0), totalWeight);
  for (let i = 0; i < keyCount; i += 1) {
    remainingWeight -= Math.floor(ZIPF_UNIT / (i + 1));
    if (remainingWeight < 0) return i;
  }
  return keyCount - 1;
}
