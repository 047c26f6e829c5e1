import { isList, type Json } from '../../base/lib/json.ts';
import type { ObjectHistory, ObjectModel } from '../models/object-model.ts';
import { judgeEach } from '../models/verdicts.ts';
import type { Anomaly } from './anomaly.ts';
import { collectLists } from './appended-list.ts';
import { findCycleAnomalies } from './cycle-anomaly.ts';
import { findListAnomalies } from './list-anomalies.ts';
import { buildListGraph } from './list-dependencies.ts';
import { isStepList, toTransaction } from './transaction.ts';
import { createIsolationVerdict } from './verdict.ts';

const STEP_VERBS = ['append', 'r', 'read'];
const EXAMPLE_FOR_ERRORS = '[["append", "x", 1], ["r", "y", [2, 3]]]';

/**
 * The `list-append` model, as in Jepsen: transactions append unique elements to lists and read whole lists. A
 * list's contents reveal the order of its writers, so no search is needed.
 * Source: Kingsbury, Alvaro, "Elle", VLDB 2020.
 */
export const listAppend = {
  name: 'list-append',
  claim: 'transactions that append to lists are isolated as promised',
  verbs: ['txn'],
  supportsIsolationOption: true,
  autoDetect: (operations) =>
    operations.every(({ output, input }) => isStepList(output ?? input, STEP_VERBS)) &&
    operations.some(({ input }) => hasAppend(input)),
  judge: (histories, { isolation }) =>
    judgeEach(histories, (operations) => createIsolationVerdict(findAllAnomalies(operations), isolation)),
} as const satisfies ObjectModel;

function hasAppend(input: Json | undefined): boolean {
  return input !== undefined && isList(input) && input.some((step) => isList(step) && step[0] === 'append');
}

function findAllAnomalies(operations: ObjectHistory): readonly Anomaly[] {
  const transactions = operations.map((operation) =>
    toTransaction(operation, STEP_VERBS, EXAMPLE_FOR_ERRORS),
  );
  const lists = collectLists(transactions);
  const anomalies = findListAnomalies(lists, transactions);
  const { graph, explainer } = buildListGraph(lists, transactions);
  return [...anomalies, ...findCycleAnomalies(graph, transactions, explainer)];
}
