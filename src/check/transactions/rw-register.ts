import type { ModelOptions, ModelVerdict, ObjectHistory, ObjectModel } from '../models/object-model.ts';
import { formatRegisterName, getInitialRegister } from '../models/registers/accesses.ts';
import { judgeEach } from '../models/verdicts.ts';
import { findCycleAnomalies } from './cycle-anomaly.ts';
import { findFracturedRegisterRead } from './fractured-reads.ts';
import { findRegisterAnomalies } from './register-anomalies.ts';
import { buildRegisterGraph } from './register-dependencies.ts';
import { collectRegisters, listRegisterVersions } from './register-history.ts';
import { isStepList, toTransaction } from './transaction.ts';
import { judgeIsolation } from './verdict.ts';

const STEP_VERBS = ['w', 'write', 'r', 'read'];
const EXAMPLE_FOR_ERRORS = '[["w", "x", 1], ["r", "y", 2]]';

/**
 * The `rw-register` model, as in Jepsen: transactions read and write registers. Values reveal only part of
 * the write order, so the dependency graph can miss anomalies. From snapshot isolation on, a search for
 * an order closes that gap.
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

function judgeTransactions(operations: ObjectHistory, options: ModelOptions): ModelVerdict {
  const transactions = operations.map((operation) =>
    toTransaction(operation, STEP_VERBS, EXAMPLE_FOR_ERRORS),
  );
  const registers = collectRegisters(transactions, (key) =>
    getInitialRegister(options, operations[0]?.key, formatRegisterName(key)),
  );
  const readAnomalies = findRegisterAnomalies(registers, transactions);
  const { graph, explainer } = buildRegisterGraph(registers, transactions);
  return judgeIsolation(
    {
      transactions,
      anomalies: [...readAnomalies, ...findCycleAnomalies(graph, transactions, explainer)],
      findFracturedRead: () => findFracturedRegisterRead(registers, transactions),
      isProven: () => false,
      listKeys: () => listRegisterVersions(registers, transactions),
    },
    options,
  );
}
