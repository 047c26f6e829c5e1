import { must } from '../../../../base/lib/assert.ts';
import { type RandomStream, sampleBelow } from '../../../../base/lib/random.ts';
import type { NodeId } from '../../../../base/model/ids.ts';
import type { Tick } from '../../../../base/model/time.ts';
import type { Effects } from '../../effect.ts';
import type { Settings } from '../../settings.ts';
import type { Gossip } from './gossip.ts';
import type { LocalHealth } from './local-health.ts';
import type { MemberTable } from './member-table.ts';
import type { MemberUpdates } from './member-updates.ts';
import { ProbeOrder, SynchronizedProbeOrder } from './probe-order.ts';
import { ACK_TIMEOUT_INSTANCE, swimTimer } from './timers.ts';

/** An argument to `draw` that keeps these random numbers independent of others from the same stream. */
const HELPERS_DRAW = 6;
const ACK_TIMER = swimTimer(ACK_TIMEOUT_INSTANCE);

interface ProberParts {
  readonly settings: Settings;
  readonly table: MemberTable;
  readonly memberUpdates: MemberUpdates;
  readonly gossip: Gossip;
  readonly health: LocalHealth;
  readonly random: RandomStream;
}

/** The state of the current round's probe. */
interface Probe {
  readonly target: NodeId;
  readonly sequence: number;
  /** The number of nodes asked to probe indirectly. Undefined while waiting for the direct ack. */
  helperCount: number | undefined;
  /** The number of helpers that have reported that the target did not reply. */
  nackCount: number;
  /** True once the probe was answered, or cancelled because this node was paused. */
  isClosed: boolean;
}

/**
 * SWIM's probe cycle. Each round it pings one member, first directly and then through a few helper nodes. A
 * member that has not replied by the end of the round is suspected.
 * Source: Das, Gupta and Motivala, SWIM, DSN 2002, §3.1.
 */
export class Prober {
  readonly #parts: ProberParts;
  readonly #order: ProbeOrder;
  /** Used instead of `#order` if `probeInStep` is set. */
  readonly #steps: SynchronizedProbeOrder | undefined;
  #probe: Probe | undefined;
  #sequence = 0;

  constructor(parts: ProberParts) {
    this.#parts = parts;
    const { settings, table, random } = parts;
    this.#order = new ProbeOrder(random);
    this.#steps = settings.probeInStep
      ? new SynchronizedProbeOrder(table, settings.probeIntervalTicks)
      : undefined;
  }

  /** Adds a new member to the probe order. */
  addMember(member: NodeId): void {
    if (this.#steps === undefined) this.#order.add(member);
  }

  /** Starts a round by pinging the next member. */
  beginRound(now: Tick, effects: Effects): void {
    const { settings, gossip, health } = this.#parts;
    const target = this.#steps === undefined ? this.#nextInOrder() : this.#steps.next(now);
    if (target === undefined) return;
    // Use even sequence numbers. `IndirectProbes` uses the odd ones.
    this.#sequence += 2;
    const sequence = this.#sequence;
    this.#probe = { target, sequence, helperCount: undefined, nackCount: 0, isClosed: false };
    gossip.sendProbeMessage(target, 'probe', sequence, effects);
    effects.setTimer(ACK_TIMER, health.scaleDuration(settings.probeTimeoutTicks));
  }

  #nextInOrder(): NodeId | undefined {
    const { table } = this.#parts;
    return this.#order.next(
      () => table.others(),
      (member) => table.isMember(member),
    );
  }

  /** Called when the direct ack times out. Asks others to ping the target, in case only this link is bad. */
  startIndirectProbes(effects: Effects): void {
    const { settings, table, gossip, random } = this.#parts;
    const probe = this.#probe;
    if (probe === undefined || probe.isClosed) return;
    const { target, sequence } = probe;
    const candidates = table
      .others()
      .filter((member) => member !== target && !table.isSuspected(member as NodeId));
    const { indirectProbes } = settings;
    const helperIndexes = sampleBelow(candidates.length, indirectProbes, random, sequence, HELPERS_DRAW);
    probe.helperCount = helperIndexes.length;
    for (const index of helperIndexes) {
      const helper = must(candidates[index], 'a helper') as NodeId;
      const records = gossip.takeRecordsFor(helper);
      gossip.send(helper, { kind: 'probe-for-me', sequence, target, records }, effects);
    }
  }

  /** Handles an ack from the target, received directly or through a helper. */
  handleAck(sequence: number, effects: Effects): void {
    const probe = this.#probe;
    if (probe === undefined || probe.isClosed || probe.sequence !== sequence) return;
    probe.isClosed = true;
    effects.cancelTimer(ACK_TIMER);
    this.#parts.health.adjustScore(-1);
  }

  /** Handles a helper's nack, which shows that this node can at least reach the helper. */
  handleNack(sequence: number): void {
    if (this.#probe?.sequence === sequence) this.#probe.nackCount += 1;
  }

  /** Whether the probe is still waiting for a direct ack. */
  get isAwaitingDirectAck(): boolean {
    return this.#probe !== undefined && !this.#probe.isClosed && this.#probe.helperCount === undefined;
  }

  /** Discards the current probe. Called after a pause, in which this node could not receive the ack. */
  cancelProbe(): void {
    if (this.#probe !== undefined) this.#probe.isClosed = true;
  }

  /**
   * Ends the round, and suspects the target if it has not replied. Helpers that stayed silent too suggest
   * that the fault is local, and worsen this node's health score.
   */
  endRound(now: Tick, effects: Effects): void {
    const probe = this.#probe;
    this.#probe = undefined;
    if (probe === undefined || probe.isClosed) return;
    const { table, memberUpdates, health } = this.#parts;
    // Lifeguard: one point for each helper that sent no nack, or one point if there was no helper to ask.
    const { helperCount = 0, nackCount } = probe;
    health.adjustScore(helperCount === 0 ? 1 : Math.max(0, helperCount - nackCount));
    if (table.isMember(probe.target)) memberUpdates.suspect(probe.target, now, effects);
  }
}
