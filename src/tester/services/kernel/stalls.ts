import type { Dice } from '../../../base/lib/random.ts';

/** A stall takes from 4 to 63 ms, and each doubling is equally likely. */
const FLOORS_MS = [4, 8, 16, 32];
/** A run stalls one in this many messages. */
const RARITIES = [3, 8, 32];
const STALLS_PER_PROCESS_STALL = 4;

/**
 * Computing takes no simulated time, so nothing would ever be late but packets. Stalls stand in for slow queries,
 * garbage collection and busy processors: a message is read late, or the process that gets it stands still.
 */
export class Stalls {
  readonly #dice: Dice;
  readonly #rarity: number;

  constructor(dice: Dice) {
    this.#dice = dice;
    this.#rarity = dice.pick(RARITIES);
  }

  /** Called before the first read of each message. */
  draw(): { readonly ms: number; readonly isOfProcess: boolean } | undefined {
    const dice = this.#dice;
    if (dice.below(this.#rarity) > 0) return undefined;
    const floorMs = dice.pick(FLOORS_MS);
    return { ms: floorMs + dice.below(floorMs), isOfProcess: dice.below(STALLS_PER_PROCESS_STALL) === 0 };
  }
}
