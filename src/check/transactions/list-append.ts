import { isList, type Json } from '../../base/lib/json.ts';
import type { IsolationLevel } from '../../base/model/guarantees.ts';
import { includesLevel } from '../models/isolation.ts';
import type { ModelOptions, ModelVerdict, ObjectHistory, ObjectModel } from '../models/object-model.ts';
import { judgeEach } from '../models/verdicts.ts';
import { collectLists } from './appended-list.ts';
import { findCycleAnomalies } from './cycle-anomaly.ts';
import { findFracturedListRead } from './fractured-reads.ts';
import { findListAnomalies } from './list-anomalies.ts';
import { buildListGraph, listListVersions } from './list-dependencies.ts';
import { isStepList, toTransaction } from './transaction.ts';
import { judgeIsolation } from './verdict.ts';

const STEP_VERBS = ['append', 'r', 'read'];
const SERIAL_LEVELS = ['serializable', 'strict-serializable'] as const;
const EXAMPLE_FOR_ERRORS = '[["append", "x", 1], ["r", "y", [2, 3]]]';

/**
 * The `list-append` model, as in Jepsen: transactions append unique elements to lists and read whole lists. A
 * list's contents reveal the order of its writers, so a search is rarely needed.
 * Source: Kingsbury, Alvaro, "Elle", VLDB 2020.
 */
export const listAppend = {
  name: 'list-append',
  claim: 'transactions that append to lists are isolated as promised',
  verbs: ['txn'],
  supportsIsolationOption: true,
  autoDetect: (operations) =>
    operations.every(({ output, input }) => isStepList(output ?? input, STEP_VERBS)) &&
    // Without any append, lists that were read tell it from `rw-register`.
    (operations.some(({ input, output }) => hasAppend(output ?? input)) ||
      (operations.every(({ input, output }) => isStepList(output ?? input, ['r'])) &&
        operations.some(
          ({ output }) => isStepList(output, ['r']) && output.some(([, , value]) => isList(value)),
        ))),
  judge: (histories, options) => judgeEach(histories, (operations) => judgeTransactions(operations, options)),
} as const satisfies ObjectModel;

function hasAppend(input: Json | undefined): boolean {
  return input !== undefined && isList(input) && input.some((step) => isList(step) && step[0] === 'append');
}

function judgeTransactions(operations: ObjectHistory, options: ModelOptions): ModelVerdict {
  const transactions = operations.map((operation) =>
    toTransaction(operation, STEP_VERBS, EXAMPLE_FOR_ERRORS),
  );
  const lists = collectLists(transactions);
  const readAnomalies = findListAnomalies(lists, transactions);
  const { graph, explainer } = buildListGraph(lists, transactions);
  const anomalies = [...readAnomalies, ...findCycleAnomalies(graph, transactions, explainer)];
  // The graph decides the serial levels. It lacks the order of unread appends, which matters to snapshots.
  const isProven = (level: IsolationLevel): boolean =>
    SERIAL_LEVELS.some(
      (serial) =>
        includesLevel(serial, level) &&
        !anomalies.some(({ forbiddenBy }) => includesLevel(serial, forbiddenBy)),
    );
  const findFracturedRead = () => findFracturedListRead(lists, transactions);
  const listKeys = () => listListVersions(lists, transactions);
  return judgeIsolation({ transactions, anomalies, findFracturedRead, isProven, listKeys }, options);
}
