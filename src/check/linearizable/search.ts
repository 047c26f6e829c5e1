import { NO_RETURN } from '../history/history.ts';
import { isBlindWrite, isReadOnly, MISMATCH, replacesState } from '../history/verb.ts';
import { IMPOSSIBLE, type Specification } from '../specification/specification.ts';
import { EntryList } from './entry-list.ts';
import { LinearizedSet } from './linearized-set.ts';
import type { SubHistory } from './sub-history.ts';
import { findUnreadWrites } from './unread-writes.ts';
import { ValueSupply } from './value-supply.ts';
import { VisitedPairs } from './visited-pairs.ts';

/** `holds`: linearizable. `broken`: not linearizable. `full`: gave up at the memory limit. */
export type SearchStatus = 'running' | 'holds' | 'broken' | 'full';

export interface SearchLimits {
  /** Maximum cache size in 32-bit words. */
  readonly maxWords: number;
  /**
   * Whether to prune an order as soon as it makes a later operation impossible. Turn this off to make
   * `longestOrder` as long as possible. Defaults to true.
   */
  readonly looksAhead?: boolean;
}

// Bit flags for operations.

/** Does not change the state. */
const READ_ONLY = 1;
/** A blind write with an unknown outcome, which may never have taken effect. */
const DROPPABLE = 2;
/** Succeeded, so every linearization must include it. */
const REQUIRED = 4;
/** A write whose value no operation observes. */
const UNREAD = 8;
/** Sentinel for "no position", "no state" or "no event". */
const NONE = -1;

/**
 * Backtracking search for a linearization: Wing and Gong (1993), with Lowe's cache of visited states (2017).
 * It is resumable, so that `searchRoundRobin` can interleave the searches of many keys.
 *
 * The search walks the list of remaining calls and returns in time order. At a call, it "takes" the operation
 * (appends it to the linearization) if the specification allows it. On reaching the return of an operation
 * that it has not taken, it backtracks. A "position" is an index into the sub-history. An "open" operation
 * never returned. A "blind" write is legal in any state and overwrites it. These rules prune the search:
 *
 * - A read that is legal now is taken greedily and is not a choice point, as it does not change the state.
 * - An open write is never directly followed by a blind write, since it could simply be omitted.
 * - Writes that are never read are taken together, as one choice, just before the next overwrite.
 * - Choices that make a later operation impossible are skipped: those that lose a needed value
 *   (`ValueSupply`), or lead to a state in which no read can succeed (`Specification.unreadableState`).
 * - Identical open operations are taken in call order.
 */
export class Search {
  readonly #subHistory: SubHistory;
  readonly #operationCount: number;
  readonly #specification: Specification;
  readonly #maxWords: number;
  readonly #valueSupply: ValueSupply | undefined;
  readonly #looksAhead: boolean;
  readonly #entries: EntryList;
  readonly #linearized: LinearizedSet;
  readonly #visited: VisitedPairs;
  readonly #flags: Uint8Array;
  /** By position: the operation's bit index in `#linearized`. */
  readonly #bitIndexes: Int32Array;
  /** One state that stands for the result of any unread write. `NONE` if there are no unread writes. */
  #stateAfterUnread = NONE;
  /** The first unread write that can be taken now, or `NONE`. It must precede every other blind write. */
  #nextUnreadWrite = NONE;
  /** By position: the previous identical open operation, or `NONE`. Undefined if no operation is open. */
  readonly #previousIdenticalOpen: Int32Array | undefined;
  /** The current linearization: positions of the taken operations. */
  readonly #stack: Int32Array;
  /** The state before each entry of `#stack`. */
  readonly #stateStack: Int32Array;
  /** A copy of the deepest `#stack` so far. Allocated lazily. */
  #longestStack = new Int32Array(0);
  #longestDepth = 0;
  /** Length of the common prefix of `#longestStack` and `#stack`, which need not be copied again. */
  #sharedDepth = 0;
  #blockingEvent = NONE;
  #depth = 0;
  #state: number;
  /** Number of required operations not yet taken. */
  #remainingRequired = 0;
  /** The `#entries` entry to examine next. */
  #entry: number;
  /** The current phase: true while taking operations greedily, false while trying choices. */
  #isGreedyPhase = true;

