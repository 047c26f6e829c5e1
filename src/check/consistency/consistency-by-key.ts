/**
 * Finds the strongest consistency model that each key satisfies. Reports use this to show how far a failed
 * history is from linearizable.
 */

import type { Json } from '../../base/lib/json.ts';
import { CONSISTENCY_MODELS, type ConsistencyModel } from '../../base/model/guarantees.ts';
import type { History } from '../history/history.ts';
import { partitionHistory } from '../history/partition.ts';
import { type Budget, defaultBudget, searchRoundRobin } from '../linearizable/round-robin.ts';
import { createSubHistory } from '../linearizable/sub-history.ts';
import { removeUnreadOpenWrites } from '../linearizable/unread-writes.ts';
import { ZoneChecker } from '../linearizable/zones.ts';
import { createKAtomicRegister } from '../specification/k-atomic.ts';
import { checkConvergent } from './convergent.ts';
import { buildKeyHistory, type KeyHistory } from './key-history.ts';
import { checkRegular } from './regular.ts';
import { checkSession } from './session.ts';

/** Search time grows steeply with k. */
const MAX_K = 3;

export interface KeyConsistency {
  /** All models that hold, strongest first. */
  readonly satisfied: readonly ConsistencyModel[];
  readonly strongest: ConsistencyModel | 'none';
  readonly atomicity: Atomicity;
}

export interface ConsistencyOptions {
  /** The value of a key before its first write. Defaults to `null`. */
  readonly initial?: Json;
  readonly budget?: Budget;
}

/** Returns one result per key of the history: undefined unless the key is a register with unique values. */
export function findConsistencyByKey(
  history: History,
  options: ConsistencyOptions = {},
): readonly (KeyConsistency | undefined)[] {
  const partitioned = partitionHistory(history);
  const initial = options.initial ?? null;
  const linearizability = new ZoneChecker(partitioned, initial);
  return history.keys.map((_, keyIndex) => {
    const keyHistory = buildKeyHistory(history, partitioned.partition, keyIndex, initial);
    return keyHistory === undefined
      ? undefined
      : findKeyConsistency(keyHistory, linearizability.check(keyIndex) === 'holds', options);
  });
}

function findKeyConsistency(
  history: KeyHistory,
  isLinearizable: boolean,
  options: ConsistencyOptions,
): KeyConsistency {
  // Linearizable means 1-atomic, so the search for other keys starts at k = 2.
  const atomicity: Atomicity = isLinearizable
    ? { kind: 'atomic', k: 1 }
    : findSmallestK(history, 2, MAX_K, options.budget ?? defaultBudget);
  const satisfied = CONSISTENCY_MODELS.filter((model) => {
    if (model === 'linearizable') return isLinearizable;
    return model === 'k-atomic' ? atomicity.kind === 'atomic' : isSatisfied(history, model);
  });
  return { satisfied, strongest: satisfied[0] ?? 'none', atomicity };
}

function isSatisfied(
  history: KeyHistory,
  model: Exclude<ConsistencyModel, 'linearizable' | 'k-atomic'>,
): boolean {
  if (model === 'regular') return checkRegular(history).kind === 'holds';
  if (model === 'convergent') return checkConvergent(history).kind === 'holds';
  // The rest are the two session guarantees and their combination, without an allowance for retried writes.
  const monotonicReads = model !== 'read your writes';
  const readYourWrites = model !== 'monotonic reads';
  return checkSession(history, { monotonicReads, readYourWrites, writesAppear: 'once' }).kind === 'holds';
}

/** The smallest k for which a key is k-atomic. `above` means that it is not even `max`-atomic. */
export type Atomicity =
  | { readonly kind: 'atomic'; readonly k: number }
  | { readonly kind: 'above'; readonly max: number }
  | { readonly kind: 'undecided'; readonly reason: string };

/**
 * Finds the smallest k from `minK` to `maxK` for which the key is k-atomic: in some order that respects real
 * time, every read returns one of the k latest values. Each k is a search that gets the full budget. A fast
 * algorithm exists for k = 2 (Golab, Li and Shah, 2011), but none is known for larger k.
 */
export function findSmallestK(history: KeyHistory, minK: number, maxK: number, budget: Budget): Atomicity {
  const subHistory = removeUnreadOpenWrites(createSubHistory(history.operations, history.ids));
  for (let k = minK; k <= maxK; k++) {
    const specification = createKAtomicRegister(history.operations, k, history.initialNumber);
    const result = searchRoundRobin([subHistory], specification, budget);
    if (result.kind === 'holds') return { kind: 'atomic', k };
    if (result.kind === 'undecided') return { kind: 'undecided', reason: `${k}-atomic: ${result.reason}` };
  }
  return { kind: 'above', max: maxK };
}
