import { must } from '../../lib/assert.ts';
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
export function findSerialOrder(registers: Registers, transactions: readonly Transaction[]): boolean {
  const candidates = transactions.map(({ operation }): Candidate => {
    const { call, outcome } = operation;
    return {
      callTime: call,
      returnTime: returnPosition(operation),
      isNeeded: outcome === 'ok',
      reads: [],
      writes: [],
    };
  });
  for (const register of registers.values()) addPeriods(register, transactions, candidates);
  return new OrderSearch(candidates.filter(({ isNeeded }) => isNeeded)).run();
}

/** A transaction to be placed in the order. Its times are event indexes. */
interface Candidate {
  readonly callTime: number;
  readonly returnTime: number;
  /**
   * False if the transaction can be omitted: it failed, or its outcome is unknown and nobody read its writes.
   */
  isNeeded: boolean;
  readonly reads: Period[];
  readonly writes: Period[];
}

/** The lifetime of one version of a register, from its write to the next write. */
interface Period {
  readonly register: RegisterPeriods;
  pendingReaderCount: number;
  /** The earliest return among the version's writer and readers. */
  readonly firstReturn: number;
  /** The latest call among the version's writer and readers. */
  readonly lastCall: number;
  /** True once the writer has been placed. */
  hasBegun: boolean;
  /** Index in `register.periods`. */
  position: number;
}

/** The search state of one register. */
interface RegisterPeriods {
  current: Period | undefined;
  /** Sorted by `firstReturn`. */
  periods: readonly Period[];
  /** All periods before this index have begun. Lets `findFirstPendingReturn` skip them. */
  firstPendingIndex: number;
}

/** Creates a period for each visible version of the register, and links it to its writer and readers. */
function addPeriods(
  { initial, versions }: Register,
  transactions: readonly Transaction[],
  candidates: readonly Candidate[],
): void {
  const register: RegisterPeriods = { current: undefined, periods: [], firstPendingIndex: 0 };
  const periods: Period[] = [];
  for (const version of versions.values()) {
    // Only the initial version has no writer, and it is not among `versions`.
    const { writer = 0, isFinal, readers } = version;
    const outcome = transactions[writer]?.operation.outcome;
    // A write that somebody read did take effect.
    if (outcome === 'unknown' && readers.length > 0) must(candidates[writer], 'transaction').isNeeded = true;
    // No other transaction can see a version that failed or that its own writer replaced.
    if (!isFinal || outcome === 'failed') continue;
    const period = createPeriod(register, version, candidates);
    candidates[writer]?.writes.push(period);
    periods.push(period);
  }
  register.current = createPeriod(register, initial, candidates);
  register.periods = periods.sort((a, b) => a.firstReturn - b.firstReturn);
  for (const [position, period] of register.periods.entries()) period.position = position;
}

function createPeriod(
  register: RegisterPeriods,
  { writer, readers }: Version,
  candidates: readonly Candidate[],
): Period {
  const accessorIds = writer === undefined ? readers : [writer, ...readers];
  const accessors = accessorIds.map((id) => must(candidates[id], 'candidate'));
  const period: Period = {
    register,
    pendingReaderCount: readers.length,
    firstReturn: accessors.reduce(
      (firstReturn, { returnTime }) => Math.min(firstReturn, returnTime),
      Number.POSITIVE_INFINITY,
    ),
    lastCall: accessors.reduce((lastCall, { callTime }) => Math.max(lastCall, callTime), 0),
    hasBegun: false,
    position: 0, // set by `addPeriods` after sorting
  };
  for (const reader of readers) candidates[reader]?.reads.push(period);
  return period;
}

/** An entry of the search's undo stack. */
interface TakenCandidate {
  readonly position: number;
  /** For each of the candidate's writes, the period that it replaced. */
  readonly replaced: readonly (Period | undefined)[];
  /** True if backtracking must try alternatives to this candidate. */
  readonly isChoice: boolean;
}

/**
 * The backtracking search. To "take" a candidate is to append it to the order. A position is an index into
 * `candidates`.
 */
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
    for (
      let attemptsLeft = MIN_ATTEMPTS + ATTEMPTS_PER_TRANSACTION * length;
      attemptsLeft > 0;
      attemptsLeft--
    ) {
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

  /**
   * Picks a candidate that is legal now: one that is always safe if possible, otherwise the lowest rank above
   * `triedRank`.
   */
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
      if (rank <= triedRank || rank >= bestRank || !isPossible(candidate)) continue;
      if (!isChoice(candidate)) return position;
      bestPosition = position;
      bestRank = rank;
    }
    return bestPosition;
  }

  #take(position: number): void {
    const { reads, writes } = must(this.#candidates[position], 'candidate');
    for (const period of reads) period.pendingReaderCount--;
    const replaced = writes.map(({ register }) => register.current);
    for (const period of writes) {
      period.hasBegun = true;
      period.register.current = period;
    }
    // Unlink the candidate. It keeps its own links, so that `#backtrack` can put it back.
    const [next = 0, previous = 0] = [this.#next[position], this.#previous[position]];
    this.#next[previous] = next;
    this.#previous[next] = previous;
    this.#taken.push({
      position,
      replaced,
      isChoice: isChoice(must(this.#candidates[position], 'candidate')),
    });
  }

  /**
   * Undoes the last choice and everything after it. Returns the choice's position, or undefined if there is
   * none.
   */
  #backtrack(): number | undefined {
    for (let candidate = this.#taken.pop(); candidate !== undefined; candidate = this.#taken.pop()) {
      const { position, replaced, isChoice } = candidate;
      const { reads, writes } = must(this.#candidates[position], 'candidate');
      for (const [writeIndex, period] of writes.entries()) {
        period.hasBegun = false;
        period.register.current = replaced[writeIndex];
        period.register.firstPendingIndex = Math.min(period.register.firstPendingIndex, period.position);
      }
      for (const period of reads) period.pendingReaderCount++;
      this.#next[this.#previous[position] ?? 0] = position;
      this.#previous[this.#next[position] ?? 0] = position;
      if (isChoice) return position;
    }
    return undefined;
  }
}

/**
 * Ranks candidates by urgency: the earliest return among the candidate itself and the readers of its writes.
 */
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
function isChoice({ writes }: Candidate): boolean {
  return writes.some(({ pendingReaderCount }) => pendingReaderCount > 0);
}

/**
 * Returns true if the candidate can come next: it reads only current versions, overwrites no version that
 * still has other readers, and starts no period that real time puts after another pending period.
 */
function isPossible({ reads, writes }: Candidate): boolean {
  if (reads.some((period) => period.register.current !== period)) return false;
  return writes.every((period) => {
    const { register, lastCall } = period;
    const pendingReaders = register.current?.pendingReaderCount ?? 0;
    const ownReads = reads.some((readPeriod) => readPeriod === register.current) ? 1 : 0;
    if (pendingReaders > ownReads) return false;
    return findFirstPendingReturn(register, period) >= lastCall;
  });
}

/** Returns the earliest `firstReturn` among the periods that have not begun, other than `except`. */
function findFirstPendingReturn(register: RegisterPeriods, except: Period): number {
  while (register.periods[register.firstPendingIndex]?.hasBegun === true) register.firstPendingIndex++;
  for (let position = register.firstPendingIndex; position < register.periods.length; position++) {
    const period = register.periods[position];
    if (period !== undefined && !period.hasBegun && period !== except) return period.firstReturn;
  }
  return Number.POSITIVE_INFINITY;
}
