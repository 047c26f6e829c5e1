/** A pending update about a member, and the number of times it has been sent. */
interface Rumour {
  readonly member: number;
  sentCount: number;
}

/**
 * A FIFO queue of the rumours with one particular `sentCount`. Entries whose count has since changed are
 * stale, and are skipped.
 */
interface Bucket {
  rumours: Rumour[];
  /** The number of entries consumed from the front. */
  takenCount: number;
}

/**
 * SWIM's broadcast queue: the members whose updates still need to be gossiped. The updates sent least often
 * come first, so that a burst of changes does not delay the newest ones.
 * Source: Das, Gupta and Motivala, SWIM, DSN 2002, §4.1.
 */
export class RumourQueue {
  readonly #rumours = new Map<number, Rumour>();
  /** Indexed by `sentCount`. */
  readonly #buckets: Bucket[] = [];

  get isEmpty(): boolean {
    return this.#rumours.size === 0;
  }

  /** Queues an update about a member. If one is already queued, its count starts over. */
  add(member: number): void {
    const queuedRumour = this.#rumours.get(member);
    if (queuedRumour?.sentCount === 0) return;
    const rumour = queuedRumour ?? { member, sentCount: 0 };
    rumour.sentCount = 0;
    if (queuedRumour === undefined) this.#rumours.set(member, rumour);
    this.#getBucket(0).rumours.push(rumour);
  }

  /**
   * Returns up to `maxMembers` members whose updates to send next, and counts them as sent.
   * @param messageCount the number of messages that will carry the updates
   * @param maxSends an update leaves the queue once it has been sent this many times
   */
  take(maxMembers: number, messageCount: number, maxSends: number): readonly number[] {
    if (this.isEmpty) return [];
    const takenRumours: Rumour[] = [];
    for (let sentCount = 0; sentCount < this.#buckets.length; sentCount += 1) {
      if (takenRumours.length >= maxMembers) break;
      const bucket = this.#getBucket(sentCount);
      while (bucket.takenCount < bucket.rumours.length && takenRumours.length < maxMembers) {
        const rumour = bucket.rumours[bucket.takenCount] as Rumour;
        bucket.takenCount += 1;
        const isStale = rumour.sentCount !== sentCount;
        if (isStale) continue;
        takenRumours.push(rumour);
        rumour.sentCount += messageCount;
      }
      compactBucket(bucket);
    }
    // Requeue only now, or the loop above could take the same rumour again from a later bucket.
    for (const rumour of takenRumours) {
      if (rumour.sentCount >= maxSends) this.#rumours.delete(rumour.member);
      else this.#getBucket(rumour.sentCount).rumours.push(rumour);
    }
    return takenRumours.map(({ member }) => member);
  }

  #getBucket(sentCount: number): Bucket {
    while (this.#buckets.length <= sentCount) this.#buckets.push({ rumours: [], takenCount: 0 });
    return this.#buckets[sentCount] as Bucket;
  }
}

/** Drops the consumed entries once they make up half of the bucket. */
function compactBucket(bucket: Bucket): void {
  if (2 * bucket.takenCount < bucket.rumours.length) return;
  bucket.rumours = bucket.rumours.slice(bucket.takenCount);
  bucket.takenCount = 0;
}
