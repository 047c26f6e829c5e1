import type { ClientOperation } from '../operation.ts';
import type { IsolationLevel } from './isolation.ts';
import type { Transaction } from './transaction.ts';

/** One edge of a dependency cycle. `from` and `to` are indexes into `Anomaly.operations`. */
export interface DependencyStep {
  readonly from: number;
  readonly to: number;
  readonly why: string;
}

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

/** Collects anomalies that involve one or two transactions, keeping only the first example of each name. */
export class AnomalyList {
  readonly #transactions: readonly Transaction[];
  readonly #anomaliesByName = new Map<string, Anomaly>();

  constructor(transactions: readonly Transaction[]) {
    this.#transactions = transactions;
  }

  /**
   * Records an anomaly, unless one with this name is already recorded.
   * @param explain builds the explanation from the labels (T1 or T2) of the first and second transaction
   * @param firstTransaction an index into the transactions
   * @param secondTransaction another index, if two transactions are involved
   */
  add(
    name: string,
    forbiddenBy: IsolationLevel,
    explain: (firstName: string, secondName: string) => string,
    firstTransaction: number,
    secondTransaction = firstTransaction,
  ): void {
    if (this.#anomaliesByName.has(name)) return;
    const [firstName, secondName] = firstTransaction <= secondTransaction ? ['T1', 'T2'] : ['T2', 'T1'];
    const transactionIds = [...new Set([firstTransaction, secondTransaction])].sort((a, b) => a - b);
    this.#anomaliesByName.set(name, {
      name,
      forbiddenBy,
      why: explain(firstName, secondName),
      operations: transactionIds.flatMap((id) => this.#transactions[id]?.operation ?? []),
    });
  }

  all(): readonly Anomaly[] {
    return [...this.#anomaliesByName.values()];
  }
}
