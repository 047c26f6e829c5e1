import type { RandomStream } from '../../lib/random.ts';
import { draw, scale } from '../../lib/random.ts';
import type { NodeId } from '../ids.ts';
import type { Settings } from '../settings.ts';
import type { Ticks } from '../time.ts';
import { ticks } from '../time.ts';

/** Coordinates that distinguish these random numbers from others in the stream of the node. */
const FIRST_INTRODUCER_DRAW = 2;
const WAIT_DRAW = 3;

/** One request for admission. */
interface JoinAttempt {
  readonly introducer: NodeId;
  /** How long to wait before the next attempt. */
  readonly wait: Ticks;
}

/**
 * Decides which introducer a node asks for admission, and how long it waits for the reply. It asks all of them in turn,
 * without end. The first one is random, so that many new nodes spread over all introducers.
 *
 * Until each was asked once, the wait is `joinRetryTicks`. Later it is random, between that and twice as much, so that
 * nodes that asked at the same time do not do so again.
 */
export class IntroducerSchedule {
  readonly #contacts: readonly NodeId[];
  readonly #settings: Settings;
  readonly #random: RandomStream;
  #attempt = 0;

  /** @param contacts distinct, without the node itself */
  constructor(contacts: readonly NodeId[], settings: Settings, random: RandomStream) {
    this.#contacts = contacts;
    this.#settings = settings;
    this.#random = random;
  }

  /** Undefined if there is no introducer to ask. */
  next(): JoinAttempt | undefined {
    const { length } = this.#contacts;
    const attempt = this.#attempt;
    const first = scale(draw(this.#random, 0, 0, FIRST_INTRODUCER_DRAW, 0), length);
    const introducer = this.#contacts[(first + attempt) % length];
    if (introducer === undefined) return undefined;
    this.#attempt += 1;
    return { introducer, wait: this.#wait(attempt) };
  }

  #wait(attempt: number): Ticks {
    const { joinRetryTicks } = this.#settings;
    if (attempt < this.#contacts.length) return joinRetryTicks;
    return ticks(joinRetryTicks + scale(draw(this.#random, attempt, 0, WAIT_DRAW, 0), joinRetryTicks + 1));
  }
}
