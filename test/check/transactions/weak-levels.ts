/** The isolation levels that promise no serial order, restated by their definitions without regard for speed. */
import type { Json } from '../../../src/base/lib/json.ts';
import type { ClientOperation } from '../../../src/check/operation.ts';
import type { Steps } from './small-transactions.ts';

type Transaction = ClientOperation;
type Edge = readonly [Transaction | undefined, Transaction | undefined];

/** A read of a committed transaction. A register that holds a value counts as a list of it. */
interface Read {
  readonly reader: Transaction;
  readonly place: number;
  readonly key: string;
  readonly found: readonly Json[];
}

const getSteps = ({ output, input }: Transaction): Steps => (output ?? input) as Steps;
const listWritten = (steps: Steps, key: string): readonly Json[] =>
  steps.filter((step) => step[0] !== 'r' && step[1] === key).map(([, , value]) => value);
const isPrefix = (a: readonly Json[], b: readonly Json[]): boolean =>
  a.every((value, index) => b[index] === value);

function hasCycle(edges: readonly Edge[]): boolean {
  const real = edges.filter(([from, to]) => from !== undefined && to !== undefined && from !== to);
  const rest = real.filter(([from]) => real.some(([, to]) => to === from));
  return rest.length > 0 && (rest.length === real.length || hasCycle(rest));
}

export class WeakLevels {
  readonly #transactions: readonly Transaction[];
  readonly #reads: readonly Read[];
  readonly #hasLists: boolean;

  constructor(transactions: readonly Transaction[], hasLists: boolean) {
    this.#transactions = transactions;
    this.#hasLists = hasLists;
    this.#reads = transactions
      .filter(({ outcome }) => outcome === 'ok')
      .flatMap((reader) =>
        getSteps(reader).flatMap(([verb, key, value], place) =>
          verb === 'r'
            ? [{ reader, place, key, found: value === null ? [] : ([value].flat() as Json[]) }]
            : [],
        ),
      );
  }

  /** Reads have only what was written, and their own earlier writes but no later ones; no cycle of writes. */
  isReadUncommitted(): boolean {
    return this.#reads.every((read) => this.#isPossible(read)) && !hasCycle(this.#listWriteEdges());
  }

  /** Also: nothing failed or intermediate is read, lists have one order, and information flows in no cycle. */
  isReadCommitted(): boolean {
    const isCommitted = ({ reader, key, found }: Read): boolean => {
      const last = this.#findWriter(found.at(-1));
      return (
        found.every((value) => this.#findWriter(value)?.outcome !== 'failed') &&
        (last === undefined || last === reader || listWritten(getSteps(last), key).at(-1) === found.at(-1)) &&
        (!this.#hasLists || isPrefix(found, this.#findLongest(key)))
      );
    };
    return this.isReadUncommitted() && this.#reads.every(isCommitted) && !hasCycle(this.#listEdges());
  }

  /** Also: after reading a write of a transaction, a reader finds nothing older than its other writes. */
  isMonotonicAtomicView(): boolean {
    const edges = [...this.#listEdges()];
    for (const { reader, place, key, found } of this.#reads) {
      const earlier = this.#reads.filter((read) => read.reader === reader && read.place < place);
      for (const writer of earlier.flatMap((read) => read.found.map((value) => this.#findWriter(value)))) {
        const written = writer === undefined || writer === reader ? [] : listWritten(getSteps(writer), key);
        if (written.length === 0) continue;
        if (this.#hasLists ? written.some((value) => !found.includes(value)) : found.length === 0)
          return false;
        edges.push([writer, this.#findWriter(found.at(-1))]);
      }
    }
    return this.isReadCommitted() && !hasCycle(edges);
  }

  #isPossible({ reader, place, key, found }: Read): boolean {
    const own = listWritten(getSteps(reader).slice(0, place), key);
    const later = listWritten(getSteps(reader).slice(place), key);
    const isInTurn = (value: Json): boolean => {
      const writer = this.#findWriter(value);
      if (writer === undefined || !this.#hasLists) return writer !== undefined;
      const written = listWritten(getSteps(writer), key);
      return isPrefix(
        found.filter((other) => written.includes(other)),
        written,
      );
    };
    const needed = this.#hasLists ? own : own.slice(-1);
    return (
      found.every((value) => isInTurn(value) && !later.includes(value)) &&
      needed.every((value) => found.includes(value))
    );
  }

  #findWriter(value: Json | undefined): Transaction | undefined {
    return this.#transactions.find((one) =>
      getSteps(one).some((step) => step[0] !== 'r' && step[2] === value),
    );
  }

  #findLongest(key: string): readonly Json[] {
    const lists = this.#reads.filter((read) => read.key === key).map(({ found }) => found);
    return lists.reduce((longest, list) => (list.length > longest.length ? list : longest), []);
  }

  #listEdges(): readonly Edge[] {
    const readEdges = this.#reads.map(({ reader, found }): Edge => [this.#findWriter(found.at(-1)), reader]);
    return [...this.#listWriteEdges(), ...readEdges];
  }

  /** Lists show the order of their writes; a register is known to be written after its writer read it. */
  #listWriteEdges(): readonly Edge[] {
    if (!this.#hasLists)
      return this.#reads.flatMap(({ reader, place, key, found }): readonly Edge[] => {
        const [next] = getSteps(reader)
          .slice(place + 1)
          .filter((step) => step[1] === key);
        return next?.[0] === 'w' ? [[this.#findWriter(found[0]), reader]] : [];
      });
    const seen = ['x', 'y'].flatMap((key) => this.#findLongest(key));
    const happened = this.#transactions.filter(
      (one) => one.outcome === 'ok' || seen.some((value) => this.#findWriter(value) === one),
    );
    return ['x', 'y'].flatMap((key) => {
      const longest = this.#findLongest(key);
      const unread = happened
        .flatMap((one) => listWritten(getSteps(one), key))
        .filter((value) => !longest.includes(value));
      return longest.flatMap((value, index) =>
        [...longest.slice(index), ...unread].map(
          (later): Edge => [this.#findWriter(value), this.#findWriter(later)],
        ),
      );
    });
  }
}
