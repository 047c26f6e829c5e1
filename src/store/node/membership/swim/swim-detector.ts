import { assert } from '../../../../base/lib/assert.ts';
import { drawBelow } from '../../../../base/lib/random.ts';
import type { NodeId } from '../../../../base/model/ids.ts';
import { type Tick, type Ticks, ticks } from '../../../../base/model/time.ts';
import type { DetectorOptions, FailureDetector, MembershipListener } from '../../core/membership/detector.ts';
import type { HeartbeatMessage } from '../../core/membership/membership-message.ts';
import type { Effects } from '../../effect.ts';
import type { Settings } from '../../settings.ts';
import type { DetectorMessage } from '../detector-message.ts';
import { Gossip } from './gossip.ts';
import { IndirectProbes } from './indirect-probes.ts';
import { LocalHealth } from './local-health.ts';
import { MemberHistory } from './member-history.ts';
import { MemberTable } from './member-table.ts';
import { MemberUpdates } from './member-updates.ts';
import { Prober } from './prober.ts';
import { Suspicions } from './suspicions.ts';
import {
  ACK_TIMEOUT_INSTANCE,
  EXCHANGE_INSTANCE,
  ROUND_INSTANCE,
  SPREAD_INSTANCE,
  swimTimer,
} from './timers.ts';

// These purposes keep the random numbers independent of others from the same stream.
const PHASE_DRAW = 7;
const PARTNER_DRAW = 8;
const ABSENT_NODE_DRAW = 9;
/** The sequence number for probes of absent nodes, whose acks need not be matched to a probe. */
const NO_SEQUENCE = 0;
/**
 * Clusters of fewer than 2^6 members exchange state every `exchangeIntervalTicks`. Each further doubling adds
 * one interval.
 */
const BASE_SIZE_BITS = 6;
/** The rounds before the first state exchange. The delay then doubles up to the regular interval. */
const FIRST_EXCHANGE_ROUNDS = 10;
/** Caps the exponent of that doubling, so that the shift cannot overflow. */
const MAX_EXCHANGE_DOUBLINGS = 20;

/**
 * The `swim` failure detector: SWIM with the Lifeguard extensions. A node's probe load does not depend on the
 * size of the cluster.
 *
 * 1. Every round, `Prober` pings one member. If there is no ack in time, it asks a few others to try.
 * 2. A member that has not answered by the end of the round is suspected.
 * 3. A suspected member can refute the suspicion. Otherwise it is declared down after a timeout
 *    (`Suspicions`).
 * 4. Updates are piggybacked on all messages (`Gossip`), and occasional full exchanges repair lost ones.
 *
 * Invariant: the updates about a member are totally ordered and the highest wins, so they may arrive in any
 * order.
 * Sources: Das, Gupta and Motivala, SWIM, DSN 2002; Dadgar, Phillips and Currey, Lifeguard, 2018.
 */
export class SwimDetector implements FailureDetector {
  readonly view: MemberTable;
  readonly #options: DetectorOptions<Settings>;
  readonly #suspicions: Suspicions;
  readonly #health: LocalHealth;
  readonly #gossip: Gossip;
  readonly #memberUpdates: MemberUpdates;
  readonly #prober: Prober;
  readonly #indirectProbes: IndirectProbes;
  #round = 0;
  #exchangeCount = 0;
  /** The introducer (seed node) that replied last, and how far this node has read its `MemberHistory`. */
  #lastIntroduction: { readonly by: NodeId; readonly upTo: number } | undefined;
  /** When the next round is due. */
  #roundDueAt = 0;
  /** When the wait for a direct ack ends. */
  #probeTimeoutAt = 0;
  /** When this node last processed a message or timer. */
  #lastActiveAt: number;

  constructor(options: DetectorOptions<Settings>, now: Tick, listener: MembershipListener) {
    const { id, incarnation, introducers, settings, random } = options;
    this.#options = options;
    this.#lastActiveAt = now;
    const onChange: MembershipListener = (change, member) => {
      if (change === 'joined') this.#prober.addMember(member);
      listener(change, member);
    };
    const keepsHistory = settings.introductionTicks > 0 && introducers.includes(id);
    const history = keepsHistory ? new MemberHistory(incarnation) : undefined;
    const table = new MemberTable(options, now, onChange, history);
    const suspicions = new Suspicions(settings);
    const health = new LocalHealth(settings);
    const gossip = new Gossip(settings, table, suspicions, random);
    const memberUpdates = new MemberUpdates({ incarnation, table, suspicions, gossip, health });
    this.view = table;
    this.#suspicions = suspicions;
    this.#health = health;
    this.#gossip = gossip;
    this.#memberUpdates = memberUpdates;
    this.#prober = new Prober({ settings, table, memberUpdates, gossip, health, random });
    this.#indirectProbes = new IndirectProbes(settings, gossip);
  }

