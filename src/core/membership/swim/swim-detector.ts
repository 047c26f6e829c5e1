import { draw, scale } from '../../../lib/random.ts';
import type { Effects } from '../../effect.ts';
import type { NodeId } from '../../ids.ts';
import type { MemberChange } from '../../note.ts';
import type { Tick } from '../../time.ts';
import { ticks } from '../../time.ts';
import type { DetectorOptions, FailureDetector, MembershipListener } from '../detector.ts';
import type { MembershipMessage } from '../membership-message.ts';
import { Gossip } from './gossip.ts';
import { IndirectProbes } from './indirect-probes.ts';
import { LocalHealth } from './local-health.ts';
import { MemberHistory } from './member-history.ts';
import { MemberTable } from './member-table.ts';
import { MemberUpdates } from './member-updates.ts';
import { Prober } from './prober.ts';
import { Suspicions } from './suspicions.ts';
import { EXCHANGE, PROBE_TIMEOUT, ROUND, SPREAD, swimTimer } from './timers.ts';

// Coordinates that distinguish these random numbers from others in the stream of the node.
const PHASE_DRAW = 7;
const PARTNER_DRAW = 8;
const ABSENT_NODE_DRAW = 9;
/** The sequence number of all probes of absent nodes, whose replies need not be matched to a probe. */
const NO_SEQUENCE = 0;
/**
 * In groups of fewer than 2^6 members, exchanges come at the interval of the settings. Each further doubling of the
 * group adds one interval.
 */
const USUAL_DOUBLINGS = 6;
/**
 * The number of rounds before the first exchange. The time until the next one doubles each time, up to the usual
 * interval.
 */
const FIRST_EXCHANGE_ROUNDS = 10;

/**
 * Failure detection by probing. The load of a node does not depend on the size of the group.
 * Sources: Das, Gupta, Motivala, SWIM, DSN 2002; Dadgar, Phillips, Currey, Lifeguard: local health awareness
 * for more accurate failure detection, 2018.
 */
export class SwimDetector implements FailureDetector {
  readonly view: MemberTable;
  readonly #options: DetectorOptions;
  readonly #suspicions: Suspicions;
  readonly #health: LocalHealth;
  readonly #gossip: Gossip;
  readonly #memberUpdates: MemberUpdates;
  readonly #prober: Prober;
  readonly #indirectProbes: IndirectProbes;
  #round = 0;
  #exchangeCount = 0;
  /** The introducer that replied last, and the point up to which this node knows its history. */
  #lastIntroduction: { readonly by: NodeId; readonly upTo: number } | undefined;
  /** When the next round is due, and when the wait for a direct reply ends, by this node's clock. */
  #roundDue = 0;
  #probeTimeoutAt = 0;
  /** When this node last processed a message or timer. */
  #lastActiveAt: number;

  constructor(options: DetectorOptions, now: Tick, listener: MembershipListener) {
    const { id, incarnation, introducers, settings, random } = options;
    this.#options = options;
    this.#lastActiveAt = now;
    const onChange: MembershipListener = (change, member) => this.#memberChanged(change, member, listener);
    const isIntroducer = settings.introductionTicks > 0 && introducers.includes(id);
    const table = new MemberTable(
      options,
      now,
      onChange,
      isIntroducer ? new MemberHistory(incarnation) : undefined,
    );
    this.view = table;
    this.#suspicions = new Suspicions(settings);
    const suspicions = this.#suspicions;
    this.#health = new LocalHealth(settings);
    const health = this.#health;
    this.#gossip = new Gossip(settings, table, suspicions, random);
    const gossip = this.#gossip;
    this.#memberUpdates = new MemberUpdates({ incarnation, table, suspicions, gossip, health });
    const memberUpdates = this.#memberUpdates;
    this.#prober = new Prober({ settings, table, memberUpdates, gossip, health, random });
    this.#indirectProbes = new IndirectProbes(settings, gossip);
  }

