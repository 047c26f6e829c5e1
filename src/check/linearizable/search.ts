import { NO_RETURN } from '../history/history.ts';
import { isBlindWrite, isReadOnly, replacesState } from '../history/verb.ts';
import type { Specification } from '../specification/specification.ts';
import { IMPOSSIBLE } from '../specification/specification.ts';
import { EntryList } from './entry-list.ts';
import { LinearizedSet } from './linearized-set.ts';
import type { SubHistory } from './sub-history.ts';
import { findUnreadWrites } from './unread-writes.ts';
import { ValueSupply } from './value-supply.ts';
import { VisitedPairs } from './visited-pairs.ts';

/** The result so far. `full`: the cache has reached `maxWords`, so the search ends without a verdict. */
export type SearchState = 'running' | 'holds' | 'broken' | 'full';

export interface SearchLimits {
  /** Maximum size of the cache, in words of four bytes. */
  readonly maxWords: number;
  /**
   * Whether to abandon an order as soon as it makes a later operation impossible. If false, it is abandoned only at that
   * operation, so that `longest` is as long as possible. Default: true.
   */
  readonly looksAhead?: boolean;
}

/** Flags of operations, one bit each: an operation that does not change the state. */
const READ_ONLY = 1;
/** A write with an unknown result, which may be left out. */
const DROPPABLE = 2;
/** The operation succeeded, so it must be taken. */
const REQUIRED = 4;
/** A write whose value no operation observes. */
const UNREAD = 8;
/** Stands for no position, state or event. */
const NONE = -1;

/**
 * The search of Wing and Gong (1993) with Lowe's cache of visited pairs (2017), in slices of steps so that
 * searches of many keys can take turns. It tries the calls before the first open return, takes an operation if
 * the model allows it, and backtracks at the return of an operation that was not taken. It avoids some
 * attempts:
 *
 * - A read that is possible now is taken at once and never undone by itself: reads change nothing, so any
 *   linearization from here remains one if the read is moved to its front.
 * - An open write that the next operation overwrites (`Specification.writesReplaceState`) can be left out.
 * - A write whose value is never read is harmless directly before another write, as early as possible. So
 *   before a value is overwritten, all possible writes of this kind are taken, and count as one choice.
 * - Choices that make a later operation impossible: see `ValueSupply` and `Specification.unreadableState`.
 * - Of two equal open operations, the one that was called first is taken first.
 */
export class Search {
  readonly #subHistory: SubHistory;
  readonly #specification: Specification;
  readonly #maxWords: number;
  readonly #valueSupply: ValueSupply | undefined;
  readonly #looksAhead: boolean;
  readonly #list: EntryList;
  readonly #linearized: LinearizedSet;
  readonly #visited: VisitedPairs;
  readonly #flags: Uint8Array;
  /** Indexed by position: the bit of the operation in the set of linearized ones. */
  readonly #bit: Int32Array;
  /** The state after unread writes, whichever was last; `NONE` if there are none or the model cannot tell. */
  #stateAfterUnread = NONE;
  /** The first unread write that is possible now and must come before any other write, or `NONE`. */
  #nextUnreadWrite = NONE;
  /**
   * For each open operation, the position of an equal one that was called before, or `NONE`; undefined if all
   * have returned.
   */
  readonly #equalOpen: Int32Array | undefined;
  /** Positions of the taken operations, and the states before them. */
  readonly #stack: Int32Array;
  readonly #stackState: Int32Array;
  /** Created when it is first needed, which is rare. */
  #longestStack = new Int32Array(0);
  #longestDepth = 0;
  /** Below this depth `#longestStack` and `#stack` are equal. */
  #sharedDepth = 0;
  /** The latest event that no linearization got past. */
  #furthest = NONE;
  #depth = 0;
  #state: number;
  /** Number of required operations that are not taken. */
  #remaining = 0;
  /** The entry that is examined next. */
  #entry: number;
  /** Whether the search takes operations that are certainly right, before it tries choices. */
  #isTakingCertain = true;

  constructor(subHistory: SubHistory, specification: Specification, limits: SearchLimits) {
    const operationCount = subHistory.ids.length;
    this.#subHistory = subHistory;
    this.#specification = specification;
    this.#maxWords = limits.maxWords;
    this.#looksAhead = limits.looksAhead !== false;
    this.#valueSupply =
      this.#looksAhead && specification.stateIsValue
        ? ValueSupply.create(subHistory, specification.initial)
        : undefined;
    // An estimate, since the table grows as needed.
    this.#visited = new VisitedPairs(operationCount >>> 1);
    this.#list = new EntryList(subHistory);
    this.#flags = new Uint8Array(operationCount);
    this.#bit = new Int32Array(operationCount);
    this.#stack = new Int32Array(operationCount);
    this.#stackState = new Int32Array(operationCount);
    this.#linearized = this.#classifyOperations();
    this.#equalOpen = this.#remaining < operationCount ? findEqualOpenOperations(subHistory) : undefined;
    this.#state = specification.initial;
    this.#entry = this.#list.first;
  }

