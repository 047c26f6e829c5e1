import type { Key } from '../../core/ids.ts';
import { key as keyNamed } from '../../core/ids.ts';
import type { Operation } from '../../core/operation.ts';
import { ticks } from '../../core/time.ts';
import type { RandomStream } from '../../lib/random.ts';
import { draw, scale } from '../../lib/random.ts';
import { threshold } from '../../lib/ratio.ts';
import type { WorkloadPlan } from '../../scenario/workload.ts';
import type { KnownValues } from './known-values.ts';

/**
 * The purposes of the random draws for one operation. They are coordinates in the random stream of the
 * workload.
 */
const KEY_DRAW = 0;
const HOT_KEY_DRAW = 1;
const READ_DRAW = 2;
const VERB_DRAW = 3;
const TTL_DRAW = 4;

const CONDITIONAL: ReadonlySet<Operation['kind']> = new Set(['create', 'update', 'cas']);

/** Half of the range of a random draw, which has 32 bits. */
const HALF_OF_DRAWS = 0x8000_0000;
/** In the workload `hot-key`, nine of ten operations use the first key. */
const HOT_SHARE = threshold({ numerator: 9, denominator: 10 });
/** `mixed` changes its pattern after this number of turns. */
const MIXED_PATTERN_TURNS = 8;
/** Small enough that the weights of 65 536 keys add up to less than 2^21, where `scale` is exact. */
const ZIPF_UNIT = 0x1_0000;

/**
 * The operations of one turn of a client: all of one type, on neighbouring keys if there are several.
 * They depend only on the seed, the client and the turn; a compare-and-set also depends on what the client
 * knows. Every write has a unique value, except for counters.
 */
export function drawOperations(
  plan: WorkloadPlan,
  stream: RandomStream,
  client: number,
  turn: number,
  knownValues: KnownValues,
): readonly Operation[] {
  const operations: Operation[] = [];
  for (let index = 0; index < (plan.batch ?? 1); index += 1) {
    const operation = drawOperation(plan, stream, client, turn, index, knownValues);
    const level = CONDITIONAL.has(operation.kind) ? (plan.conditions ?? plan.level) : plan.level;
    operations.push(level === undefined ? operation : { level, ...operation });
  }
  return operations;
}

function drawOperation(
  plan: WorkloadPlan,
  stream: RandomStream,
  client: number,
  turn: number,
  batchIndex: number,
  knownValues: KnownValues,
): Operation {
  if (plan.kind === 'counters' && knownValues.latestKey !== undefined)
    return createIncrement(knownValues.latestKey, knownValues);
  const drawFor = (purpose: number) => draw(stream, client, turn, purpose, 0);
  const expiry = plan.ttl !== undefined && drawFor(TTL_DRAW) < HALF_OF_DRAWS ? { ttl: ticks(plan.ttl) } : {};
  const value = batchIndex === 0 ? `c${client}.${turn}` : `c${client}.${turn}.${batchIndex}`;
  const isSequential =
    plan.kind === 'sequential' ||
    (plan.kind === 'mixed' && turn % (2 * MIXED_PATTERN_TURNS) >= MIXED_PATTERN_TURNS);
  const firstIndex = isSequential ? getSequentialKey(plan, client, turn) : drawKey(plan, drawFor);
  const index = (firstIndex + batchIndex) % plan.keys;
  const isRead = drawFor(READ_DRAW) < threshold(plan.reads);
  const writableIndex = plan.singleWriter && !isRead ? findWritableKey(plan, client, index) : index;
  const key = keyNamed(`k${writableIndex ?? index}`);
  if (isRead || writableIndex === undefined || plan.kind === 'counters') return { kind: 'read', key };
  // Each kind of write gets a number of sixths of all writes.
  const verb = scale(drawFor(VERB_DRAW), 6);
  switch (plan.kind) {
    case 'crud':
      if (verb < 2) return { kind: 'create', key, value, ...expiry };
      return verb < 4 ? { kind: 'update', key, value, ...expiry } : { kind: 'delete', key };
    case 'churn':
      return verb < 3 ? { kind: 'create', key, value, ...expiry } : { kind: 'delete', key };
    case 'cas': {
      const expected = knownValues.get(key) ?? null;
      return verb < 2 ? { kind: 'put', key, value } : { kind: 'cas', key, expected, value };
    }
    case 'registers':
    case 'hot-key':
    case 'zipf':
    case 'sequential':
    case 'mixed':
      return { kind: 'put', key, value, ...expiry };
  }
}

/** A compare-and-set from the value that was read to the next number. */
function createIncrement(key: Key, knownValues: KnownValues): Operation {
  const expected = knownValues.get(key) ?? null;
  return { kind: 'cas', key, expected, value: `${Number(expected ?? '0') + 1}` };
}

function drawKey(plan: WorkloadPlan, drawFor: (purpose: number) => number): number {
  if (plan.kind === 'hot-key' && drawFor(HOT_KEY_DRAW) < HOT_SHARE) return 0;
  if (plan.kind === 'zipf' || plan.kind === 'mixed') return drawZipf(drawFor(KEY_DRAW), plan.keys);
  return scale(drawFor(KEY_DRAW), plan.keys);
}

/** Each client starts at a different key. */
function getSequentialKey({ keys, clients }: WorkloadPlan, client: number, turn: number): number {
  return (Math.floor((keys * ((client - 1) % clients)) / clients) + turn) % keys;
}

/** Key i has a weight proportional to 1 / (i + 1), in whole units: Zipf's law with exponent 1. */
function drawZipf(randomBits: number, keys: number): number {
  let totalWeight = 0;
  for (let i = 0; i < keys; i += 1) totalWeight += Math.floor(ZIPF_UNIT / (i + 1));
  let remainingWeight = scale(randomBits, totalWeight);
  for (let i = 0; i < keys; i += 1) {
    remainingWeight -= Math.floor(ZIPF_UNIT / (i + 1));
    if (remainingWeight < 0) return i;
  }
  return keys - 1;
}

/** The key nearest to `index` that this client may write; `undefined` if there is none. */
function findWritableKey(plan: WorkloadPlan, client: number, index: number): number | undefined {
  const firstOwnKey = (client - 1) % plan.clients;
  if (firstOwnKey >= plan.keys) return undefined;
  const ownKeyCount = Math.floor((plan.keys - 1 - firstOwnKey) / plan.clients) + 1;
  return firstOwnKey + plan.clients * (Math.floor(index / plan.clients) % ownKeyCount);
}
