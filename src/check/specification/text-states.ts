import { compareText } from '../../lib/order.ts';
import type { History } from '../history/history.ts';
import { ABSENT } from '../history/value-table.ts';
import { verbCode } from '../history/verb.ts';
import { IMPOSSIBLE } from './specification.ts';

/**
 * States of texts that appends extend. A text that is not a prefix of any observed text of its key can never be read,
 * whatever is appended. All such texts share the one state `unreadableState`, so that the search need not try
 * orders of appends which no read distinguishes.
 */
export class TextStates {
  readonly #history: History;
  /** Number of values in the history. Smaller states are values of the history; from this number on, texts of `#texts`. */
  readonly #valueCount: number;
  readonly #numbers = new Map<string, number>();
  readonly #texts: string[] = [];
  readonly #steps = new Map<number, Map<number, number>>();
  readonly #observed = new Map<number, readonly string[]>();
  readonly unreadableState: number;

  constructor(history: History) {
    this.#history = history;
    this.#valueCount = history.values.size;
    this.unreadableState = this.#valueCount;
    // Takes the place of the unreadable state, which has no text.
    this.#texts.push('');
  }

  /** The state of `key` after the text numbered `suffix` is appended. Results are cached. */
  append(key: number, state: number, suffix: number): number {
    if (state === this.unreadableState) return state;
    let steps = this.#steps.get(key);
    if (steps === undefined) {
      steps = new Map();
      this.#steps.set(key, steps);
    }
    const pair = state * this.#valueCount + suffix;
    const knownNext = steps.get(pair);
    if (knownNext !== undefined) return knownNext;
    const next = this.#computeAppend(key, state, suffix);
    steps.set(pair, next);
    return next;
  }

  #computeAppend(key: number, state: number, suffix: number): number {
    const previousText = this.#getText(state);
    const appendedText = this.#getText(suffix);
    if (previousText === undefined || appendedText === undefined) return IMPOSSIBLE;
    const text = previousText + appendedText;
    return this.#isObservedPrefix(key, text) ? this.#findOrAddState(text) : this.unreadableState;
  }

  #getText(state: number): string | undefined {
    if (state === ABSENT) return '';
    const value =
      state < this.#valueCount ? this.#history.values.at(state) : this.#texts[state - this.#valueCount];
    return typeof value === 'string' ? value : undefined;
  }

  #findOrAddState(text: string): number {
    const historyValue = this.#history.values.find(text);
    if (historyValue !== ABSENT) return historyValue;
    const knownNumber = this.#numbers.get(text);
    if (knownNumber !== undefined) return knownNumber;
    const number = this.#valueCount + this.#texts.push(text) - 1;
    this.#numbers.set(text, number);
    return number;
  }

  /**
   * Whether the text is a prefix of an observed text of the key. In sorted order, all texts with this prefix follow
   * it directly, so it is sufficient to compare the first one that is not smaller.
   */
  #isObservedPrefix(key: number, text: string): boolean {
    const observed = this.#listObservedTexts(key);
    let low = 0;
    let high = observed.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (compareText(observed[middle] ?? '', text) < 0) low = middle + 1;
      else high = middle;
    }
    return observed[low]?.startsWith(text) ?? false;
  }

  #listObservedTexts(key: number): readonly string[] {
    const knownTexts = this.#observed.get(key);
    if (knownTexts !== undefined) return knownTexts;
    const { size, verb, observed, values } = this.#history;
    const texts = new Set<string>();
    for (let id = 0; id < size; id++) {
      if (this.#history.key[id] !== key || verb[id] !== verbCode.get) continue;
      const text = values.at(observed[id] ?? ABSENT);
      if (typeof text === 'string') texts.add(text);
    }
    const sorted = [...texts].sort(compareText);
    this.#observed.set(key, sorted);
    return sorted;
  }
}
