import { must, unreachable } from '../../../base/lib/assert.ts';
import { compareText } from '../../../base/lib/order.ts';
import { Dice, openStream } from '../../../base/lib/random.ts';
import { NEVER, type Ratio } from '../../../base/lib/ratio.ts';
import { formatCount } from '../../../base/lib/words.ts';
import type { Key } from '../../../base/model/ids.ts';
import type { Operation } from '../../../base/model/operation.ts';
import type { ClassicGrading, HostPlan, Scenario } from '../../../scenario/scenario.ts';
import type { Act, UnnumberedAct } from '../../../sim/acts/act.ts';
import { chooseDetectorSettings } from './settings.ts';
import type { ClassicTestcase, CrudTest } from './testcase.ts';
import { getStartDelay, STARTS_PER_TICK, TIMELINE } from './timeline.ts';

const INVALID_KEY = 'invalidKey' as Key;
const INVALID_VALUE = 'invalidValue';
/** Positions in a key's list of replicas. The primary has rank 0. */
const SECONDARY = 1;
const TERTIARY = 2;
/** The DELETE test deletes the 2nd through the 51st pair. */
const FIRST_DELETED_INDEX = 1;
const DELETED_COUNT = 50;

/**
 * Builds the scenario for a classic (`.conf`) testcase. These come from the course project that the store
 * grew out of, and follow a fixed script (see `TIMELINE`) that tests either membership or key-value
 * operations.
 */
export function buildClassic(testcase: ClassicTestcase, seed: number): Scenario {
  const { nodeCount, crud } = testcase;
  const delay = getStartDelay(nodeCount);
  const acts =
    crud === undefined ? createMembershipActs(testcase, seed) : numberRequests(createStoreActs(crud, seed));
  return {
    title: formatTitle(testcase),
    why: 'a classic testcase',
    source: '',
    grading: getGrading(testcase),
    checksState: true,
    seed,
    profile: 'classic',
    settings: chooseDetectorSettings(testcase),
    statedSettings: [],
    hosts: Array.from({ length: nodeCount }, (_, index) => planHost(index)),
    network: { latency: { kind: 'uniform', min: 1, max: 1 } },
    workload: undefined,
    acts: acts.map((act, number): Act => ({ ...act, at: act.at + delay, number })),
    heal: undefined,
    endTick: TIMELINE.end + delay,
    expectations: [],
    remarks: testcase.warnings,
  };
}

function planHost(index: number): HostPlan {
  return { number: index + 1, startTick: Math.floor(index / STARTS_PER_TICK), introducer: index === 0 };
}

export function createLossActs(loss: Ratio): readonly UnnumberedAct[] {
  if (loss.numerator === 0) return [];
  return [
    { kind: 'set-loss', at: TIMELINE.lossOpens, loss },
    { kind: 'set-loss', at: TIMELINE.lossCloses, loss: NEVER },
  ];
}

function createMembershipActs(testcase: ClassicTestcase, seed: number): readonly UnnumberedAct[] {
  const crashAct: UnnumberedAct = {
    kind: 'crash',
    at: TIMELINE.nodesFail,
    hosts: { kind: 'numbers', numbers: drawVictims(testcase, seed) },
  };
  const acts = testcase.dropMessages ? [...createLossActs(testcase.dropProbability), crashAct] : [crashAct];
  return acts.sort((a, b) => a.at - b.at);
}

/** Picks the nodes to crash: a single random node, or half of all nodes, consecutive from a start in the lower half. */
function drawVictims({ nodeCount, singleFailure }: ClassicTestcase, seed: number): readonly number[] {
  const dice = new Dice(openStream(seed, 'scenario/victims'));
  if (singleFailure) return [dice.below(nodeCount) + 1];
  const half = Math.floor(nodeCount / 2);
  // A single node has no lower half, and `below` needs a positive bound.
  const firstIndex = half === 0 ? 0 : dice.below(half);
  return Array.from({ length: half }, (_, index) => firstIndex + index + 1);
}

function createStoreActs(crudTest: CrudTest, seed: number): readonly UnnumberedAct[] {
  const pairs = drawPairs(seed);
  const creates = pairs.map(({ key, value }) =>
    createRequest(TIMELINE.create, { kind: 'create', key, value }, value),
  );
  switch (crudTest) {
    case 'create':
      return creates;
    case 'delete':
      return [...creates, ...createDeleteActs(pairs)];
    case 'read': {
      const { key, value } = must(pairs[0], 'the first pair');
      return [...creates, ...createReplicaFailureActs(key, { kind: 'read', key }, value)];
    }
    case 'update': {
      const { key } = must(pairs[1], 'the second pair');
      const value = 'newValue';
      return [...creates, ...createReplicaFailureActs(key, { kind: 'update', key, value }, value)];
    }
    default:
      return unreachable(crudTest);
  }
}

