import type { Json } from '../../lib/json.ts';
import { isObject } from '../models/expect-value.ts';
import { GUESSED_NOTE, multiRegister } from '../models/multi-register.ts';
import type { ModelOptions, ModelVerdict, ObjectHistory, ObjectModel } from '../models/object-model.ts';
import { formatRegisterName, parseAccesses } from '../models/registers/accesses.ts';
import { guessInitialRegisters } from '../models/registers/initial-registers.ts';
import { judgeEach } from '../models/verdicts.ts';
import { findCycles } from './cycle-anomaly.ts';
import type { IsolationLevel } from './isolation.ts';
import { isWeaker } from './isolation.ts';
import { FABRICATED, findRegisterAnomalies } from './register-anomalies.ts';
import { buildRegisterGraph, createExplainer } from './register-dependencies.ts';
import { collectRegisters } from './register-history.ts';
import { findSerialOrder } from './serial-order.ts';
import type { Transaction } from './transaction.ts';
import { isStepList, toTransaction } from './transaction.ts';
import { createIsolationVerdict } from './verdict.ts';

const VERBS = ['w', 'write', 'r', 'read'];
/** Step budget of the generic search for up to `FEW_REGISTERS` registers. It shrinks with more registers. */
const SEARCH_STEPS = 5_000_000;
const FEW_REGISTERS = 50;
/** Cache limit of the generic search, in 32-bit words (64 MiB). */
const SEARCH_WORDS = 1 << 24;
const EXAMPLE = '[["w", "x", 1], ["r", "y", 2]]';

/**
 * The `rw-register` model, as in Jepsen: transactions read and write registers. Values reveal only part of
 * the write order, so the dependency graph can miss anomalies. For serializable levels, a search for a serial
 * order closes that gap.
 */
export const rwRegister = {
  name: 'rw-register',
  claim: 'transactions on registers are isolated as promised',
  verbs: ['txn'],
  initial: 'any value',
  takesIsolation: true,
  isDefaultFor: (operations) => operations.every(({ output, input }) => isStepList(output ?? input, VERBS)),
  judge: (objects, options) => judgeEach(objects, (operations) => judgeTransactions(operations, options)),
} as const satisfies ObjectModel;

/**
 * Determines the initial values and checks the transactions. The `initial` option is either one value for all
 * registers or an object of values by name, in which case unlisted registers start as `null`.
 */
function judgeTransactions(operations: ObjectHistory, options: ModelOptions): ModelVerdict {
  const { initial } = options;
  const transactions = operations.map((operation) => toTransaction(operation, VERBS, EXAMPLE));
  if (initial !== undefined) {
    const initialByName = new Map(isObject(initial) ? Object.entries(initial) : []);
    return judgeWithInitial(
      transactions,
      (key) => (isObject(initial) ? (initialByName.get(formatRegisterName(key)) ?? null) : initial),
      options,
    );
  }
  const verdict = judgeWithInitial(transactions, () => null, options);
  // Inferring initial values is slow, so do it only if a read returned a value that was never written.
  if (verdict.kind !== 'broken' || verdict.anomaly !== FABRICATED) return verdict;
  const guessedValues = guessInitialRegisters(operations, parseAccesses);
  if (guessedValues.size === 0) return verdict;
  const guessedVerdict = judgeWithInitial(
    transactions,
    (key) => guessedValues.get(formatRegisterName(key)) ?? null,
    options,
  );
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
  const { graph, writes } = buildRegisterGraph(registers, transactions);
  const verdict = createIsolationVerdict(
    [...anomalies, ...findCycles(graph, transactions, createExplainer(writes))],
    isolation,
  );
  if (verdict.kind === 'broken' || isWeaker(isolation, 'serializable')) return verdict;
  // The graph has no forbidden cycle. Try the fast search first. It may miss an order that exists, so if it
  // finds none, the generic search decides.
  if (findSerialOrder(registers, transactions)) return verdict;
  const initialValues = [...registers.values()].map(({ key, initial }) => [
    formatRegisterName(key),
    initial.value,
  ]);
  // Both the cost per step and the number of states grow with the registers, so scale the budget
  // quadratically.
  const scale = Math.min(1, FEW_REGISTERS / Math.max(1, registers.size));
  const steps = Math.ceil(SEARCH_STEPS * scale * scale);
  return judgeByGenericSearch(
    transactions.map(({ operation }) => operation),
    isolation,
    { budget: options.budget ?? { steps, words: SEARCH_WORDS }, initial: Object.fromEntries(initialValues) },
  );
}

/** Decides serializability with the generic linearizability search of the `multi-register` model. */
function judgeByGenericSearch(
  operations: ObjectHistory,
  isolation: IsolationLevel,
  { budget, initial = {} }: ModelOptions,
): ModelVerdict {
  const options = { initial, budget };
  const strictVerdict = multiRegister.judge([operations], options);
  if (strictVerdict.kind === 'holds' || isolation === 'strict-serializable') return strictVerdict;
  // Plain serializability ignores real time, so retry with all transactions made concurrent.
  // All calls come before all returns.
  const firstReturn = operations.length + 1;
  const concurrentOperations = operations.map((operation, call) => ({
    ...operation,
    call,
    return: firstReturn + call,
  }));
  return multiRegister.judge([concurrentOperations], options);
}
