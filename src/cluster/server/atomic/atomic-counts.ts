import type { AtomicKind } from '../../../base/model/transaction.ts';

const FAMILIES: Readonly<Record<AtomicKind, 'transaction' | 'lock'>> = {
  transact: 'transaction',
  list: 'transaction',
  backup: 'transaction',
  'probe-backup': 'transaction',
  acquire: 'lock',
  renew: 'lock',
  release: 'lock',
  inspect: 'lock',
  'list-locks': 'lock',
};

interface Totals {
  readonly operation: AtomicKind;
  readonly result: string;
  count: number;
  seconds: number;
}

/** Counts the requests of transactions and locks, over HTTP and gRPC, for `/metrics`. */
export class AtomicCounts {
  readonly #totals = new Map<string, Totals>();

  add(operation: AtomicKind, result: string, seconds: number): void {
    const name = `${operation} ${result}`;
    const totals = this.#totals.getOrInsert(name, { operation, result, count: 0, seconds: 0 });
    totals.count += 1;
    totals.seconds += seconds;
  }

  list(family: 'transaction' | 'lock'): readonly Readonly<Totals>[] {
    return [...this.#totals.values()].filter(({ operation }) => FAMILIES[operation] === family);
  }
}