  /**
   * The first round begins after a random time, so that the nodes of a group do not probe in step.
   *
   * A new node has missed the news that was sent before others knew of it. It asks for all records again, soon
   * at first and then less and less often.
   */
  start(_isReady: boolean, now: Tick, effects: Effects): void {
    const { settings, random } = this.#options;
    const { probeIntervalTicks, introductionTicks } = settings;
    const firstRoundDelay = ticks(1 + scale(draw(random, 0, 0, PHASE_DRAW, 0), probeIntervalTicks));
    this.#roundDue = now + firstRoundDelay;
    effects.setTimer(swimTimer(ROUND), firstRoundDelay);
    const firstExchangeDelay =
      introductionTicks > 0
        ? introductionTicks
        : firstRoundDelay + FIRST_EXCHANGE_ROUNDS * probeIntervalTicks;
    effects.setTimer(swimTimer(EXCHANGE), ticks(firstExchangeDelay));
  }

  requestMembers(introducer: NodeId, _now: Tick, effects: Effects): void {
    this.#exchange(introducer, effects);
  }

  receive(from: NodeId, message: MembershipMessage, now: Tick, effects: Effects): void {
    if (!('records' in message)) return;
    this.#checkForPause(now);
    const isFromAbsentNode = message.kind === 'probed' && message.sequence === NO_SEQUENCE;
    const wasDown = isFromAbsentNode ? !this.view.isMember(from) : this.view.isDown(from);
    const isComplete =
      message.kind === 'exchanged' || (message.kind === 'exchange' && message.since === undefined);
    this.#memberUpdates.receive(from, message.records, isComplete, now, effects);
    if (message.kind === 'exchanged' && message.upTo !== undefined)
      this.#lastIntroduction = { by: from, upTo: message.upTo };
    // A member that is back may come from the other side of a partition, and knows the members there.
    if (!isComplete && wasDown && this.view.isMember(from)) this.#exchange(from, effects);
    this.#reply(from, message, effects);
  }

