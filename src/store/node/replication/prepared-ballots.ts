import type { Key, NodeId } from '../../../base/model/ids.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import type { Version } from '../../../base/model/version.ts';
import type { TargetIncarnations } from '../core/incarnation.ts';
import type { KeyQuorum } from '../core/ring/key-quorum.ts';

/** A finished phase 1: a majority has promised `ballot` while it held `record`. */
export interface PreparedBallot {
  readonly ballot: Version;
  readonly record: StoredRecord;
  readonly promisedBy: readonly NodeId[];
  readonly keyQuorum: KeyQuorum;
  readonly targets: TargetIncarnations;
  /** The purge of tombstones assumes that no ballot stays in use for long. */
  readonly usableUntil: number;
}

const MAX_BALLOTS = 512;
/** Bounds the memory of the records that are kept here. */
export const MAX_PREPARED_CHARACTERS = 16_384;

/**
 * Ballots that were promised along with an accept, so that the key's next write needs one round trip. To the
 * acceptors, that write is a phase 2 that has been slow. Source: Rystsov, "CASPaxos", 2018 (one-round trip optimization).
 *
 * Invariant: a ballot is taken once, since it must never carry two values.
 */
export class PreparedBallots {
  readonly #ballots = new Map<Key, PreparedBallot>();

  add(prepared: PreparedBallot): void {
    const { key } = prepared.record;
    this.#ballots.set(key, prepared);
    if (this.#ballots.size > MAX_BALLOTS) this.#ballots.delete(this.#ballots.keys().next().value ?? key);
  }

  take(key: Key, now: number): PreparedBallot | undefined {
    const prepared = this.#ballots.get(key);
    this.#ballots.delete(key);
    return prepared !== undefined && now <= prepared.usableUntil ? prepared : undefined;
  }

  /** Saves a round trip that would be refused, once another node has proposed. */
  forget(key: Key): void {
    this.#ballots.delete(key);
  }

  /** Promises count only in the ring in which they were given. */
  clear(): void {
    this.#ballots.clear();
  }
}
