import type { NodeId } from '../../../base/model/ids.ts';
import { type Ticks, ticks } from '../../../base/model/time.ts';
import { UNKNOWN_INCARNATION } from '../core/incarnation.ts';
import { PeerRotation } from '../ring/peer-rotation.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import { getTurnTicks, isCycleStretched } from './comparison-cycle.ts';

type Members = Pick<RingView, 'self' | 'others' | 'isUp' | 'getIncarnation'>;

/**
 * Decides when `AntiEntropy` compares this node's records with which peer.
 *
 * The peers have regular turns in the order of their IDs. In a stretched cycle those are far apart, so each regular turn
 * comes with at most one extra turn, for a peer that has been away or whose comparison was cut short.
 *
 * Invariant: extra turns never delay a regular one, so `getCycleTicks` holds whatever the peers do.
 */
export class ComparisonSchedule {
  readonly #settings: Settings;
  readonly #view: Members;
  #rotation: PeerRotation | undefined;
  /** The peers that wait for an extra turn, the longest first. */
  readonly #preferred = new Set<NodeId>();
  /** For each peer with shared keys, its incarnation at the last turn. It is unknown while the peer is away. */
  #incarnations = new Map<NodeId, number>();

  constructor(settings: Settings, view: Members) {
    this.#settings = settings;
    this.#view = view;
  }

  get hasExtraTurns(): boolean {
    return isCycleStretched(this.#settings, this.#view.others.length);
  }

  /** Returns the time until the next turn. */
  getDelay({ hasLostKeys }: { readonly hasLostKeys: boolean }): Ticks {
    const settings = this.#settings;
    const peerCount = this.#view.others.length;
    if (!hasLostKeys) return ticks(getTurnTicks(settings, peerCount));
    // A node cannot serve its lost keys until it has compared with all peers, so hurry.
    const unstretchedTicks = getTurnTicks({ ...settings, stretchesCycle: false }, peerCount);
    return ticks(Math.max(1, Math.min(unstretchedTicks, settings.offerRetryTicks)));
  }

  takeRegularTurn(): NodeId | undefined {
    const { self, others } = this.#view;
    if (others.length > 0) this.#rotation ??= new PeerRotation(this.hasExtraTurns ? self : 0);
    return this.#rotation?.takeOne(others);
  }

  /** Gives the peer an extra turn, when it is up. */
  prefer(peer: NodeId): void {
    if (this.hasExtraTurns) this.#preferred.add(peer);
  }

  /**
   * @param sharingPeers the other replicas of this node's records. Whoever has a record that a returning peer lacks
   * has that peer among them, so no other node needs to hurry.
   * @param isBusy whether a comparison with the peer is in progress, which may have begun before its return
   */
  takeExtraTurn(sharingPeers: Iterable<NodeId>, isBusy: (peer: NodeId) => boolean): NodeId | undefined {
    this.#preferReturned(sharingPeers);
    for (const peer of this.#preferred) {
      if (!this.#view.isUp(peer) || isBusy(peer)) continue;
      this.#preferred.delete(peer);
      if (this.#view.others.includes(peer)) return peer;
    }
    return undefined;
  }

  /** A restart may be too quick for a suspicion, and then shows only in the incarnation. */
  #preferReturned(peers: Iterable<NodeId>): void {
    const view = this.#view;
    const before = this.#incarnations;
    this.#incarnations = new Map();
    for (const peer of peers) {
      const incarnation = view.isUp(peer) ? view.getIncarnation(peer) : UNKNOWN_INCARNATION;
      this.#incarnations.set(peer, incarnation);
      if (incarnation === UNKNOWN_INCARNATION || incarnation !== (before.get(peer) ?? incarnation))
        this.#preferred.add(peer);
    }
  }
}
