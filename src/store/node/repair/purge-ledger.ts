import type { NodeId } from '../../../base/model/ids.ts';
import { hasCapacity } from '../cache/cache-settings.ts';
import { disguise } from '../durability/disguised-entry.ts';
import type { WriteAheadLog } from '../durability/write-ahead-log.ts';
import type { Effects } from '../effect.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import { mergeHistories, NO_PURGES, type PurgeHistory } from './purge-history.ts';
import { getShortestLife, roundUpDate } from './tombstone-life.ts';

/**
 * Keeps this node's `PurgeHistory`, which travels with the messages of `AntiEntropy`.
 *
 * Invariant: the history of each owner covers a purge before it happens at any owner.
 */
export class PurgeLedger {
  readonly #settings: Settings;
  readonly #view: RingView;
  readonly #log: WriteAheadLog;
  /** It may not be durable yet. */
  history: PurgeHistory;
  /** Whether an owner has sent its history in this epoch. */
  #hasHeardOwner = false;
  /** The nodes that have replied to a comparison in this epoch, and so have this node's history. */
  readonly #informedNodes = new Set<NodeId>();

  constructor(settings: Settings, view: RingView, log: WriteAheadLog) {
    this.#settings = settings;
    this.#view = view;
    this.#log = log;
    this.history = log.state.purgeHistory;
  }

  /** Whether the history covers all purges so far. */
  get isComplete(): boolean {
    const { agreedRing, antiEntropyIntervalTicks } = this.#settings;
    return (
      !agreedRing || antiEntropyIntervalTicks === 0 || this.#hasHeardOwner || this.#isOwner(this.#view.self)
    );
  }

  add(history: PurgeHistory, date: number, effects: Effects): void {
    const merged = mergeHistories(this.history, history, date);
    if (merged === this.history) return;
    this.history = merged;
    this.#log.append(disguise({ kind: 'purge-history', history: merged }), effects);
  }

  /** @param history undefined from a node of 0.14.0, which after this comparison may purge whatever is old enough */
  onCompare(from: NodeId, history: PurgeHistory | undefined, date: number, effects: Effects): void {
    const { hintLifeTicks } = this.#settings;
    const horizon = hintLifeTicks === 0 ? 0 : roundUpDate(date - hintLifeTicks, this.#settings);
    this.add(history ?? { horizon, maxCounter: 0 }, date, effects);
    this.#hasHeardOwner ||= this.#isOwner(from);
  }

  onCompared(from: NodeId, history: PurgeHistory | undefined, date: number, effects: Effects): void {
    if (history !== undefined) this.add(history, date, effects);
    this.#hasHeardOwner ||= this.#isOwner(from);
    this.#informedNodes.add(from);
  }

  onEpochChanged(): void {
    this.#hasHeardOwner = false;
    this.#informedNodes.clear();
  }

  /** Returns the joining nodes that may lack this node's history. */
  listUninformed(): readonly NodeId[] {
    if (this.history === NO_PURGES) return [];
    return this.#view.others.filter((node) => !this.#isOwner(node) && !this.#informedNodes.has(node));
  }

  /** Returns how far a watch may be behind without missing a deletion. */
  getMaxWatchLag(date: number): number {
    const { horizon } = this.history;
    // `TombstoneLimit` announces nothing.
    if (hasCapacity(this.#settings)) return this.#settings.hintLifeTicks || Infinity;
    if (horizon === 0) return Infinity;
    // A horizon that is more recent than any purge can be comes from a clock that was set back since.
    return Math.max(date - horizon - this.#settings.maxClockSkewTicks, getShortestLife(this.#settings));
  }

  #isOwner(node: NodeId): boolean {
    return this.#view.epoch?.owners.some(({ id }) => id === node) === true;
  }
}
