import { draw, type RandomStream, scale } from '../../base/lib/random.ts';
import { threshold } from '../../base/lib/ratio.ts';
import { type Key, key as toKey } from '../../base/model/ids.ts';
import type { Operation } from '../../base/model/operation.ts';
import { ticks } from '../../base/model/time.ts';
import type { WorkloadPlan } from '../scenario/workload.ts';
import type { KnownValues } from './known-values.ts';

/** The purposes of an operation's random draws. A draw is a 32-bit hash of seed, client, turn and purpose. */
const KEY_DRAW = 0;
const HOT_KEY_DRAW = 1;
const READ_DRAW = 2;
const VERB_DRAW = 3;
/** Equal to `COORDINATOR_DRAW` in `clients.ts`. Changing either would change the runs of all seeds. */
const TTL_DRAW = 4;

const ONCE_DRAW = 7;
/** The first of `RANDOM_VALUE_LENGTH` purposes. */
const VALUE_DRAW = 8;

const LETTERS = 'abcdefghijklmnopqrstuvwxyz';
/** These are 65 bits, so values are unique. */
export const RANDOM_VALUE_LENGTH = 14;

const CONDITIONAL_KINDS: ReadonlySet<Operation['kind']> = new Set(['create', 'update', 'cas']);

/** Half of all 32-bit draws are below this value. */
const HALF_THRESHOLD = 0x8000_0000;
/** In the `hot-key` workload, 9 of 10 operations use the first key: those whose draw is below this value. */
const HOT_KEY_THRESHOLD = threshold({ numerator: 9, denominator: 10 });
/** The `mixed` workload alternates between Zipf and sequential access after this many turns. */
const MIXED_PATTERN_TURNS = 8;
/** The weight of the first key. All weights must add up to less than 2^21, where `scale` is exact. */
const ZIPF_UNIT = 0x1_0000;

/**
 * Generates a workload client's batch of operations for one turn. All have the same kind, and use adjacent
 * keys.
 *
 * The result depends only on the seed, the client and the turn, except that a compare-and-set expects the
 * value that the client last saw. Written values are unique, except in the `counters` workload.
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
    operations.push(withLevel(plan, drawOperation(plan, stream, client, turn, index, knownValues)));
  }
  return operations;
}

export function withLevel(plan: WorkloadPlan, operation: Operation): Operation {
  // `conditions` is a separate consistency level for conditional writes.
  const level = CONDITIONAL_KINDS.has(operation.kind) ? (plan.conditions ?? plan.level) : plan.level;
  return level === undefined ? operation : { level, ...operation };
}

/** Returns the write of a new key, by an operation that this kind of workload uses anyway. */
export function createFirstWrite({ kind }: WorkloadPlan, key: Key, value: string): Operation {
  if (kind === 'counters') return { kind: 'cas', key, expected: null, value: '1' };
  return { kind: kind === 'crud' || kind === 'churn' ? 'create' : 'put', key, value };
}

