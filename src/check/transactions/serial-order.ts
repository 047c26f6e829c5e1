import { must } from '../../base/lib/assert.ts';
import { returnPosition } from '../models/timeline.ts';
import type { Register, Registers, Version } from './register-history.ts';
import type { Transaction } from './transaction.ts';

/** The search gives up after `MIN_ATTEMPTS` steps, plus `ATTEMPTS_PER_TRANSACTION` for each transaction. */
const MIN_ATTEMPTS = 100_000;
const ATTEMPTS_PER_TRANSACTION = 10;

/**
 * A fast, bounded backtracking search (after Wing and Gong) for a serial order of the transactions that
 * explains all reads and respects real time. The `rw-register` model tries it before the slower generic
 * search. Each value is written once, so the main constraint is that a version cannot be overwritten until
 * all its readers have been placed.
 * @param registers must have no reads of unwritten values
 * @returns true if an order was found; false is inconclusive
 */
export function hasSerialOrder(registers: Registers, transactions: readonly Transaction[]): boolean {
  const candidates = transactions.map(
    ({ operation }): Candidate => ({
      callTime: operation.call,
      returnTime: returnPosition(operation),
      isNeeded: operation.outcome === 'ok',
      reads: [],
      writes: [],
    }),
  );
  for (const register of registers.values()) addLifetimes(register, transactions, candidates);
  return new OrderSearch(candidates.filter(({ isNeeded }) => isNeeded)).run();
}

/** A transaction to be placed in the order. Its times are event indexes. */
interface Candidate {
  readonly callTime: number;
  readonly returnTime: number;
  /** False if the transaction failed, or its outcome is unknown and nobody read its writes. */
  isNeeded: boolean;
  readonly reads: Lifetime[];
  readonly writes: Lifetime[];
}

/** One version of a register, from its write to the next write. */
interface Lifetime {
  readonly register: RegisterState;
  pendingReaderCount: number;
  /** The earliest return among the version's writer and readers. */
  readonly firstReturn: number;
  /** The latest call among the version's writer and readers. */
  readonly lastCall: number;
  /** True once the writer has been placed. */
  hasBegun: boolean;
  /** Index in `register.lifetimes`. */
  index: number;
}

/** The search state of one register. */
interface RegisterState {
  current: Lifetime | undefined;
  /** Sorted by `firstReturn`. */
  lifetimes: readonly Lifetime[];
  /** All lifetimes before this index have begun. Lets `findFirstPendingReturn` skip them. */
  firstPendingIndex: number;
}

/** Creates a lifetime for each visible version of the register, and links it to its writer and readers. */
function addLifetimes(
  { initial, versions }: Register,
  transactions: readonly Transaction[],
  candidates: readonly Candidate[],
): void {
  const register: RegisterState = { current: undefined, lifetimes: [], firstPendingIndex: 0 };
  const lifetimes: Lifetime[] = [];
  for (const version of versions.values()) {
    // Only the initial version has no writer, and it is not among `versions`.
    const { writer = 0, isFinal, readers } = version;
    const outcome = transactions[writer]?.operation.outcome;
    // A write that somebody read did take effect.
    if (outcome === 'unknown' && readers.length > 0) must(candidates[writer], 'transaction').isNeeded = true;
    // No other transaction can see a version that failed, or that is not its writer's final one.
    if (!isFinal || outcome === 'failed') continue;
    const lifetime = createLifetime(register, version, candidates);
    candidates[writer]?.writes.push(lifetime);
    lifetimes.push(lifetime);
  }
  register.current = createLifetime(register, initial, candidates);
  register.lifetimes = lifetimes.sort((a, b) => a.firstReturn - b.firstReturn);
  for (const [index, lifetime] of register.lifetimes.entries()) lifetime.index = index;
}

function createLifetime(
  register: RegisterState,
  { writer, readers }: Version,
  candidates: readonly Candidate[],
): Lifetime {
  const accessorIds = writer === undefined ? readers : [writer, ...readers];
  const accessors = accessorIds.map((id) => must(candidates[id], 'candidate'));
  const lifetime: Lifetime = {
    register,
    pendingReaderCount: readers.length,
    firstReturn: accessors.reduce(
      (firstReturn, { returnTime }) => Math.min(firstReturn, returnTime),
      Number.POSITIVE_INFINITY,
    ),
    lastCall: accessors.reduce((lastCall, { callTime }) => Math.max(lastCall, callTime), 0),
    hasBegun: false,
    index: 0, // set by `addLifetimes` after sorting
  };
  for (const reader of readers) candidates[reader]?.reads.push(lifetime);
  return lifetime;
}

/** An entry of the search's undo stack. */
interface TakenCandidate {
  readonly position: number;
  /** For each of the candidate's writes, the lifetime that it ended. */
  readonly replaced: readonly (Lifetime | undefined)[];
  /** True if backtracking must try alternatives to this candidate. */
  readonly isChoicePoint: boolean;
}

/** The backtracking search. "Taking" a candidate appends it to the order. Positions index `candidates`. */
class OrderSearch {
  readonly #candidates: readonly Candidate[];
  /** By position: the candidate's priority. Lower ranks are tried first. */
  readonly #rank: Int32Array;
  readonly #taken: TakenCandidate[] = [];
  /** A circular doubly linked list of the candidates not yet taken. The extra last entry is the sentinel. */
  readonly #next: Int32Array;
  readonly #previous: Int32Array;

  /** @param candidates in call order */
  constructor(candidates: readonly Candidate[]) {
    this.#candidates = candidates;
    this.#rank = rankCandidates(candidates);
    const size = candidates.length + 1;
    this.#next = Int32Array.from({ length: size }, (_, position) => (position + 1) % size);
    this.#previous = Int32Array.from({ length: size }, (_, position) => (position + size - 1) % size);
  }