  constructor(subHistory: SubHistory, specification: Specification, limits: SearchLimits) {
    const operationCount = subHistory.ids.length;
    this.#subHistory = subHistory;
    this.#operationCount = operationCount;
    this.#specification = specification;
    this.#maxWords = limits.maxWords;
    this.#looksAhead = limits.looksAhead !== false;
    this.#valueSupply =
      this.#looksAhead && specification.stateIsValue
        ? ValueSupply.create(subHistory, specification.initial)
        : undefined;
    // The argument is only a size hint: about one pair for every two operations.
    this.#visited = new VisitedPairs(operationCount >>> 1);
    this.#entries = new EntryList(subHistory);
    this.#flags = new Uint8Array(operationCount);
    this.#bitIndexes = new Int32Array(operationCount);
    this.#stack = new Int32Array(operationCount);
    this.#stateStack = new Int32Array(operationCount);
    this.#linearized = this.#classifyOperations();
    this.#previousIdenticalOpen =
      this.#remainingRequired < operationCount ? findIdenticalOpenOperations(subHistory) : undefined;
    this.#state = specification.initial;
    this.#entry = this.#entries.first;
  }

  /** Runs for at most `steps` more steps. Any result other than `running` is final. */
  run(steps: number): SearchStatus {
    if (this.#remainingRequired === 0) return 'holds';
    if (this.#depth === 0 && this.#recordBlock(this.#valueSupply?.findValueWithoutSource() ?? NONE))
      return 'broken';
    for (let step = 0; step < steps; step++) {
      const entry = this.#entry;
      // The entry of a call equals its position. Higher entries are returns: there are no more calls to try.
      if (entry >= this.#operationCount) {
        if (this.#isGreedyPhase) this.#startChoices();
        else if (!this.#backtrack(entry)) return 'broken';
      } else if (this.#isGreedyPhase) {
        if (this.#takeGreedily(entry) && this.#remainingRequired === 0) return 'holds';
      } else if (this.#tryChoice(entry)) {
        if (this.#remainingRequired === 0) return 'holds';
        if (this.#visited.words > this.#maxWords) return 'full';
      }
    }
    return 'running';
  }

  /** The operation IDs of the longest partial linearization found so far. */
  get longestOrder(): Int32Array {
    this.#saveLongest();
    return this.#longestStack.slice(0, this.#longestDepth).map((position) => this.#idAt(position));
  }

  /**
   * The index of the latest event that blocked the search. If the result is `broken`, the history truncated
   * at this event is already non-linearizable.
   */
  get blockingEvent(): number {
    return this.#blockingEvent;
  }

  /** Cache size in 32-bit words. */
  get cacheWords(): number {
    return this.#visited.words;
  }

  #idAt(position: number): number {
    return this.#subHistory.ids[position] ?? 0;
  }

  #verbAt(position: number): number {
    return this.#subHistory.history.verb[this.#idAt(position)] ?? 0;
  }

  #flagsAt(position: number): number {
    return this.#flags[position] ?? 0;
  }

  /** Fills in `#flags` and `#bitIndexes` for every operation, and returns an empty set of the right size. */
  #classifyOperations(): LinearizedSet {
    const { history, ids, returns } = this.#subHistory;
    const { verb, written } = history;
    const flags = this.#flags;
    const bits = this.#bitIndexes;
    let requiredCount = 0;
    for (let i = 0; i < returns.length; i++) if (returns[i] !== NO_RETURN) requiredCount++;
    const linearized = new LinearizedSet(requiredCount, ids.length - requiredCount);
    const supply = this.#valueSupply;
    // A `ValueSupply` already knows the unread writes. Without one, find them separately.
    const unread =
      this.#specification.stateIsValue && supply === undefined
        ? findUnreadWrites(this.#subHistory)
        : undefined;
    let requiredBit = 0;
    let optionalBit = linearized.optionalStart;
    for (let i = 0; i < ids.length; i++) {
      const id = ids[i] ?? 0;
      const code = verb[id] ?? 0;
      if (returns[i] === NO_RETURN) {
        bits[i] = optionalBit++;
        flags[i] = this.#specification.writesReplaceState && isBlindWrite(code) ? DROPPABLE : 0;
        continue;
      }
      bits[i] = requiredBit++;
      flags[i] = REQUIRED | (isReadOnly(code) ? READ_ONLY : 0);
      if (unread?.[i] !== 1 && supply?.isUnreadWrite(i) !== true) continue;
      flags[i] = REQUIRED | UNREAD;
      this.#stateAfterUnread = written[id] ?? NONE;
    }
    this.#remainingRequired = requiredCount;
    return linearized;
  }

  /**
   * Takes the operation if doing so cannot be wrong: a read that is legal now, or an unread write that
   * follows another unread write. Returns whether it was taken.
   */
  #takeGreedily(position: number): boolean {
    const flags = this.#flagsAt(position);
    const isSafe =
      (flags & READ_ONLY) !== 0
        ? this.#specification.step(this.#state, this.#idAt(position)) !== IMPOSSIBLE
        : (flags & UNREAD) !== 0 && (this.#flagsOfLast() & UNREAD) !== 0;
    if (isSafe) {
      this.#linearized.add(this.#bitIndexes[position] ?? 0);
      this.#entry = this.#push(position, this.#state);
      return true;
    }
    this.#entry = this.#entries.next[position] ?? 0;
    return false;
  }

  /** Returns the flags of the most recently taken operation, or 0 if there is none. */
  #flagsOfLast(): number {
    return this.#depth === 0 ? 0 : this.#flagsAt(this.#stack[this.#depth - 1] ?? 0);
  }

  /** Ends the greedy phase and rewinds the list to try the operations that change the state. */
  #startChoices(): void {
    this.#isGreedyPhase = false;
    this.#entry = this.#entries.first;
    this.#nextUnreadWrite = this.#findUnreadWrite();
  }

  /** Returns the first unread write that can be taken, or `NONE`. After one, all are taken greedily. */
  #findUnreadWrite(): number {
    if (this.#stateAfterUnread === NONE || (this.#flagsOfLast() & UNREAD) !== 0) return NONE;
    for (
      let entry = this.#entries.first;
      entry < this.#operationCount;
      entry = this.#entries.next[entry] ?? 0
    )
      if ((this.#flagsAt(entry) & UNREAD) !== 0) return entry;
    return NONE;
  }

  /** Takes the operation if it is legal and leads to an unvisited state. Returns whether it was taken. */
  #tryChoice(position: number): boolean {
    const nextState = this.#mayTake(position) ? this.#stateAfter(position) : IMPOSSIBLE;
    if (nextState !== IMPOSSIBLE && !this.#recordBlock(this.#findBlockedEvent(position, nextState))) {
      const bit = this.#bitIndexes[position] ?? 0;
      // The cache tells apart states reached by a droppable write, because that restricts the next step.
      const cachedState = nextState * 2 + ((this.#flagsAt(position) & DROPPABLE) === 0 ? 0 : 1);
      this.#linearized.add(bit);
      if (this.#visited.add(this.#linearized, cachedState)) {
        this.#push(position, nextState);
        this.#isGreedyPhase = true;
        this.#entry = this.#entries.first;
        return true;
      }
      this.#linearized.delete(bit);
    }
    this.#entry = this.#entries.next[position] ?? 0;
    return false;
  }

  #stateAfter(position: number): number {
    if ((this.#flagsAt(position) & UNREAD) !== 0) return this.#stateAfterUnread;
    return this.#specification.step(this.#state, this.#idAt(position));
  }

  /** Applies the ordering rules from the class comment: is the operation worth trying now? */
  #mayTake(position: number): boolean {
    // Reads are taken in the greedy phase only.
    if ((this.#flagsAt(position) & READ_ONLY) !== 0) return false;
    const identical = this.#previousIdenticalOpen?.[position] ?? NONE;
    if (identical !== NONE && !this.#linearized.has(this.#bitIndexes[identical] ?? 0)) return false;
    if (this.#nextUnreadWrite === NONE && (this.#flagsOfLast() & DROPPABLE) === 0) return true;
    // An unread write is waiting, or the last operation was an open write: no other blind write may follow.
    return position === this.#nextUnreadWrite || !isBlindWrite(this.#verbAt(position));
  }

  /** Records that the event with this index blocks the search. Returns false if it is `NONE`. */
  #recordBlock(eventIndex: number): boolean {
    if (eventIndex > this.#blockingEvent) this.#blockingEvent = eventIndex;
    return eventIndex !== NONE;
  }

  /** Returns the index of an event that taking the operation would make impossible, or `NONE`. */
  #findBlockedEvent(position: number, nextState: number): number {
    const eventIndex = this.#valueSupply?.findLostValue(position) ?? NONE;
    if (eventIndex !== NONE || !this.#looksAhead) return eventIndex;
    return nextState === this.#specification.unreadableState ? this.#findReadBeforeOverwrite() : NONE;
  }

  /** Returns the return time of a read that ends before any overwrite is called, or `NONE`. */
  #findReadBeforeOverwrite(): number {
    for (
      let entry = this.#entries.first;
      entry !== this.#entries.sentinel;
      entry = this.#entries.next[entry] ?? 0
    ) {
      const isCall = entry < this.#operationCount;
      const position = isCall ? entry : entry - this.#operationCount;
      const verb = this.#verbAt(position);
      if (isCall && replacesState(verb)) break;
      // A refused compare-and-set is read-only too, but it is legal in the unreadable state.
      if (!isCall && isReadOnly(verb) && verb !== MISMATCH) return this.#subHistory.returns[position] ?? NONE;
    }
    return NONE;
  }

  /** Takes the operation and moves to `state`. Returns the list entry after its call. */
  #push(position: number, state: number): number {
    this.#stack[this.#depth] = position;
    this.#stateStack[this.#depth] = this.#state;
    this.#depth++;
    this.#valueSupply?.take(position);
    this.#state = state;
    if (this.#flagsAt(position) & REQUIRED) this.#remainingRequired--;
    return this.#entries.remove(position);
  }

  /** Undoes the last choice and the greedy steps after it. Returns false if no choice is left to undo. */
  #backtrack(entry: number): boolean {
    this.#recordBlock(this.#subHistory.returns[entry - this.#operationCount] ?? NONE);
    this.#saveLongest();
    while (this.#depth > 0) {
      const position = this.#stack[--this.#depth] ?? 0;
      const flags = this.#flagsAt(position);
      this.#state = this.#stateStack[this.#depth] ?? 0;
      this.#linearized.delete(this.#bitIndexes[position] ?? 0);
      this.#valueSupply?.undo(position);
      this.#entries.restore(position);
      if (flags & REQUIRED) this.#remainingRequired++;
      if (this.#depth < this.#sharedDepth) this.#sharedDepth = this.#depth;
      // Greedy steps are not choice points, so keep unwinding.
      if (flags & READ_ONLY || (flags & UNREAD && this.#flagsOfLast() & UNREAD)) continue;
      this.#entry = this.#entries.next[position] ?? 0;
      this.#nextUnreadWrite = this.#findUnreadWrite();
      return true;
    }
    return false;
  }

  #saveLongest(): void {
    if (this.#depth <= this.#longestDepth) return;
    if (this.#longestStack.length === 0) this.#longestStack = new Int32Array(this.#operationCount);
    this.#longestStack.set(this.#stack.subarray(this.#sharedDepth, this.#depth), this.#sharedDepth);
    this.#longestDepth = this.#depth;
    this.#sharedDepth = this.#depth;
  }
}

/** Returns, by position, each open operation's previous identical open operation, or `NONE`. */
function findIdenticalOpenOperations({ history, ids, returns }: SubHistory): Int32Array {
  const { key, verb, observed, written } = history;
  const previousIdentical = new Int32Array(ids.length).fill(NONE);
  const latestByOperation = new Map<string, number>();
  for (const [i, id] of ids.entries()) {
    if (returns[i] !== NO_RETURN) continue;
    const signature = `${key[id]} ${verb[id]} ${observed[id]} ${written[id]}`;
    previousIdentical[i] = latestByOperation.get(signature) ?? NONE;
    latestByOperation.set(signature, i);
  }
  return previousIdentical;
}
