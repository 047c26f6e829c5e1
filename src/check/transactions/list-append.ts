import type { Json } from '../../lib/json.ts';
import { isList } from '../../lib/json.ts';
import type { ObjectModel } from '../models/object-model.ts';
import { judgeEach } from '../models/verdicts.ts';
import type { Anomaly } from './anomaly.ts';
import { collectLists } from './appended-list.ts';
import { findCycles } from './cycle-anomaly.ts';
import { findListAnomalies } from './list-anomalies.ts';
import { buildListGraph, createExplainer } from './list-dependencies.ts';
import type { Transaction } from './transaction.ts';
import { isStepList, toTransaction } from './transaction.ts';
import { createIsolationVerdict } from './verdict.ts';

const VERBS = ['append', 'r', 'read'];
const EXAMPLE = '[["append", "x", 1], ["r", "y", [2, 3]]]';

/**
 * The `list-append` model, as in Jepsen: transactions append unique elements to lists and read whole lists. A
 * list's contents reveal the order of its writers, so no search is needed.
 * Source: Kingsbury, Alvaro, "Elle", VLDB 2020.
 */
export const listAppend = {
  name: 'list-append',
  claim: 'transactions that append to lists are isolated as promised',
  verbs: ['txn'],
  takesIsolation: true,
  isDefaultFor: (operations) =>
    operations.every(({ output, input }) => isStepList(output ?? input, VERBS)) &&
    operations.some(({ input }) => hasAppend(input)),
  judge: (objects, { isolation }) =>
    judgeEach(objects, (operations) =>
      createIsolationVerdict(
        findAnomalies(operations.map((operation) => toTransaction(operation, VERBS, EXAMPLE))),
        isolation,
      ),
    ),
} as const satisfies ObjectModel;

function hasAppend(input: Json | undefined): boolean {
  return input !== undefined && isList(input) && input.some((step) => isList(step) && step[0] === 'append');
}

function findAnomalies(transactions: readonly Transaction[]): readonly Anomaly[] {
  const lists = collectLists(transactions);
  const anomalies = findListAnomalies(lists, transactions);
  const { graph, writes } = buildListGraph(lists, transactions);
  return [...anomalies, ...findCycles(graph, transactions, createExplainer(writes, lists, transactions))];
}
