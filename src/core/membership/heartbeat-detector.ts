import { draw, scale } from '../../lib/random.ts';
import type { Effects } from '../effect.ts';
import type { NodeId } from '../ids.ts';
import type { Tick } from '../time.ts';
import { GOSSIP } from '../timer.ts';
import type { DetectorOptions, FailureDetector, MembershipListener } from './detector.ts';
import { drawPeers } from './gossip-round.ts';
import type { HeartbeatList } from './heartbeat-list.ts';
import { HeartbeatTable } from './heartbeat-table.ts';
import type { MembershipMessage } from './membership-message.ts';
import { withClusterName } from './membership-message.ts';
import { PLAIN_SEAT } from './seat.ts';

/**
 * Failure detection by gossiped heartbeats: in each round a node sends all recent heartbeats that it knows to
 * some random peers.
 * Source: van Renesse, Minsky, Hayden, "A gossip-style failure detection service", Middleware 1998.
 */
export class HeartbeatDetector implements FailureDetector {
  readonly view: HeartbeatTable;
  readonly #options: DetectorOptions;
  #round = 0;
  #isGossiping = false;
  /** When the next round is due. */
  #nextRoundAt = 0;

  constructor(options: DetectorOptions, now: Tick, listener: MembershipListener) {
    const { id, incarnation, seat, remembered } = options;
    this.#options = options;
    this.view = new HeartbeatTable({ id, incarnation, seat, now, remembered }, options.settings, listener);
  }

  start(isReady: boolean, now: Tick, effects: Effects): void {
    if (isReady) this.#startGossip(now, effects);
  }

  requestMembers(introducer: NodeId, now: Tick, effects: Effects): void {
    const { incarnation, seat } = this.#options;
    // Each attempt has a newer heartbeat, so that a repeated request refreshes what the first one reported.
    const beat = this.view.beat(now);
    const message = { kind: 'join', incarnation, beat } as const;
    effects.send(introducer, this.#withCluster(seat === PLAIN_SEAT ? message : { ...message, seat }));
  }

  receive(from: NodeId, message: MembershipMessage, now: Tick, effects: Effects): void {
    switch (message.kind) {
      case 'join':
        this.view.admit(from, message.incarnation, message.seat ?? PLAIN_SEAT, message.beat, now);
        effects.send(from, this.#withCluster({ kind: 'joined', members: this.#checkMembers(now) }));
        return;
      case 'joined':
        this.view.merge(message.members, now);
        this.#startGossip(now, effects);
        return;
      case 'gossip':
        this.view.merge(message.members, now);
        return;
      default:
      // Messages of the other detectors.
    }
  }

  elapsed(_instance: number, now: Tick, effects: Effects): void {
    const { settings, random } = this.#options;
    this.#round += 1;
    const message = this.#withCluster({ kind: 'gossip', members: this.#checkMembers(now) });
    this.#nextRoundAt = now + settings.gossipIntervalTicks;
    effects.sendAll(drawPeers(this.view, settings.gossipFanout, random, this.#round), message);
    if (settings.knockEveryRounds > 0 && this.#round % settings.knockEveryRounds === 0)
      this.#contactRemovedMember(message, effects);
    effects.setTimer(GOSSIP, settings.gossipIntervalTicks);
  }

  /**
   * Checks which members are alive. If a round is late, this process was paused and could not receive
   * heartbeats, so the silence of the others in that time does not count.
   * Source: Dadgar, Phillips, Currey, Lifeguard, 2018, §IV.
   */
  #checkMembers(now: Tick): HeartbeatList {
    if (this.#options.settings.excuseByOwnLag && this.#isGossiping && now > this.#nextRoundAt) {
      this.view.extendDeadlines(now - this.#nextRoundAt, now);
      this.#nextRoundAt = now;
    }
    this.view.beat(now);
    return this.view.checkMembers(now);
  }

  /**
   * Sends the heartbeats to a random removed member too, since it may have restarted, or a partition may have
   * healed.
   */
  #contactRemovedMember(message: MembershipMessage, effects: Effects): void {
    const { random } = this.#options;
    const removed = this.view.removed();
    const drawn = removed[scale(draw(random, this.#round, 0, 1, 0), removed.length)];
    if (drawn !== undefined) effects.send(drawn as NodeId, message);
  }

  /** Starts the rounds of gossip, unless they have started. */
  #startGossip(now: Tick, effects: Effects): void {
    if (this.#isGossiping) return;
    this.#isGossiping = true;
    this.#nextRoundAt = now + this.#options.settings.gossipIntervalTicks;
    effects.setTimer(GOSSIP, this.#options.settings.gossipIntervalTicks);
    if (this.#options.remembered.size > 0) this.#announceRestart(now, effects);
  }

  /** A restarted node informs all members at once, because requests must be addressed to its new incarnation. */
  #announceRestart(now: Tick, effects: Effects): void {
    const message = this.#withCluster({ kind: 'gossip', members: this.#checkMembers(now) });
    effects.sendAll([...this.view.others()] as NodeId[], message);
  }

  #withCluster(message: MembershipMessage): MembershipMessage {
    return withClusterName(message, this.#options.settings.cluster);
  }
}
