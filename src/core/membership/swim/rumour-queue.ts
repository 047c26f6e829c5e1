/** News of a member, and how often it was sent. */
interface Rumour {
  readonly member: number;
  sentCount: number;
}

/**
 * Rumours that were sent equally often, in order of queueing. An entry is obsolete if its `sentCount` has
 * changed since.
 */
interface Bucket {
  rumours: Rumour[];
  /** How many entries were taken already. */
  takenCount: number;
}

/**
 * Members with news to pass on. Those whose news was sent least often come first, so that a burst of changes
 * does not delay the latest ones.
 * Source: Das, Gupta, Motivala, SWIM, DSN 2002, §4.1.
 */
export class RumourQueue {
  readonly #rumours = new Map<number, Rumour>();
  /** Indexed by how often their rumours were sent. */
  readonly #buckets: Bucket[] = [];

  get isEmpty(): boolean {
    return this.#rumours.size === 0;
  }

  /** Queues news of a member, which replaces earlier news. */
  add(member: number): void {
    const queuedRumour = this.#rumours.get(member);
    if (queuedRumour?.sentCount === 0) return;
    const rumour = queuedRumour ?? { member, sentCount: 0 };
    rumour.sentCount = 0;
    if (queuedRumour === undefined) this.#rumours.set(member, rumour);
    this.#bucket(0).rumours.push(rumour);
  }

  /**
   * Takes the members whose news is sent next.
   * @param copies how many messages will carry it
   * @param limit how often news is sent in all
   */
  take(max: number, copies: number, limit: number): readonly number[] {
    if (this.isEmpty) return [];
    const taken: Rumour[] = [];
    for (let sentCount = 0; sentCount < this.#buckets.length && taken.length < max; sentCount += 1) {
      const bucket = this.#bucket(sentCount);
      for (; bucket.takenCount < bucket.rumours.length && taken.length < max; bucket.takenCount += 1) {
        const rumour = bucket.rumours[bucket.takenCount] as Rumour;
        if (rumour.sentCount !== sentCount) continue;
        taken.push(rumour);
        rumour.sentCount += copies;
      }
      shorten(bucket);
    }
    for (const rumour of taken) {
      if (rumour.sentCount >= limit) this.#rumours.delete(rumour.member);
      else this.#bucket(rumour.sentCount).rumours.push(rumour);
    }
    return taken.map(({ member }) => member);
  }

  #bucket(sent: number): Bucket {
    while (this.#buckets.length <= sent) this.#buckets.push({ rumours: [], takenCount: 0 });
    return this.#buckets[sent] as Bucket;
  }
}

/** Frees the entries that were taken, when they are at least half of the bucket. */
function shorten(bucket: Bucket): void {
  if (2 * bucket.takenCount < bucket.rumours.length) return;
  bucket.rumours = bucket.rumours.slice(bucket.takenCount);
  bucket.takenCount = 0;
}