function createDeleteActs(pairs: readonly Pair[]): readonly UnnumberedAct[] {
  return [
    ...pairs
      .slice(FIRST_DELETED_INDEX, FIRST_DELETED_INDEX + DELETED_COUNT)
      .map(({ key, value }) => createRequest(TIMELINE.operate, { kind: 'delete', key }, value)),
    createRequest(TIMELINE.operate, { kind: 'delete', key: INVALID_KEY }, null),
  ];
}

/**
 * Scripts the READ and UPDATE tests. Runs `operation` with all replicas up, one down, two down, after
 * recovery and with a non-replica down, and finally tries a key that does not exist.
 */
function createReplicaFailureActs(
  key: Key,
  operation: Operation,
  expected: string,
): readonly UnnumberedAct[] {
  const crashReplicas = (at: number, ranks: readonly number[]): UnnumberedAct => ({
    kind: 'crash',
    at,
    hosts: { kind: 'replicas', key, ranks },
  });
  const { operate, tertiaryFails, twoReplicasFail, recovered, bystanderFails } = TIMELINE;
  const invalidOperation: Operation =
    operation.kind === 'update'
      ? { kind: 'update', key: INVALID_KEY, value: INVALID_VALUE }
      : { kind: 'read', key: INVALID_KEY };
  return [
    createRequest(operate, operation, expected),
    crashReplicas(tertiaryFails, [TERTIARY]),
    createRequest(tertiaryFails, operation, expected),
    crashReplicas(twoReplicasFail, [TERTIARY, SECONDARY]),
    createRequest(twoReplicasFail, operation, expected),
    createRequest(recovered, operation, expected),
    { kind: 'crash', at: bystanderFails, hosts: { kind: 'bystander', key } },
    createRequest(bystanderFails, operation, expected),
    createRequest(bystanderFails, invalidOperation, operation.kind === 'update' ? INVALID_VALUE : null),
  ];
}

/**
 * Creates a client request. `numberRequests` fills in its ID (`request`) later.
 * @param expected the value that `dbg.log` prints for the request: the one to read, write or delete
 */
function createRequest(at: number, operation: Operation, expected: string | null): UnnumberedAct {
  return { kind: 'request', at, request: 0, operation, expected };
}

function numberRequests(acts: readonly UnnumberedAct[]): readonly UnnumberedAct[] {
  let nextRequestId = 0;
  return acts.map((act) => (act.kind === 'request' ? { ...act, request: nextRequestId++ } : act));
}

function getGrading({ crud, singleFailure, dropMessages }: ClassicTestcase): ClassicGrading {
  if (crud !== undefined) return crud;
  if (dropMessages) return 'lossy-single-failure';
  return singleFailure ? 'single-failure' : 'multi-failure';
}

function formatTitle({ crud, nodeCount, singleFailure, dropMessages }: ClassicTestcase): string {
  if (crud !== undefined) return `quorum ${crud}s on ${formatCount(nodeCount, 'node')}`;
  const group = nodeCount === 1 ? 'one node' : `${nodeCount} nodes`;
  const failure = singleFailure ? 'one node fails' : 'half of the nodes fail';
  return `${failure} in a group of ${group}${dropMessages ? ' that loses messages' : ''}`;
}

interface Pair {
  readonly key: Key;
  readonly value: string;
}

export const PAIR_COUNT = 100;
const KEY_CHARACTERS = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';
const KEY_LENGTH = 5;
const DISTINCT_VALUES = 100;

/** Generates the test data: `PAIR_COUNT` key-value pairs with distinct random keys, sorted by key. */
export function drawPairs(seed: number): readonly Pair[] {
  const dice = new Dice(openStream(seed, 'scenario/pairs'));
  const pairs = new Map<string, Pair>();
  while (pairs.size < PAIR_COUNT) {
    let key = '';
    for (let i = 0; i < KEY_LENGTH; i += 1) key += KEY_CHARACTERS.charAt(dice.below(KEY_CHARACTERS.length));
    const value = `value${dice.below(DISTINCT_VALUES)}`;
    if (!pairs.has(key)) pairs.set(key, { key: key as Key, value });
  }
  return [...pairs.values()].sort((a, b) => compareText(a.key, b.key));
}
