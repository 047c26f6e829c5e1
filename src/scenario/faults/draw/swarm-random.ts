import { Dice, openStream } from '../../../base/lib/random.ts';

export type Range = { readonly min: number; readonly max: number };

/**
 * The source of randomness for a swarm (a randomly generated scenario). Each choice has a name and its own
 * seeded stream, so adding a choice never changes the others, and the same name always gives the same result.
 */
export class SwarmRandom {
  readonly #seed: number;
  readonly #prefix: string;

  /** @param prefix prepended to all names; empty or ending in a slash */
  constructor(seed: number, prefix = '') {
    this.#seed = seed;
    this.#prefix = prefix;
  }

  /** Returns a source whose names are scoped under `part`. */
  forPart(part: string): SwarmRandom {
    return new SwarmRandom(this.#seed, `${this.#prefix}${part}/`);
  }

  /** Returns a fresh generator for the named choice. */
  dice(name: string): Dice {
    return new Dice(openStream(this.#seed, `swarm/${this.#prefix}${name}`));
  }

  /** Returns a uniform integer from `min` to `max`, inclusive. */
  integer(name: string, { min, max }: Range): number {
    return min + this.dice(name).below(max - min + 1);
  }

  pick<T>(name: string, items: readonly T[]): T {
    return this.dice(name).pick(items);
  }

  shuffle<T>(name: string, items: readonly T[]): readonly T[] {
    const dice = this.dice(name);
    const rest = [...items];
    return items.flatMap(() => rest.splice(dice.below(rest.length), 1));
  }

  coin(name: string): boolean {
    return this.dice(name).below(2) === 1;
  }
}
