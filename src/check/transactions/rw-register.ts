import type { Json } from '../../base/lib/json.ts';
import { isObject } from '../json-shapes.ts';
import type { Budget } from '../linearizable/round-robin.ts';
import { type IsolationLevel, isWeaker } from '../models/isolation.ts';
import { GUESSED_NOTE, multiRegister } from '../models/multi-register.ts';
import type { ModelOptions, ModelVerdict, ObjectHistory, ObjectModel } from '../models/object-model.ts';
import { formatRegisterName, parseAccesses } from '../models/registers/accesses.ts';
import { guessInitialRegisters } from '../models/registers/initial-registers.ts';
import { judgeEach } from '../models/verdicts.ts';
import { findCycleAnomalies } from './cycle-anomaly.ts';
import { findRegisterAnomalies } from './register-anomalies.ts';
import { buildRegisterGraph } from './register-dependencies.ts';
import { collectRegisters, type Registers } from './register-history.ts';
import { hasSerialOrder } from './serial-order.ts';
import { isStepList, type Transaction, toTransaction } from './transaction.ts';
import { createIsolationVerdict } from './verdict.ts';

const STEP_VERBS = ['w', 'write', 'r', 'read'];
/** Step budget of the generic search for up to `FEW_REGISTERS` registers. It shrinks with more registers. */
const MAX_SEARCH_STEPS = 5_000_000;
const FEW_REGISTERS = 50;
/** Cache limit of the generic search, in 32-bit words (64 MiB). */
const MAX_SEARCH_WORDS = 1 << 24;
const EXAMPLE_FOR_ERRORS = '[["w", "x", 1], ["r", "y", 2]]';

/**
 * The `rw-register` model, as in Jepsen: transactions read and write registers. Values reveal only part of
 * the write order, so the dependency graph can miss anomalies. For serializable levels, a search for a serial
 * order closes that gap.
 */
export const rwRegister = {
  name: 'rw-register',
  claim: 'transactions on registers are isolated as promised',
  verbs: ['txn'],
  initialType: 'any value',
  supportsIsolationOption: true,
  autoDetect: (operations) =>
    operations.every(({ output, input }) => isStepList(output ?? input, STEP_VERBS)),
  judge: (histories, options) => judgeEach(histories, (operations) => judgeTransactions(operations, options)),
} as const satisfies ObjectModel;

/**
 * Determines the initial values and checks the transactions. The `initial` option is either one value for all
 * registers or an object of values by name, in which case unlisted registers start as `null`.
 */
function judgeTransactions(operations: ObjectHistory, options: ModelOptions): ModelVerdict {
  const { initial } = options;
  const transactions = operations.map((operation) =>
    toTransaction(operation, STEP_VERBS, EXAMPLE_FOR_ERRORS),
  );
  const judgeFrom = (getInitial: (name: string) => Json | undefined) =>
    judgeWithInitial(transactions, (key) => getInitial(formatRegisterName(key)) ?? null, options);
  if (isObject(initial)) return judgeFrom((name) => (Object.hasOwn(initial, name) ? initial[name] : null));
  if (initial !== undefined) return judgeFrom(() => initial);
  const verdict = judgeFrom(() => null);
  // Guessing initial values is slow, so do it only if a read returned a value that was never written.
  if (verdict.kind !== 'broken' || verdict.anomaly !== 'fabricated value') return verdict;
  const guessedValues = guessInitialRegisters(operations, parseAccesses);
  if (guessedValues.size === 0) return verdict;
  const guessedVerdict = judgeFrom((name) => guessedValues.get(name));
  return guessedVerdict.kind === 'holds' ? { ...guessedVerdict, note: GUESSED_NOTE } : guessedVerdict;
}

function judgeWithInitial(
  transactions: readonly Transaction[],
  getInitial: (key: Json) => Json,
  options: ModelOptions,
): ModelVerdict {
  const { isolation = 'strict-serializable' } = options;
  const registers = collectRegisters(transactions, getInitial);
  const anomalies = findRegisterAnomalies(registers, transactions);
  const { graph, explainer } = buildRegisterGraph(registers, transactions);
  const verdict = createIsolationVerdict(
    [...anomalies, ...findCycleAnomalies(graph, transactions, explainer)],
    isolation,
  );
  if (verdict.kind === 'broken' || isWeaker(isolation, 'serializable')) return verdict;
  // The graph has no forbidden cycle. Try the fast search first. It may miss an order that exists, so if it
  // finds none, the generic search decides.
  if (hasSerialOrder(registers, transactions)) return verdict;
  const operations = transactions.map(({ operation }) => operation);
  return judgeByGenericSearch(
    operations,
    registers,
    isolation,
    options.budget ?? scaleBudget(registers.size),
  );
}

/** Both the cost per step and the number of states grow with the registers, so scale quadratically. */
function scaleBudget(registerCount: number): Budget {
  const scale = Math.min(1, FEW_REGISTERS / Math.max(1, registerCount));
  return { steps: Math.ceil(MAX_SEARCH_STEPS * scale * scale), words: MAX_SEARCH_WORDS };
}

/** Decides serializability with the generic linearizability search of the `multi-register` model. */
function judgeByGenericSearch(
  operations: ObjectHistory,
  registers: Registers,
  isolation: IsolationLevel,
  budget: Budget,
): ModelVerdict {
  const entries = [...registers.values()].map(({ key, initial }) => [formatRegisterName(key), initial.value]);
  const options = { initial: Object.fromEntries(entries), budget };
  const strictVerdict = multiRegister.judge([operations], options);
  if (strictVerdict.kind === 'holds' || isolation === 'strict-serializable') return strictVerdict;
  // Plain serializability ignores real time, so retry with all calls before all returns.
  const firstReturn = operations.length + 1;
  const concurrent = operations.map((operation, i) => ({ ...operation, call: i, return: firstReturn + i }));
  return multiRegister.judge([concurrent], options);
}