  run(): boolean {
    const { length } = this.#candidates;
    // After backtracking: the rank of the undone choice, so that only later ones are tried. Otherwise -1.
    let triedRank = -1;
    const maxAttempts = MIN_ATTEMPTS + ATTEMPTS_PER_TRANSACTION * length;
    for (let attempt = 0; attempt < maxAttempts; attempt++) {
      if (this.#taken.length === length) return true;
      const position = this.#findNext(triedRank);
      if (position === undefined) {
        const undonePosition = this.#backtrack();
        if (undonePosition === undefined) return false;
        triedRank = this.#rank[undonePosition] ?? 0;
      } else {
        this.#take(position);
        triedRank = -1;
      }
    }
    return false;
  }

  /** Picks a legal candidate: a safe one if possible, otherwise the lowest rank above `triedRank`. */
  #findNext(triedRank: number): number | undefined {
    const sentinel = this.#candidates.length;
    let firstReturn = Number.POSITIVE_INFINITY;
    let bestPosition: number | undefined;
    let bestRank = Number.POSITIVE_INFINITY;
    for (
      let position = this.#next[sentinel] ?? sentinel;
      position !== sentinel;
      position = this.#next[position] ?? sentinel
    ) {
      const candidate = must(this.#candidates[position], 'candidate');
      // Real time: a candidate cannot precede one that returned before it was called, nor can any later one.
      if (candidate.callTime > firstReturn) break;
      firstReturn = Math.min(firstReturn, candidate.returnTime);
      const rank = this.#rank[position] ?? 0;
      if (rank <= triedRank || rank >= bestRank || !canComeNext(candidate)) continue;
      if (!mayBePremature(candidate)) return position;
      bestPosition = position;
      bestRank = rank;
    }
    return bestPosition;
  }

  #take(position: number): void {
    const candidate = must(this.#candidates[position], 'candidate');
    const { reads, writes } = candidate;
    for (const lifetime of reads) lifetime.pendingReaderCount--;
    const replaced = writes.map(({ register }) => register.current);
    for (const lifetime of writes) {
      lifetime.hasBegun = true;
      lifetime.register.current = lifetime;
    }
    // Unlink the candidate. It keeps its own links, so that `#backtrack` can put it back.
    const [next = 0, previous = 0] = [this.#next[position], this.#previous[position]];
    this.#next[previous] = next;
    this.#previous[next] = previous;
    this.#taken.push({ position, replaced, isChoicePoint: mayBePremature(candidate) });
  }

  /** Undoes the last choice and everything after it. Returns the choice's position, if there is one. */
  #backtrack(): number | undefined {
    for (let taken = this.#taken.pop(); taken !== undefined; taken = this.#taken.pop()) {
      const { position, replaced, isChoicePoint } = taken;
      const { reads, writes } = must(this.#candidates[position], 'candidate');
      for (const [writeIndex, lifetime] of writes.entries()) {
        lifetime.hasBegun = false;
        lifetime.register.current = replaced[writeIndex];
        lifetime.register.firstPendingIndex = Math.min(lifetime.register.firstPendingIndex, lifetime.index);
      }
      for (const lifetime of reads) lifetime.pendingReaderCount++;
      this.#next[this.#previous[position] ?? 0] = position;
      this.#previous[this.#next[position] ?? 0] = position;
      if (isChoicePoint) return position;
    }
    return undefined;
  }
}

/** Ranks candidates by urgency: the earliest return of the candidate itself and the readers of its writes. */
function rankCandidates(candidates: readonly Candidate[]): Int32Array {
  const deadlines = Float64Array.from(candidates, ({ returnTime, writes }) =>
    writes.reduce((deadline, { firstReturn }) => Math.min(deadline, firstReturn), returnTime),
  );
  const order = Int32Array.from(candidates.keys()).sort(
    (a, b) => (deadlines[a] ?? 0) - (deadlines[b] ?? 0) || a - b,
  );
  const ranks = new Int32Array(candidates.length);
  for (const [rank, position] of order.entries()) ranks[position] = rank;
  return ranks;
}

/**
 * Returns true if taking the candidate now could be premature, because other transactions read its writes.
 * Otherwise taking it as soon as it is legal is always safe.
 */
function mayBePremature({ writes }: Candidate): boolean {
  return writes.some(({ pendingReaderCount }) => pendingReaderCount > 0);
}

/**
 * Returns true if the candidate reads only current versions, overwrites no version that still has other
 * readers, and starts no lifetime that real time puts after another pending one.
 */
function canComeNext({ reads, writes }: Candidate): boolean {
  if (reads.some((lifetime) => lifetime.register.current !== lifetime)) return false;
  return writes.every((lifetime) => {
    const { register, lastCall } = lifetime;
    const pendingReaders = register.current?.pendingReaderCount ?? 0;
    const ownReads = reads.some((read) => read === register.current) ? 1 : 0;
    if (pendingReaders > ownReads) return false;
    return findFirstPendingReturn(register, lifetime) >= lastCall;
  });
}

/** Returns the earliest `firstReturn` among the lifetimes that have not begun, other than `except`. */
function findFirstPendingReturn(register: RegisterState, except: Lifetime): number {
  while (register.lifetimes[register.firstPendingIndex]?.hasBegun === true) register.firstPendingIndex++;
  for (let index = register.firstPendingIndex; index < register.lifetimes.length; index++) {
    const lifetime = register.lifetimes[index];
    if (lifetime !== undefined && !lifetime.hasBegun && lifetime !== except) return lifetime.firstReturn;
  }
  return Number.POSITIVE_INFINITY;
}
