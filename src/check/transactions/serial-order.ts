import { must } from '../../lib/assert.ts';
import { returnPosition } from '../models/timeline.ts';
import type { Register, Registers, Version } from './register-history.ts';
import type { Transaction } from './transaction.ts';

/** The attempts to take a transaction are limited: to a fixed number, and some more for each transaction. */
const MIN_ATTEMPTS = 100_000;
const ATTEMPTS_PER_TRANSACTION = 10;

/**
 * Searches for a serial order that explains all reads and respects real time. It takes one transaction after the other,
 * by the method of Wing and Gong. Since each value is written once, a version must not be replaced before all of its
 * readers were taken.
 * @param registers without reads of values that nobody wrote
 * @returns false if none was found within the limit, which proves nothing
 */
export function findSerialOrder(registers: Registers, transactions: readonly Transaction[]): boolean {
  const candidates = transactions.map(({ operation }): Candidate => {
    const { call, outcome } = operation;
    return {
      call,
      end: returnPosition(operation),
      isNeeded: outcome === 'ok',
      reads: [],
      writes: [],
    };
  });
  for (const register of registers.values()) addPeriods(register, transactions, candidates);
  return new OrderSearch(candidates.filter(({ isNeeded }) => isNeeded)).run();
}

/** A transaction that the search has to put into the order. */
interface Candidate {
  readonly call: number;
  readonly end: number;
  /** False for a transaction with an unknown result whose writes nobody read: it is left out. */
  isNeeded: boolean;
  readonly reads: Period[];
  readonly writes: Period[];
}

/** The period in which a register has one version: from one write to the next. */
interface Period {
  readonly register: RegisterPeriods;
  /** Transactions that still have to read it. */
  readers: number;
  /** The end of the first transaction that wrote or read the version, and the call of the last one. */
  readonly firstEnd: number;
  readonly lastCall: number;
  hasBegun: boolean;
  position: number;
}

/** The periods of one register. */
interface RegisterPeriods {
  current: Period | undefined;
  /** In order of `firstEnd`. */
  periods: readonly Period[];
  /** All periods before this position have begun. */
  begunBefore: number;
}

function addPeriods(
  { initial, versions }: Register,
  transactions: readonly Transaction[],
  candidates: readonly Candidate[],
): void {
  const register: RegisterPeriods = { current: undefined, periods: [], begunBefore: 0 };
  const isWritten = ({ writer = 0, isFinal, readers }: Version): boolean => {
    const outcome = transactions[writer]?.operation.outcome;
    if (outcome === 'unknown' && readers.length > 0) must(candidates[writer], 'transaction').isNeeded = true;
    return isFinal && outcome !== 'failed';
  };
  const written = [...versions.values()].filter(isWritten);
  const periods = written.map((version) => {
    const period = createPeriod(register, version, candidates);
    candidates[version.writer ?? 0]?.writes.push(period);
    return period;
  });
  register.current = createPeriod(register, initial, candidates);
  register.periods = periods.sort((a, b) => a.firstEnd - b.firstEnd);
  for (const [position, period] of register.periods.entries()) period.position = position;
}

function createPeriod(
  register: RegisterPeriods,
  { writer, readers }: Version,
  candidates: readonly Candidate[],
): Period {
  const users = (writer === undefined ? readers : [writer, ...readers]).map((number) =>
    must(candidates[number], 'candidate'),
  );
  const period: Period = {
    register,
    readers: readers.length,
    firstEnd: users.reduce((firstEnd, { end }) => Math.min(firstEnd, end), Number.POSITIVE_INFINITY),
    lastCall: users.reduce((lastCall, { call }) => Math.max(lastCall, call), 0),
    hasBegun: false,
    position: 0,
  };
  for (const reader of readers) candidates[reader]?.reads.push(period);
  return period;
}

interface TakenCandidate {
  readonly position: number;
  /** For each of its writes, the period that it ended. */
  readonly replaced: readonly (Period | undefined)[];
  /** Whether the search must try other candidates in its position when it backtracks. */
  readonly isChoice: boolean;
}

class OrderSearch {
  readonly #candidates: readonly Candidate[];
  /** Indexed by position: which choice is tried first. */
  readonly #rank: Int32Array;
  readonly #taken: TakenCandidate[] = [];
  /** The positions that are not taken, as a circular list; the last position is not a candidate, but marks its end. */
  readonly #next: Int32Array;
  readonly #previous: Int32Array;

  /** @param candidates in order of their calls */
  constructor(candidates: readonly Candidate[]) {
    this.#candidates = candidates;
    this.#rank = rankCandidates(candidates);
    const size = candidates.length + 1;
    this.#next = Int32Array.from({ length: size }, (_, position) => (position + 1) % size);
    this.#previous = Int32Array.from({ length: size }, (_, position) => (position + size - 1) % size);
  }