  /**
   * Schedules the first round after a random delay, so that nodes do not probe in lockstep. Also schedules an
   * early state exchange, because a new node misses the updates that were sent before others knew of it.
   */
  start(_isAdmitted: boolean, now: Tick, effects: Effects): void {
    const { settings, random } = this.#options;
    const { probeIntervalTicks, introductionTicks } = settings;
    const firstRoundDelay = ticks(1 + drawBelow(probeIntervalTicks, random, { purpose: PHASE_DRAW }));
    this.#roundDueAt = now + firstRoundDelay;
    effects.setTimer(swimTimer(ROUND_INSTANCE), firstRoundDelay);
    const firstExchangeDelay =
      introductionTicks > 0
        ? introductionTicks
        : firstRoundDelay + FIRST_EXCHANGE_ROUNDS * probeIntervalTicks;
    effects.setTimer(swimTimer(EXCHANGE_INSTANCE), ticks(firstExchangeDelay));
  }

  requestMembers(introducer: NodeId, _now: Tick, effects: Effects): void {
    this.#sendFullExchange(introducer, effects);
  }

  receive(from: NodeId, message: HeartbeatMessage | DetectorMessage, now: Tick, effects: Effects): void {
    // Every SWIM message carries records, and all nodes of a cluster have the same detector.
    assert('records' in message, 'no part of the node handles the message', message.kind);
    this.#checkForPause(now);
    // Check the sender's status before its records change it. An absent node that acks a probe may be an
    // introducer that was never a member, which counts as having been down too.
    const isFromAbsentNode = message.kind === 'probed' && message.sequence === NO_SEQUENCE;
    const wasDown = isFromAbsentNode ? !this.view.isMember(from) : this.view.isDown(from);
    // An `exchange` with `since` carries only updates. A reply does not say, so it always counts as full.
    const isFullList =
      message.kind === 'exchanged' || (message.kind === 'exchange' && message.since === undefined);
    this.#memberUpdates.receive(from, message.records, isFullList, now, effects);
    if (message.kind === 'exchanged' && message.upTo !== undefined)
      this.#lastIntroduction = { by: from, upTo: message.upTo };
    // A returning member may come from across a healed partition, so ask for the members that it knows.
    if (!isFullList && wasDown && this.view.isMember(from)) this.#sendFullExchange(from, effects);
    this.#dispatch(from, message, effects);
  }

  /** @param instance tells this detector's timers apart; see `timers.ts` */
  onTimer(instance: number, now: Tick, effects: Effects): void {
    this.#checkForPause(now);
    switch (instance) {
      case ROUND_INSTANCE:
        return this.#nextRound(now, effects);
      case ACK_TIMEOUT_INSTANCE:
        return this.#prober.startIndirectProbes(effects);
      case SPREAD_INSTANCE:
        return this.#gossip.spread(effects);
      case EXCHANGE_INSTANCE:
        if (this.#options.settings.introductionTicks > 0) return this.#requestNewMembers(effects);
        return this.#exchangeWithRandomMember(now, effects);
      default:
        // All other instances are the nack timers of indirect probes.
        return this.#indirectProbes.onAckTimeout(instance, effects);
    }
  }

  #dispatch(from: NodeId, message: DetectorMessage, effects: Effects): void {
    switch (message.kind) {
      case 'probe': // Ping.
        return this.#gossip.sendProbeMessage(from, 'probed', message.sequence, effects);
      case 'probed': // Ack.
        this.#indirectProbes.handleAck(message.sequence, effects);
        return this.#prober.handleAck(message.sequence, effects);
      case 'probe-for-me': {
        const request = { requester: from, requesterSequence: message.sequence };
        return this.#indirectProbes.handlePingRequest(request, message.target, effects);
      }
      case 'not-probed': // Nack.
        return this.#prober.handleNack(message.sequence);
      case 'exchange':
        return this.#replyToExchange(from, message.since, effects);
      default:
      // The other kinds only carry records.
    }
  }