/** With `once`, a value is random enough to be found by its bytes in packets and files. */
export function drawValue(
  plan: WorkloadPlan,
  stream: RandomStream,
  client: number,
  turn: number,
  batchIndex: number,
): string {
  if (plan.once === undefined)
    return batchIndex === 0 ? `c${client}.${turn}` : `c${client}.${turn}.${batchIndex}`;
  // No two values may share a part, since a log may leave out what an update has in common with the old value.
  const drawLetter = (_: unknown, index: number): string =>
    LETTERS.charAt(scale(draw(stream, client, turn, VALUE_DRAW + index, batchIndex), LETTERS.length));
  return Array.from({ length: RANDOM_VALUE_LENGTH }, drawLetter).join('');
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
  const keyIndex = (chooseFirstKeyIndex(plan, client, turn, drawFor) + batchIndex) % plan.keys;
  const isRead = drawFor(READ_DRAW) < threshold(plan.reads);
  if (!isRead && plan.once !== undefined && drawFor(ONCE_DRAW) < threshold(plan.once)) {
    const offset = ((turn - 1) * plan.clients + client - 1) * (plan.batch ?? 1) + batchIndex;
    return createFirstWrite(
      plan,
      toKey(`k${plan.keys + offset}`),
      drawValue(plan, stream, client, turn, batchIndex),
    );
  }
  const writableIndex =
    plan.singleWriter && !isRead ? findWritableKeyIndex(plan, client, keyIndex) : keyIndex;
  const key = toKey(`k${writableIndex ?? keyIndex}`);
  // A client that may write no key reads instead. A counter is read first, and incremented in the next turn.
  if (isRead || writableIndex === undefined || plan.kind === 'counters') return { kind: 'read', key };
  const value = drawValue(plan, stream, client, turn, batchIndex);
  // If the workload has a TTL, half of the writes use it. The `cas` workload ignores it.
  const expiry = plan.ttl !== undefined && drawFor(TTL_DRAW) < HALF_THRESHOLD ? { ttl: ticks(plan.ttl) } : {};
  // A die roll from 0 to 5 picks the kind of write: `roll < 2` holds a third of the time, `roll < 3` half.
  const roll = scale(drawFor(VERB_DRAW), 6);
  switch (plan.kind) {
    case 'crud':
      if (roll < 2) return { kind: 'create', key, value, ...expiry };
      return roll < 4 ? { kind: 'update', key, value, ...expiry } : { kind: 'delete', key };
    case 'churn':
      return roll < 3 ? { kind: 'create', key, value, ...expiry } : { kind: 'delete', key };
    case 'cas': {
      const expected = knownValues.get(key) ?? null;
      return roll < 2 ? { kind: 'put', key, value } : { kind: 'cas', key, expected, value };
    }
    case 'registers':
    case 'hot-key':
    case 'zipf':
    case 'sequential':
    case 'mixed':
      return { kind: 'put', key, value, ...expiry };
    case 'list-append':
    case 'bank':
    case 'locks':
    case 'set':
    case 'queue':
      throw new Error(`the workload ${plan.kind} has clients of its own`);
  }
}

/** Creates a compare-and-set that adds 1 to the value that the client last saw. */
function createIncrement(key: Key, knownValues: KnownValues): Operation {
  const expected = knownValues.get(key) ?? null;
  return { kind: 'cas', key, expected, value: `${Number(expected ?? '0') + 1}` };
}

/** Returns the index of the first key of a batch. `plan.keys` and `plan.clients` are counts. */
function chooseFirstKeyIndex(
  { kind, keys: keyCount, clients: clientCount }: WorkloadPlan,
  client: number,
  turn: number,
  drawFor: (purpose: number) => number,
): number {
  // In a sequential scan, the clients start at evenly spaced keys.
  if (kind === 'sequential' || (kind === 'mixed' && turn % (2 * MIXED_PATTERN_TURNS) >= MIXED_PATTERN_TURNS))
    return (Math.floor((keyCount * ((client - 1) % clientCount)) / clientCount) + turn) % keyCount;
  if (kind === 'hot-key' && drawFor(HOT_KEY_DRAW) < HOT_KEY_THRESHOLD) return 0;
  if (kind === 'zipf' || kind === 'mixed') return drawZipf(drawFor(KEY_DRAW), keyCount);
  return scale(drawFor(KEY_DRAW), keyCount);
}

/** Picks a key index by Zipf's law: key i has an integer weight proportional to 1 / (i + 1). */
function drawZipf(randomBits: number, keyCount: number): number {
  let totalWeight = 0;
  for (let i = 0; i < keyCount; i += 1) totalWeight += Math.floor(ZIPF_UNIT / (i + 1));
  let remainingWeight = scale(randomBits, totalWeight);
  for (let i = 0; i < keyCount; i += 1) {
    remainingWeight -= Math.floor(ZIPF_UNIT / (i + 1));
    if (remainingWeight < 0) return i;
  }
  return keyCount - 1;
}

/**
 * In single-writer mode, keys are dealt to the clients round-robin. Returns a key of this client close to
 * `keyIndex`, or undefined if the client has no keys.
 */
function findWritableKeyIndex(plan: WorkloadPlan, client: number, keyIndex: number): number | undefined {
  const firstOwnKey = (client - 1) % plan.clients;
  if (firstOwnKey >= plan.keys) return undefined;
  const ownKeyCount = Math.floor((plan.keys - 1 - firstOwnKey) / plan.clients) + 1;
  return firstOwnKey + plan.clients * (Math.floor(keyIndex / plan.clients) % ownKeyCount);
}