  /** Continues for about this many steps. The result is final unless it is `running`. */
  run(steps: number): SearchState {
    if (this.#remaining === 0) return 'holds';
    if (this.#depth === 0 && this.#hasValueWithoutSource()) return 'broken';
    for (let step = 0; step < steps; step++) {
      const position = this.#entry;
      if (position >= this.#stack.length) {
        if (this.#isTakingCertain) this.#startChoices();
        else if (!this.#backtrack(position)) return 'broken';
      } else if (this.#isTakingCertain) {
        if (!this.#takeIfCertain(position)) continue;
        if (this.#remaining === 0) return 'holds';
      } else if (this.#tryChoice(position)) {
        if (this.#remaining === 0) return 'holds';
        if (this.#visited.words > this.#maxWords) return 'full';
      }
    }
    return 'running';
  }

  /** Operations in the order of the longest linearization found so far. */
  get longest(): Int32Array {
    this.#saveLongest();
    return this.#longestStack
      .slice(0, this.#longestDepth)
      .map((position) => this.#subHistory.ids[position] ?? 0);
  }

  /**
   * The latest event that no linearization got past. If the history is not linearizable, neither is its part up
   * to here.
   */
  get furthest(): number {
    return this.#furthest;
  }

  /** Memory of the visited pairs. Unit: words of four bytes. */
  get words(): number {
    return this.#visited.words;
  }

  /** Assigns bits to operations, and determines the properties of each. */
  #classifyOperations(): LinearizedSet {
    const { history, ids, returns } = this.#subHistory;
    const { verb, written } = history;
    const flags = this.#flags;
    const bits = this.#bit;
    let required = 0;
    for (let i = 0; i < returns.length; i++) if (returns[i] !== NO_RETURN) required++;
    const linearized = new LinearizedSet(required, ids.length - required);
    const supply = this.#valueSupply;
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
    this.#remaining = required;
    return linearized;
  }

  /**
   * Takes the operation if that is always right: a read that is possible now, or an unread write after another.
   */
  #takeIfCertain(position: number): boolean {
    const flags = this.#flags[position] ?? 0;
    const isCertain =
      (flags & READ_ONLY) !== 0
        ? this.#specification.step(this.#state, this.#subHistory.ids[position] ?? 0) !== IMPOSSIBLE
        : (flags & UNREAD) !== 0 && (this.#flagsOfLast() & UNREAD) !== 0;
    if (isCertain) {
      this.#linearized.add(this.#bit[position] ?? 0);
      this.#entry = this.#push(position, this.#state);
      return true;
    }
    this.#entry = this.#list.next[position] ?? 0;
    return false;
  }

  /** Flags of the last operation. */
  #flagsOfLast(): number {
    return this.#depth === 0 ? 0 : (this.#flags[this.#stack[this.#depth - 1] ?? 0] ?? 0);
  }

  /** All reads are taken: now tries the operations that change the state. */
  #startChoices(): void {
    this.#isTakingCertain = false;
    this.#entry = this.#list.first;
    this.#nextUnreadWrite = this.#findUnreadWrite();
  }

  #findUnreadWrite(): number {
    if (this.#stateAfterUnread === NONE || (this.#flagsOfLast() & UNREAD) !== 0) return NONE;
    const operationCount = this.#stack.length;
    for (
      let entry = this.#list.first;
      entry < operationCount;
      entry = this.#list.next[entry] ?? operationCount
    ) {
      if (((this.#flags[entry] ?? 0) & UNREAD) !== 0) return entry;
    }
    return NONE;
  }

  /** Takes the operation if it is possible, and the search has not yet visited the operations and state that result. */
  #tryChoice(position: number): boolean {
    const nextState = this.#mayTake(position) ? this.#stateAfter(position) : IMPOSSIBLE;
    if (nextState !== IMPOSSIBLE && !this.#preventsLaterOperation(position, nextState)) {
      const bit = this.#bit[position] ?? 0;
      // 0 or 1, since DROPPABLE is the second bit. It is stored with the state, as it restricts the next operation.
      const isDroppable = ((this.#flags[position] ?? 0) & DROPPABLE) >>> 1;
      this.#linearized.add(bit);
      if (this.#visited.add(this.#linearized, nextState * 2 + isDroppable)) {
        this.#push(position, nextState);
        this.#isTakingCertain = true;
        this.#entry = this.#list.first;
        return true;
      }
      this.#linearized.delete(bit);
    }
    this.#entry = this.#list.next[position] ?? 0;
    return false;
  }

  #stateAfter(position: number): number {
    if (((this.#flags[position] ?? 0) & UNREAD) !== 0) return this.#stateAfterUnread;
    return this.#specification.step(this.#state, this.#subHistory.ids[position] ?? 0);
  }

  #mayTake(position: number): boolean {
    const flags = this.#flags[position] ?? 0;
    if ((flags & READ_ONLY) !== 0) return false;
    const equal = this.#equalOpen?.[position] ?? NONE;
    if (equal !== NONE && !this.#linearized.has(this.#bit[equal] ?? 0)) return false;
    if (this.#nextUnreadWrite === NONE && (this.#flagsOfLast() & DROPPABLE) === 0) return true;
    return (
      position === this.#nextUnreadWrite ||
      !isBlindWrite(this.#subHistory.history.verb[this.#subHistory.ids[position] ?? 0] ?? 0)
    );
  }

  /** Whether a required value was never stored, so that no order is possible. */
  #hasValueWithoutSource(): boolean {
    const eventPosition = this.#valueSupply?.findValueWithoutSource() ?? NONE;
    if (eventPosition > this.#furthest) this.#furthest = eventPosition;
    return eventPosition !== NONE;
  }

  /** Whether taking the operation would make a later one impossible. */
  #preventsLaterOperation(position: number, nextState: number): boolean {
    const eventPosition = this.#valueSupply?.findLostValue(position) ?? NONE;
    if (eventPosition > this.#furthest) this.#furthest = eventPosition;
    return (
      eventPosition !== NONE ||
      (this.#looksAhead &&
        nextState === this.#specification.unreadableState &&
        !this.#canLeaveUnreadableState())
    );
  }

  /** Whether an operation can end the unreadable state before a completed read has returned. */
  #canLeaveUnreadableState(): boolean {
    const operationCount = this.#stack.length;
    let entry = this.#list.first;
    for (; entry < this.#list.end; entry = this.#list.next[entry] ?? 0) {
      // The list holds calls and returns: the return of the operation at position p is entry `operationCount + p`.
      const position = entry < operationCount ? entry : entry - operationCount;
      const verb = this.#subHistory.history.verb[this.#subHistory.ids[position] ?? 0] ?? 0;
      if (entry < operationCount && replacesState(verb)) return true;
      if (entry < operationCount || !isReadOnly(verb)) continue;
      this.#furthest = Math.max(this.#furthest, this.#subHistory.returns[position] ?? NONE);
      return false;
    }
    return true;
  }

  #push(position: number, state: number): number {
    this.#stack[this.#depth] = position;
    this.#stackState[this.#depth] = this.#state;
    this.#depth++;
    this.#valueSupply?.take(position);
    this.#state = state;
    if ((this.#flags[position] ?? 0) & REQUIRED) this.#remaining--;
    return this.#list.remove(position);
  }

  /** Undoes the last choice, and the reads after it. False if there was none. */
  #backtrack(entry: number): boolean {
    const blocking = this.#subHistory.returns[entry - this.#stack.length] ?? NONE;
    if (blocking > this.#furthest) this.#furthest = blocking;
    this.#saveLongest();
    while (this.#depth > 0) {
      const position = this.#stack[--this.#depth] ?? 0;
      const flags = this.#flags[position] ?? 0;
      this.#state = this.#stackState[this.#depth] ?? 0;
      this.#linearized.delete(this.#bit[position] ?? 0);
      this.#valueSupply?.undo(position);
      this.#list.restore(position);
      if (flags & REQUIRED) this.#remaining++;
      if (this.#depth < this.#sharedDepth) this.#sharedDepth = this.#depth;
      if (flags & READ_ONLY || (flags & UNREAD && this.#flagsOfLast() & UNREAD)) continue;
      this.#entry = this.#list.next[position] ?? 0;
      this.#nextUnreadWrite = this.#findUnreadWrite();
      return true;
    }
    return false;
  }

  #saveLongest(): void {
    if (this.#depth <= this.#longestDepth) return;
    if (this.#longestStack.length === 0) this.#longestStack = new Int32Array(this.#stack.length);
    this.#longestStack.set(this.#stack.subarray(this.#sharedDepth, this.#depth), this.#sharedDepth);
    this.#longestDepth = this.#depth;
    this.#sharedDepth = this.#depth;
  }
}

/** For each open operation, an equal one that was called before. */
function findEqualOpenOperations({ history, ids, returns }: SubHistory): Int32Array {
  const { key, verb, observed, written } = history;
  const equalBefore = new Int32Array(ids.length).fill(NONE);
  const latestByOperation = new Map<string, number>();
  for (const [i, id] of ids.entries()) {
    if (returns[i] !== NO_RETURN) continue;
    const name = `${key[id]} ${verb[id]} ${observed[id]} ${written[id]}`;
    equalBefore[i] = latestByOperation.get(name) ?? NONE;
    latestByOperation.set(name, i);
  }
  return equalBefore;
}
