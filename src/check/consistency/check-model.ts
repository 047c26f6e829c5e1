/** Lists the consistency models that a scenario can claim, and checks a history against one of them. */

import type { Json } from '../../base/lib/json.ts';
import { CONSISTENCY_MODELS, type ConsistencyModel } from '../../base/model/guarantees.ts';
import type { History } from '../history/history.ts';
import { partitionByKey, partitionHistory } from '../history/partition.ts';
import { checkLinearizable, searchLinearizable } from '../linearizable/check.ts';
import { type Budget, defaultBudget } from '../linearizable/round-robin.ts';
import { ZoneChecker } from '../linearizable/zones.ts';
import { createKAtomicRegister } from '../specification/k-atomic.ts';
import { findInitialNumber } from '../specification/register.ts';
import { type HistoryWitness, holds, mergeVerdicts, undecided, type Verdict, vacuous } from '../verdict.ts';
import { checkConvergent } from './convergent.ts';
import { buildKeyHistory, type KeyHistory } from './key-history.ts';
import { checkRegular } from './regular.ts';
import { checkSession } from './session.ts';

/** A model that `checkModel` accepts: any except the combination of the two session guarantees. */
export type SingleModel = Exclude<ConsistencyModel, 'monotonic reads and read your writes'>;

export const SINGLE_MODELS = CONSISTENCY_MODELS.filter(
  (model): model is SingleModel => model !== 'monotonic reads and read your writes',
);

export interface ModelCheckOptions {
  /** Initial value of registers. Defaults to `null`. */
  readonly initial?: Json;
  /** For `k-atomic`: how many of the latest values a read may return. Defaults to 3. */
  readonly k?: number;
  readonly budget?: Budget;
  /** For the session models: the same history with one process per client. Defaults to the history itself. */
  readonly sessions?: History;
}

/**
 * Checks every key against a consistency model. All models except `linearizable` require registers with
 * unique written values, and are `undecided` for other keys. The session models let a write appear more than
 * once before it is acknowledged, because the coordinating node may retry it.
 */
export function checkModel(
  history: History,
  model: SingleModel,
  options: ModelCheckOptions = {},
): Verdict<HistoryWitness> {
  const { initial = null, k = 3, budget = defaultBudget, sessions = history } = options;
  switch (model) {
    case 'linearizable':
      return checkLinearizable(history, { initial, budget });
    case 'k-atomic':
      return checkKAtomic(history, k, initial, budget);
    case 'regular':
      return mergeVerdicts(checkEachKey(history, initial, checkRegular));
    case 'monotonic reads':
      return checkSessionsByKey(sessions, initial, { ...NO_GUARANTEES, monotonicReads: true });
    case 'read your writes':
      return checkSessionsByKey(sessions, initial, { ...NO_GUARANTEES, readYourWrites: true });
    case 'convergent':
      return checkConvergentKeys(sessions, initial);
  }
}

/** Base options for the session models, each of which turns on one guarantee. */
const NO_GUARANTEES = {
  monotonicReads: false,
  readYourWrites: false,
  writesAppear: 'until-acknowledged',
} as const;

function checkSessionsByKey(
  sessions: History,
  initial: Json,
  guarantees: Parameters<typeof checkSession>[1],
): Verdict<HistoryWitness> {
  // As many processes as operations: each client sent only one request.
  if (new Set(sessions.process).size === sessions.size)
    return vacuous('no client sent two requests, and the model compares those of one client');
  return mergeVerdicts(checkEachKey(sessions, initial, (keyHistory) => checkSession(keyHistory, guarantees)));
}

function checkEachKey(
  history: History,
  initial: Json,
  check: (keyHistory: KeyHistory) => Verdict<HistoryWitness>,
): readonly Verdict<HistoryWitness>[] {
  const partition = partitionByKey(history);
  return history.keys.map((name, keyIndex) => {
    const keyHistory = buildKeyHistory(history, partition, keyIndex, initial);
    if (keyHistory !== undefined) return check(keyHistory);
    return undecided(`key ${name} is not a register with unique values; use the workload kind registers`);
  });
}

/** Many keys are not read twice after their last write, so undecided keys are ignored if any key passes. */
function checkConvergentKeys(history: History, initial: Json): Verdict<HistoryWitness> {
  const verdicts = checkEachKey(history, initial, checkConvergent);
  const merged = mergeVerdicts(verdicts);
  return merged.kind === 'undecided' && verdicts.some(({ kind }) => kind === 'holds') ? holds : merged;
}

/** Tries the fast linearizability check first, since a linearizable key is k-atomic for every k. */
function checkKAtomic(history: History, k: number, initial: Json, budget: Budget): Verdict<HistoryWitness> {
  const partitioned = partitionHistory(history);
  const zones = new ZoneChecker(partitioned, initial);
  if (history.keys.every((_, keyIndex) => zones.check(keyIndex) === 'holds')) return holds;
  if (checkEachKey(history, initial, () => holds).some(({ kind }) => kind === 'undecided'))
    return undecided('k-atomicity is only checked for registers with values written once');
  const initialNumber = findInitialNumber(history, initial);
  return searchLinearizable(history, (rows) => createKAtomicRegister(rows, k, initialNumber), budget);
}