  elapsed(instance: number, now: Tick, effects: Effects): void {
    this.#checkForPause(now);
    switch (instance) {
      case ROUND:
        return this.#nextRound(now, effects);
      case PROBE_TIMEOUT:
        return this.#prober.startIndirectProbes(effects);
      case SPREAD:
        return this.#gossip.spread(effects);
      case EXCHANGE:
        if (this.#options.settings.introductionTicks > 0) return this.#requestNewMembers(effects);
        return this.#exchangeWithRandomMember(now, effects);
      default:
        return this.#indirectProbes.elapsed(instance, effects);
    }
  }

  #reply(from: NodeId, message: MembershipMessage, effects: Effects): void {
    const gossip = this.#gossip;
    switch (message.kind) {
      case 'probe': {
        const { sequence } = message;
        return gossip.send(from, { kind: 'probed', sequence, records: gossip.recordsFor(from) }, effects);
      }
      // An ack in SWIM.
      case 'probed':
        this.#indirectProbes.answered(message.sequence, effects);
        return this.#prober.answered(message.sequence, effects);
      // A ping-req in SWIM.
      case 'probe-for-me':
        return this.#indirectProbes.probe(
          { asker: from, sequence: message.sequence },
          message.target,
          effects,
        );
      // A nack in Lifeguard.
      case 'not-probed':
        return this.#prober.unanswered(message.sequence);
      case 'exchange':
        return this.#sendNews(from, message.since, effects);
      default:
    }
  }

  #nextRound(now: Tick, effects: Effects): void {
    const { settings } = this.#options;
    this.#round += 1;
    this.#prober.endRound(now, effects);
    this.#memberUpdates.removeSuspected(now, effects);
    this.#probeRemovedMember(effects);
    this.#prober.begin(now, effects);
    this.#probeTimeoutAt = now + this.#health.scaleDuration(settings.probeTimeoutTicks);
    const interval = this.#health.scaleDuration(settings.probeIntervalTicks);
    this.#roundDue = now + interval;
    effects.setTimer(swimTimer(ROUND), interval);
  }

  /**
   * Notices that this process was paused: a timer is long overdue. Then the open probe proves nothing against its
   * target, and refutations could not be received in that time.
   */
  #checkForPause(now: Tick): void {
    const { settings } = this.#options;
    const due = this.#prober.isWaiting ? Math.min(this.#probeTimeoutAt, this.#roundDue) : this.#roundDue;
    if (settings.excuseByOwnLag && 2 * (now - due) > settings.probeTimeoutTicks) {
      this.#suspicions.extendDeadlines(now - this.#lastActiveAt);
      this.#prober.cancelProbe();
      this.#health.adjustScore(1);
      this.#roundDue = now;
    }
    this.#lastActiveAt = now;
  }

  /**
   * Probes an absent node, which may be back: a member that is down, or an introducer that is not a member. In
   * each such round all nodes together send about as many of these probes as there are absent nodes. So the
   * sides of a healed partition find each other at once, and a lost node costs next to nothing.
   */
  #probeRemovedMember(effects: Effects): void {
    const { settings, introducers, random } = this.#options;
    if (settings.knockEveryRounds === 0 || this.#round % settings.knockEveryRounds !== 0) return;
    const table = this.view;
    const unknownIntroducers = introducers.filter((id) => !table.isMember(id) && !table.isDown(id));
    const absentNodes = [...table.removed(), ...unknownIntroducers];
    const drawn = scale(
      draw(random, this.#round, 0, ABSENT_NODE_DRAW, 0),
      Math.max(table.size, absentNodes.length),
    );
    const to = absentNodes[drawn] as NodeId | undefined;
    if (to === undefined) return;
    const records = this.#gossip.recordsFor(to);
    this.#gossip.send(to, { kind: 'probe', sequence: NO_SEQUENCE, records }, effects);
  }

  /** Exchanges all records with a random member from time to time, so that no rumour is lost for good. */
  #exchangeWithRandomMember(now: Tick, effects: Effects): void {
    const { settings, random } = this.#options;
    this.#exchangeCount += 1;
    const others = this.view.size - 1;
    const drawn = scale(draw(random, this.#exchangeCount, 0, PARTNER_DRAW, 0), others);
    if (others > 0) this.#exchange(this.view.other(drawn), effects);
    this.view.forget(now - settings.forgetAfterTicks);
    // Number of binary digits of the size: 7 for 64 to 127 members.
    const doublings = 32 - Math.clz32(this.view.size);
    const intervals = 1 + Math.max(0, doublings - USUAL_DOUBLINGS);
    const usualInterval = settings.exchangeIntervalTicks * intervals;
    // Limited, since a shift by 31 or more would make the number negative.
    const doubled = 1 << Math.min(20, this.#exchangeCount);
    const earlyInterval = FIRST_EXCHANGE_ROUNDS * settings.probeIntervalTicks * doubled;
    effects.setTimer(swimTimer(EXCHANGE), ticks(Math.min(usualInterval, earlyInterval)));
  }

  /** Asks an introducer for new members. Without an introducer no node can join, so there is nothing to ask. */
  #requestNewMembers(effects: Effects): void {
    const { introducers, settings } = this.#options;
    const table = this.view;
    const introducer = introducers.find(
      (id) => id !== table.self && table.isMember(id) && !table.isSuspected(id),
    );
    effects.setTimer(swimTimer(EXCHANGE), settings.introductionTicks);
    if (introducer === undefined) return;
    if (this.#lastIntroduction?.by !== introducer) return this.#exchange(introducer, effects);
    const records = this.#gossip.recordsFor(introducer);
    this.#gossip.send(introducer, { kind: 'exchange', records, since: this.#lastIntroduction.upTo }, effects);
  }

  #sendNews(to: NodeId, since: number | undefined, effects: Effects): void {
    const upTo = this.view.history?.end;
    const records = this.#gossip.recordsSince(since);
    const message = { kind: 'exchanged', records } as const;
    this.#gossip.send(to, upTo === undefined ? message : { ...message, upTo }, effects);
  }

  #exchange(to: NodeId, effects: Effects): void {
    this.#gossip.send(to, { kind: 'exchange', records: this.#gossip.allRecords() }, effects);
  }

  #memberChanged(change: MemberChange, member: NodeId, listener: MembershipListener): void {
    if (change === 'joined') this.#prober.add(member);
    listener(change, member);
  }
}
