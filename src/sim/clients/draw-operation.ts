import { must } from '../../base/lib/assert.ts';
import { draw, type RandomStream, scale } from '../../base/lib/random.ts';
import { threshold } from '../../base/lib/ratio.ts';
import { type Key, key as toKey } from '../../base/model/ids.ts';
import type { Operation } from '../../base/model/operation.ts';
import { ticks } from '../../base/model/time.ts';
import { drawAnyKey } from '../workloads/single-keys.ts';
import type { KeyWorkload } from '../workloads/workload.ts';
import { WORKLOADS, type WorkloadPlan } from '../workloads/workload-plan.ts';
import type { KnownValues } from './known-values.ts';

/** The purposes of an operation's random draws. A draw is a 32-bit hash of seed, client, turn and purpose. */
const READ_DRAW = 2; // 0 and 1 choose the key.
const VERB_DRAW = 3;
/** Equal to `COORDINATOR_DRAW` in `clients.ts`. Changing either would change the runs of all seeds. */
const TTL_DRAW = 4;

const ONCE_DRAW = 7;
/** The first of `RANDOM_VALUE_LENGTH` purposes. */
const VALUE_DRAW = 8;

/** With `deletes`, a client writes a key once in so many turns, deletes it some turns later, and then reads it. */
const DELETE_PERIOD = 10;
const DELETE_DELAY = 3;

const LETTERS = 'abcdefghijklmnopqrstuvwxyz';
/** These are 65 bits, so values are unique. */
export const RANDOM_VALUE_LENGTH = 14;

const CONDITIONAL_KINDS: ReadonlySet<Operation['kind']> = new Set(['create', 'update', 'cas']);

/** Half of all 32-bit draws are below this value. */
const HALF_THRESHOLD = 0x8000_0000;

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
export function createFirstWrite(plan: WorkloadPlan, key: Key, value: string): Operation {
  const { writes, increments } = getKeyWorkload(plan);
  if (writes[0] === 'cas') return { kind: 'cas', key, expected: null, value: increments ? '1' : value };
  return { kind: writes[0], key, value };
}

function getKeyWorkload({ kind }: WorkloadPlan): KeyWorkload {
  const workload = WORKLOADS[kind];
  return must('writes' in workload ? workload : undefined, 'the operations of the workload', kind);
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
  return drawRandomValue(stream, client, turn, batchIndex);
}

export function drawRandomValue(
  stream: RandomStream,
  client: number,
  turn: number,
  batchIndex: number,
): string {
  // No two values may share a part, since a log may leave out what an update has in common with the old value.
  const drawLetter = (_: unknown, index: number): string =>
    LETTERS.charAt(scale(draw(stream, client, turn, VALUE_DRAW + index, batchIndex), LETTERS.length));
  return Array.from({ length: RANDOM_VALUE_LENGTH }, drawLetter).join('');
}

/** @param sharedKey takes the place of the workload's own keys */
export function drawOperation(
  plan: WorkloadPlan,
  stream: RandomStream,
  client: number,
  turn: number,
  batchIndex: number,
  knownValues: KnownValues,
  sharedKey?: Key,
): Operation {
  const { writes, increments, chooseKey = drawAnyKey } = getKeyWorkload(plan);
  if (increments && knownValues.latestKey !== undefined)
    return createIncrement(knownValues.latestKey, knownValues);
  const phase = plan.deletes && batchIndex === 0 ? (turn + client) % DELETE_PERIOD : undefined;
  const toDeletedKey = (writeTurn: number): Key => toKey(`k${writeTurn * plan.clients + client}d`);
  if (phase === 0)
    return { kind: 'put', key: toDeletedKey(turn), value: drawValue(plan, stream, client, turn, 0) };
  if (phase === DELETE_DELAY && turn > phase) return { kind: 'delete', key: toDeletedKey(turn - phase) };
  if (phase === DELETE_DELAY + 1 && turn > phase && plan.reads.numerator > 0)
    return { kind: 'read', key: toDeletedKey(turn - phase) };
  const drawFor = (purpose: number) => draw(stream, client, turn, purpose, 0);
  const keyIndex = (chooseKey({ plan, client, turn, drawFor }) + batchIndex) % plan.keys;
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
  const key = sharedKey ?? toKey(`k${writableIndex ?? keyIndex}`);
  // A client that may write no key reads instead. A counter is read first, and incremented in the next turn.
  if (isRead || writableIndex === undefined || increments) return { kind: 'read', key };
  const value = drawValue(plan, stream, client, turn, batchIndex);
  const kind = must(writes[scale(drawFor(VERB_DRAW), writes.length)], 'a write');
  if (kind === 'delete') return { kind, key };
  if (kind === 'cas') return { kind, key, expected: knownValues.get(key) ?? null, value };
  // If the workload has a TTL, half of the writes use it. A workload with compare-and-set ignores it.
  const { ttl } = plan;
  const expires = ttl !== undefined && !writes.includes('cas') && drawFor(TTL_DRAW) < HALF_THRESHOLD;
  return expires ? { kind, key, value, ttl: ticks(ttl) } : { kind, key, value };
}

/** Creates a compare-and-set that adds 1 to the value that the client last saw. */
function createIncrement(key: Key, knownValues: KnownValues): Operation {
  const expected = knownValues.get(key) ?? null;
  return { kind: 'cas', key, expected, value: `${Number(expected ?? '0') + 1}` };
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
