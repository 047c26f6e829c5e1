import { assert } from '../../../../base/lib/assert.ts';
import type { NodeId } from '../../../../base/model/ids.ts';
import type { Tick } from '../../../../base/model/time.ts';
import type { DetectorOptions, FailureDetector, MembershipListener } from '../../core/membership/detector.ts';
import { drawPeers } from '../../core/membership/gossip-round.ts';
import type { ClusterName, HeartbeatMessage } from '../../core/membership/membership-message.ts';
import { withClusterName } from '../../core/membership/membership-message.ts';
import { GOSSIP_TIMER } from '../../core/timer.ts';
import type { Effects } from '../../effect.ts';
import type { Message } from '../../message.ts';
import type { Settings } from '../../settings.ts';
import type { DetectorMessage } from '../detector-message.ts';
import { WaveTable } from './wave-table.ts';

/**
 * The `waves` failure detector: a faster variant of `heartbeat` for large simulations. It assumes that all
 * nodes share one clock, send a heartbeat every tick, and never restart. It can then gossip one "wave" per
 * recent tick: a bit set of the nodes that have sent a heartbeat since. This class handles messages and
 * timers; `WaveTable` holds the state.
 */
export class WaveGossip implements FailureDetector {
  readonly view: WaveTable;
  readonly #options: DetectorOptions<Settings>;
  #round = 0;
  #isGossiping = false;

  constructor(options: DetectorOptions<Settings>, now: Tick, listener: MembershipListener) {
    this.#options = options;
    this.view = new WaveTable(options.id, options.settings, now, listener);
  }

  start(isAdmitted: boolean, _now: Tick, effects: Effects): void {
    if (isAdmitted) this.#startGossip(effects);
  }

  requestMembers(introducer: NodeId, now: Tick, effects: Effects): void {
    const { incarnation } = this.#options;
    // Under this detector, a heartbeat is simply the tick at which it is sent.
    effects.send(introducer, this.#withCluster({ kind: 'join', incarnation, beat: now }));
  }

  receive(from: NodeId, message: HeartbeatMessage | DetectorMessage, now: Tick, effects: Effects): void {
    if (message.kind === 'join') {
      this.view.recordHeartbeat(from, message.beat as Tick, now);
      effects.send(from, this.#withCluster({ kind: 'waves', waves: this.view.checkAndListMembers(now) }));
      return;
    }
    assert(message.kind === 'waves', 'no part of the node handles the message', message.kind);
    this.view.merge(message.waves, now);
    // Any waves from a peer, whether a reply to `join` or gossip, show that this node has been admitted.
    this.#startGossip(effects);
  }

  /** Runs one gossip round. This detector has only one timer. */
  onTimer(_instance: number, now: Tick, effects: Effects): void {
    const { settings, random } = this.#options;
    this.#round += 1;
    const message = this.#withCluster({ kind: 'waves', waves: this.view.checkAndListMembers(now) });
    effects.sendAll(drawPeers(this.view, settings.gossipFanout, random, this.#round), message);
    effects.setTimer(GOSSIP_TIMER, settings.gossipIntervalTicks);
  }

  /** Starts the gossip rounds. A no-op if they are already running. */
  #startGossip(effects: Effects): void {
    if (this.#isGossiping) return;
    this.#isGossiping = true;
    effects.setTimer(GOSSIP_TIMER, this.#options.settings.gossipIntervalTicks);
  }

  #withCluster(message: Message & ClusterName): Message {
    return withClusterName(message, this.#options.settings.cluster);
  }
}
