import type { NodeId } from '../../../../base/model/ids.ts';
import type { Tick } from '../../../../base/model/time.ts';
import type { Effects } from '../../effect.ts';
import { GOSSIP_TIMER } from '../../timer.ts';
import type { DetectorOptions, FailureDetector, MembershipListener } from '../detector.ts';
import { drawPeers } from '../gossip-round.ts';
import { type MembershipMessage, withClusterName } from '../membership-message.ts';
import { WaveTable } from './wave-table.ts';

/**
 * The `waves` failure detector: a faster variant of `heartbeat` for large simulations. It assumes that all
 * nodes share one clock, send a heartbeat every tick, and never restart. It can then gossip one "wave" per
 * recent tick: a bit set of the nodes that have sent a heartbeat since. This class handles messages and
 * timers; `WaveTable` holds the state.
 */
export class WaveGossip implements FailureDetector {
  readonly view: WaveTable;
  readonly #options: DetectorOptions;
  #round = 0;
  #isGossiping = false;

  constructor(options: DetectorOptions, now: Tick, listener: MembershipListener) {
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

  receive(from: NodeId, message: MembershipMessage, now: Tick, effects: Effects): void {
    if (message.kind === 'join') {
      this.view.recordHeartbeat(from, message.beat as Tick, now);
      effects.send(from, this.#withCluster({ kind: 'waves', waves: this.view.checkAndListMembers(now) }));
    }
    if (message.kind !== 'waves') return;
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

  #withCluster(message: MembershipMessage): MembershipMessage {
    return withClusterName(message, this.#options.settings.cluster);
  }
}
