import type { LEVEL_CHAIN } from '../models/isolation.ts';
import type { DependencyStep } from '../models/object-model.ts';
import type { ClientOperation } from '../operation.ts';
import type { Transaction } from './transaction.ts';

type IsolationLevel = (typeof LEVEL_CHAIN)[number];

/** A violation of some isolation level, with the transactions that prove it. */
export interface Anomaly {
  /** The conventional name, such as `G1a aborted read`. */
  readonly name: string;
  /** The weakest isolation level that forbids this anomaly. */
  readonly forbiddenBy: IsolationLevel;
  /** A one-sentence explanation that refers to the transactions as T1, T2, and so on. */
  readonly why: string;
  /** The transactions T1, T2, and so on, in call order. */
  readonly operations: readonly ClientOperation[];
  /** The edges of the dependency cycle, if the anomaly is a cycle. */
  readonly cycle?: readonly DependencyStep[];
}

/** By an anomaly's conventional name (G1a and G1b are Adya's): the weakest level that forbids it. */
const FORBIDDEN_BY = {
  internal: 'read-uncommitted',
  'future read': 'read-uncommitted',
  'reordered appends': 'read-uncommitted',
  'duplicate element': 'read-uncommitted',
  'fabricated element': 'read-uncommitted',
  'fabricated value': 'read-uncommitted',
  'incompatible order': 'read-committed',
  'G1a aborted read': 'read-committed',
  'G1b intermediate read': 'read-committed',
  'fractured read': 'monotonic-atomic-view',
  'non-repeatable read': 'snapshot-isolation',
  'lost update': 'snapshot-isolation',
} as const satisfies Readonly<Record<string, IsolationLevel>>;

/** Collects anomalies that involve one or two transactions, keeping only the first example of each name. */
export class AnomalyList {
  readonly #transactions: readonly Transaction[];
  readonly #anomaliesByName = new Map<string, Anomaly>();

  constructor(transactions: readonly Transaction[]) {
    this.#transactions = transactions;
  }

  /**
   * Records an anomaly, unless one with this name is already recorded.
   * @param transactionIds the indexes of the one or two transactions involved
   * @param explain builds the explanation from their labels, which are T1 and T2 in call order
   */
  add(
    name: keyof typeof FORBIDDEN_BY,
    transactionIds: readonly number[],
    explain: (firstLabel: string, secondLabel: string) => string,
  ): void {
    if (this.#anomaliesByName.has(name)) return;
    const [firstId = 0, secondId = firstId] = transactionIds;
    const why = explain(firstId > secondId ? 'T2' : 'T1', secondId > firstId ? 'T2' : 'T1');
    const sortedIds = [...new Set(transactionIds)].sort((a, b) => a - b);
    const operations = sortedIds.flatMap((id) => this.#transactions[id]?.operation ?? []);
    this.#anomaliesByName.set(name, { name, forbiddenBy: FORBIDDEN_BY[name], why, operations });
  }

  all(): readonly Anomaly[] {
    return [...this.#anomaliesByName.values()];
  }
}
