import {
  FIRST_SWARM_ACT_NUMBER,
  NUMBERS_PER_ENTRY,
  numberActs,
} from '../../scenario/faults/expansion/expansion.ts';
import type { Act, CrashAtAct, UnnumberedAct } from '../../sim/acts/act.ts';

/** The acts that a run has chosen. Their numbers follow those of the planned acts, as they themselves do within a tick. */
export class ActLog {
  readonly acts: Act[] = [];
  /** These have had no effect, and are not saved. */
  readonly idle = new Set<Act>();
  readonly #firstNumber: number;
  #waiting: Act[] = [];

  constructor(planned: readonly Act[]) {
    const least = FIRST_SWARM_ACT_NUMBER + 200 * NUMBERS_PER_ENTRY;
    this.#firstNumber = planned.reduce(
      (first, { number }) => Math.max(first, number + NUMBERS_PER_ENTRY),
      least,
    );
  }

  get nextNumber(): number {
    return this.#firstNumber + this.acts.length * NUMBERS_PER_ENTRY;
  }

  /** Takes the acts of one entry. */
  add(...unnumbered: readonly UnnumberedAct[]): readonly Act[] {
    const acts = numberActs(unnumbered, this.nextNumber);
    this.acts.push(...acts);
    this.#waiting.push(...acts);
    return acts;
  }

  /** Saves another act with the same effect in its place. */
  replace(act: Act, saved: Act): void {
    this.acts[this.acts.indexOf(act)] = saved;
  }

  /** Ends the wait of a crash whose points no host has reached, by replacing it with one that has none. */
  cancel(act: CrashAtAct, at: number): void {
    for (const one of [act, ...this.add({ ...act, at, points: [] })]) this.idle.add(one);
  }

  takeDue(tick: number): readonly Act[] {
    const due = this.#waiting.filter(({ at }) => at === tick);
    if (due.length > 0) this.#waiting = this.#waiting.filter(({ at }) => at > tick);
    return due;
  }
}
