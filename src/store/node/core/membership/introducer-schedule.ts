import { drawBelow, type RandomStream } from '../../../../base/lib/random.ts';
import type { NodeId } from '../../../../base/model/ids.ts';
import { type Ticks, ticks } from '../../../../base/model/time.ts';
import type { CoreSettings } from '../settings.ts';

// These purposes keep the random numbers independent of others from the same stream.
const FIRST_INTRODUCER_DRAW = 2;
const JITTER_DRAW = 3;

/** One join request. */
interface JoinAttempt {
  readonly introducer: NodeId;
  /** How long to wait for a reply before the next attempt. */
  readonly waitTicks: Ticks;
}

/**
 * Decides which introducer (seed node) to send the next join request to, and when to retry. It cycles through
 * the introducers forever, starting at a random one to spread the load.
 *
 * The first pass waits `joinRetryTicks` per attempt. Later passes add a random jitter of up to the same
 * amount, so that joining nodes do not retry in lockstep.
 */
export class IntroducerSchedule {
  readonly #contacts: readonly NodeId[];
  readonly #settings: CoreSettings;
  readonly #random: RandomStream;
  #attemptCount = 0;

  /** @param contacts the distinct nodes to ask, excluding this node */
  constructor(contacts: readonly NodeId[], settings: CoreSettings, random: RandomStream) {
    this.#contacts = contacts;
    this.#settings = settings;
    this.#random = random;
  }

  /** Returns the next attempt, or undefined if there is no node to ask. */
  next(): JoinAttempt | undefined {
    const { length } = this.#contacts;
    const attempt = this.#attemptCount;
    const firstIndex = drawBelow(length, this.#random, { purpose: FIRST_INTRODUCER_DRAW });
    const introducer = this.#contacts[(firstIndex + attempt) % length];
    if (introducer === undefined) return undefined;
    this.#attemptCount += 1;
    return { introducer, waitTicks: this.#getWaitTicks(attempt) };
  }

  #getWaitTicks(attempt: number): Ticks {
    const { joinRetryTicks } = this.#settings;
    if (attempt < this.#contacts.length) return joinRetryTicks;
    const jitter = drawBelow(joinRetryTicks + 1, this.#random, { purpose: JITTER_DRAW, round: attempt });
    return ticks(joinRetryTicks + jitter);
  }
}