  #nextRound(now: Tick, effects: Effects): void {
    const { settings } = this.#options;
    this.#round += 1;
    this.#prober.endRound(now, effects);
    this.#memberUpdates.declareExpiredSuspectsDown(now, effects);
    this.#probeAbsentNode(effects);
    this.#prober.beginRound(now, effects);
    this.#probeTimeoutAt = now + this.#health.scaleDuration(settings.probeTimeoutTicks);
    const interval = this.#health.scaleDuration(settings.probeIntervalTicks);
    this.#roundDueAt = now + interval;
    effects.setTimer(swimTimer(ROUND_INSTANCE), interval);
  }

  /**
   * Detects that this process was paused, by a timer that is overdue by more than half a probe timeout. The
   * node could not receive acks or refutations meanwhile, so it cancels the current probe and extends all
   * suspicions (setting `excuseByOwnLag`).
   */
  #checkForPause(now: Tick): void {
    const { settings } = this.#options;
    const dueAt = this.#prober.isAwaitingDirectAck
      ? Math.min(this.#probeTimeoutAt, this.#roundDueAt)
      : this.#roundDueAt;
    if (settings.excuseByOwnLag && 2 * (now - dueAt) > settings.probeTimeoutTicks) {
      this.#suspicions.extendDeadlines(now - this.#lastActiveAt);
      this.#prober.cancelProbe();
      this.#health.adjustScore(1);
      this.#roundDueAt = now;
    }
    this.#lastActiveAt = now;
  }

  /**
   * Every `knockEveryRounds` rounds, may probe a node that is down, or an introducer that is not a member, in
   * case it is back. The probability is chosen so that the whole cluster sends about one such probe per
   * absent node. That heals partitions quickly, while a dead node costs almost nothing.
   */
  #probeAbsentNode(effects: Effects): void {
    const { settings, introducers, random } = this.#options;
    if (settings.knockEveryRounds === 0 || this.#round % settings.knockEveryRounds !== 0) return;
    const { view } = this;
    const unknownIntroducers = introducers.filter((id) => !view.isMember(id) && !view.isDown(id));
    const absentNodes = [...view.removed(), ...unknownIntroducers];
    // An index beyond `absentNodes` means no probe, so each absent node is picked by about one member.
    const indexBound = Math.max(view.size, absentNodes.length);
    const index = drawBelow(indexBound, random, { purpose: ABSENT_NODE_DRAW, round: this.#round });
    const to = absentNodes[index] as NodeId | undefined;
    if (to !== undefined) this.#gossip.sendProbeMessage(to, 'probe', NO_SEQUENCE, effects);
  }

  /** Exchanges all records with a random member to recover lost updates, and schedules the next exchange. */
  #exchangeWithRandomMember(now: Tick, effects: Effects): void {
    const { settings, random } = this.#options;
    this.#exchangeCount += 1;
    const otherCount = this.view.size - 1;
    const index = drawBelow(otherCount, random, { purpose: PARTNER_DRAW, round: this.#exchangeCount });
    if (otherCount > 0) this.#sendFullExchange(this.view.otherAt(index), effects);
    this.view.forgetDownMembers(now - settings.forgetAfterTicks);
    effects.setTimer(swimTimer(EXCHANGE_INSTANCE), this.#getExchangeDelay());
  }

  /** The delay doubles after each exchange, up to a regular interval that grows with the cluster. */
  #getExchangeDelay(): Ticks {
    const { exchangeIntervalTicks, probeIntervalTicks } = this.#options.settings;
    const sizeBits = 32 - Math.clz32(this.view.size);
    const regularInterval = exchangeIntervalTicks * (1 + Math.max(0, sizeBits - BASE_SIZE_BITS));
    const backoffFactor = 1 << Math.min(MAX_EXCHANGE_DOUBLINGS, this.#exchangeCount);
    return ticks(Math.min(regularInterval, FIRST_EXCHANGE_ROUNDS * probeIntervalTicks * backoffFactor));
  }

  /** Asks a live introducer for the members that have joined since. If none is live, nobody can join. */
  #requestNewMembers(effects: Effects): void {
    const { introducers, settings } = this.#options;
    const { view } = this;
    const introducer = introducers.find(
      (id) => id !== view.self && view.isMember(id) && !view.isSuspected(id),
    );
    effects.setTimer(swimTimer(EXCHANGE_INSTANCE), settings.introductionTicks);
    if (introducer === undefined) return;
    // A position is meaningful only in the history of the introducer that it came from.
    if (this.#lastIntroduction?.by !== introducer) return this.#sendFullExchange(introducer, effects);
    const records = this.#gossip.takeRecordsFor(introducer);
    this.#gossip.send(introducer, { kind: 'exchange', records, since: this.#lastIntroduction.upTo }, effects);
  }

  /** Replies to `exchange` with the updates after `since`, or with all records. */
  #replyToExchange(to: NodeId, since: number | undefined, effects: Effects): void {
    const upTo = this.view.history?.endPosition;
    const records = this.#gossip.recordsSince(since);
    const message = { kind: 'exchanged', records } as const;
    this.#gossip.send(to, upTo === undefined ? message : { ...message, upTo }, effects);
  }

  #sendFullExchange(to: NodeId, effects: Effects): void {
    this.#gossip.send(to, { kind: 'exchange', records: this.#gossip.allRecords() }, effects);
  }
}
