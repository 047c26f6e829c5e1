import { unreachable } from '../../../../base/lib/assert.ts';
import { drawBelow } from '../../../../base/lib/random.ts';
import type { NodeId } from '../../../../base/model/ids.ts';
import type { Tick } from '../../../../base/model/time.ts';
import type { CoreEffects } from '../effect.ts';
import { GOSSIP_TIMER } from '../timer.ts';
import type { DetectorOptions, FailureDetector, MembershipListener } from './detector.ts';
import { drawPeers } from './gossip-round.ts';
import type { HeartbeatList } from './heartbeat-list.ts';
import { HeartbeatTable } from './heartbeat-table.ts';
import type { HeartbeatMessage } from './membership-message.ts';
import { type MembershipMessage, withClusterName } from './membership-message.ts';
import { DEFAULT_SEAT } from './seat.ts';

/** Keeps the choice of a removed member independent of other random numbers from the same stream. */
const REMOVED_MEMBER_DRAW = 1;

/**
 * The `heartbeat` failure detector. In every gossip round a node increments its own heartbeat counter, and
 * sends all recent heartbeats that it knows to a few random peers. A member whose counter stops rising is
 * suspected and later removed. This class handles messages and timers; `HeartbeatTable` holds the state.
 * Source: van Renesse, Minsky and Hayden, "A gossip-style failure detection service", Middleware 1998.
 */
export class HeartbeatDetector implements FailureDetector {
  readonly view: HeartbeatTable;
  readonly #options: DetectorOptions;
  #round = 0;
  #isGossiping = false;
  /** When the next round is due. */
  #nextRoundAt = 0;

  constructor(options: DetectorOptions, now: Tick, listener: MembershipListener) {
    this.#options = options;
    this.view = new HeartbeatTable({ ...options, now }, options.settings, listener);
  }

  start(isAdmitted: boolean, now: Tick, effects: CoreEffects): void {
    if (isAdmitted) this.#startGossip(now, effects);
  }

  requestMembers(introducer: NodeId, now: Tick, effects: CoreEffects): void {
    const { incarnation, seat } = this.#options;
    // Increment the heartbeat on each attempt, so that the introducer does not ignore a retry as old news.
    const heartbeat = this.view.incrementHeartbeat(now);
    const message = { kind: 'join', incarnation, beat: heartbeat } as const;
    // The seat (zone and weight) is left out if it is the default.
    effects.send(introducer, this.#withCluster(seat === DEFAULT_SEAT ? message : { ...message, seat }));
  }

  receive(from: NodeId, message: HeartbeatMessage, now: Tick, effects: CoreEffects): void {
    switch (message.kind) {
      case 'join':
        this.view.recordHeartbeat(from, message.incarnation, message.seat ?? DEFAULT_SEAT, message.beat, now);
        effects.send(
          from,
          this.#withCluster({ kind: 'joined', members: this.#advanceAndListHeartbeats(now) }),
        );
        return;
      case 'joined':
        this.view.merge(message.members, now);
        return this.#startGossip(now, effects);
      case 'gossip':
        return this.view.merge(message.members, now);
      default:
        return unreachable(message);
    }
  }

  /** Runs one gossip round. This detector has only one timer. */
  onTimer(_instance: number, now: Tick, effects: CoreEffects): void {
    const { settings, random } = this.#options;
    this.#round += 1;
    const message = this.#withCluster({ kind: 'gossip', members: this.#advanceAndListHeartbeats(now) });
    this.#nextRoundAt = now + settings.gossipIntervalTicks;
    effects.sendAll(drawPeers(this.view, settings.gossipFanout, random, this.#round), message);
    this.#contactRemovedMember(message, effects);
    effects.setTimer(GOSSIP_TIMER, settings.gossipIntervalTicks);
  }

  /**
   * Increments the own heartbeat, updates the members' states, and returns the list to gossip. If the round
   * is late, this process was paused and could not receive heartbeats, so that time does not count as silence
   * (setting `excuseByOwnLag`). Source: Dadgar, Phillips and Currey, Lifeguard, 2018, §IV.
   */
  #advanceAndListHeartbeats(now: Tick): HeartbeatList {
    if (this.#options.settings.excuseByOwnLag && this.#isGossiping && now > this.#nextRoundAt) {
      this.view.extendDeadlines(now - this.#nextRoundAt, now);
      this.#nextRoundAt = now;
    }
    this.view.incrementHeartbeat(now);
    return this.view.checkAndListMembers(now);
  }

  /** Every few rounds, also gossips to a random removed member, in case it is reachable again. */
  #contactRemovedMember(message: MembershipMessage, effects: CoreEffects): void {
    const { random, settings } = this.#options;
    const round = this.#round;
    if (settings.knockEveryRounds === 0 || round % settings.knockEveryRounds !== 0) return;
    const removed = this.view.removed();
    const member = removed[drawBelow(removed.length, random, { purpose: REMOVED_MEMBER_DRAW, round })];
    if (member !== undefined) effects.send(member as NodeId, message);
  }

  /** Starts the gossip rounds. A no-op if they are already running. */
  #startGossip(now: Tick, effects: CoreEffects): void {
    if (this.#isGossiping) return;
    this.#isGossiping = true;
    this.#nextRoundAt = now + this.#options.settings.gossipIntervalTicks;
    effects.setTimer(GOSSIP_TIMER, this.#options.settings.gossipIntervalTicks);
    if (this.#options.membersBeforeRestart.size > 0) this.#announceRestart(now, effects);
  }

  /** Gossips to all members at once after a restart, so that they address requests to the new incarnation. */
  #announceRestart(now: Tick, effects: CoreEffects): void {
    const message = this.#withCluster({ kind: 'gossip', members: this.#advanceAndListHeartbeats(now) });
    effects.sendAll([...this.view.others()] as NodeId[], message);
  }

  #withCluster(message: MembershipMessage): MembershipMessage {
    return withClusterName(message, this.#options.settings.cluster);
  }
}