  run(): boolean {
    const { length } = this.#candidates;
    let triedRank = -1;
    for (
      let attemptsLeft = MIN_ATTEMPTS + ATTEMPTS_PER_TRANSACTION * length;
      attemptsLeft > 0;
      attemptsLeft--
    ) {
      if (this.#taken.length === length) return true;
      const position = this.#findNext(triedRank);
      if (position === undefined) {
        const undone = this.#backtrack();
        if (undone === undefined) return false;
        triedRank = this.#rank[undone] ?? 0;
      } else {
        this.#take(position);
        triedRank = -1;
      }
    }
    return false;
  }

  /** A candidate that is possible now: one that needs no choice, or else the one with the next rank after `triedRank`. */
  #findNext(triedRank: number): number | undefined {
    const end = this.#candidates.length;
    let firstEnd = Number.POSITIVE_INFINITY;
    let best: number | undefined;
    let bestRank = Number.POSITIVE_INFINITY;
    for (let position = this.#next[end] ?? end; position !== end; position = this.#next[position] ?? end) {
      const candidate = must(this.#candidates[position], 'candidate');
      if (candidate.call > firstEnd) break;
      firstEnd = Math.min(firstEnd, candidate.end);
      const rank = this.#rank[position] ?? 0;
      if (rank <= triedRank || rank >= bestRank || !isPossible(candidate)) continue;
      if (!isChoice(candidate)) return position;
      best = position;
      bestRank = rank;
    }
    return best;
  }

  #take(position: number): void {
    const { reads, writes } = must(this.#candidates[position], 'candidate');
    for (const period of reads) period.readers--;
    const replaced = writes.map(({ register }) => register.current);
    for (const period of writes) {
      period.hasBegun = true;
      period.register.current = period;
    }
    const [next = 0, previous = 0] = [this.#next[position], this.#previous[position]];
    this.#next[previous] = next;
    this.#previous[next] = previous;
    this.#taken.push({
      position,
      replaced,
      isChoice: isChoice(must(this.#candidates[position], 'candidate')),
    });
  }

  /** Undoes the last choice, and what came after it. @returns its position; undefined if there was none */
  #backtrack(): number | undefined {
    for (let candidate = this.#taken.pop(); candidate !== undefined; candidate = this.#taken.pop()) {
      const { position, replaced, isChoice } = candidate;
      const { reads, writes } = must(this.#candidates[position], 'candidate');
      for (const [writeIndex, period] of writes.entries()) {
        period.hasBegun = false;
        period.register.current = replaced[writeIndex];
        period.register.begunBefore = Math.min(period.register.begunBefore, period.position);
      }
      for (const period of reads) period.readers++;
      this.#next[this.#previous[position] ?? 0] = position;
      this.#previous[this.#next[position] ?? 0] = position;
      if (isChoice) return position;
    }
    return undefined;
  }
}

/**
 * The order in which the search tries candidates: by the first end of a transaction that writes or reads one of the versions
 * that the candidate writes.
 */
function rankCandidates(candidates: readonly Candidate[]): Int32Array {
  const deadlines = Float64Array.from(candidates, ({ end, writes }) =>
    writes.reduce((deadline, { firstEnd }) => Math.min(deadline, firstEnd), end),
  );
  const order = Int32Array.from(candidates.keys()).sort(
    (a, b) => (deadlines[a] ?? 0) - (deadlines[b] ?? 0) || a - b,
  );
  const ranks = new Int32Array(candidates.length);
  for (const [rank, position] of order.entries()) ranks[position] = rank;
  return ranks;
}

/**
 * Whether the candidate may be taken too early, so that the search must also try others: if somebody reads what it writes.
 * Otherwise taking it at once prevents nothing.
 */
function isChoice({ writes }: Candidate): boolean {
  return writes.some(({ readers }) => readers > 0);
}

function isPossible({ reads, writes }: Candidate): boolean {
  if (reads.some((period) => period.register.current !== period)) return false;
  return writes.every((period) => {
    const { register, lastCall } = period;
    const readers = register.current?.readers ?? 0;
    if (readers > (reads.some((readPeriod) => readPeriod === register.current) ? 1 : 0)) return false;
    return findNextPeriodEnd(register, period) >= lastCall;
  });
}

/** The earliest `firstEnd` of the other periods that have not begun. They precede everything that is called later. */
function findNextPeriodEnd(register: RegisterPeriods, except: Period): number {
  while (register.periods[register.begunBefore]?.hasBegun === true) register.begunBefore++;
  for (let position = register.begunBefore; position < register.periods.length; position++) {
    const period = register.periods[position];
    if (period !== undefined && !period.hasBegun && period !== except) return period.firstEnd;
  }
  return Number.POSITIVE_INFINITY;
}
