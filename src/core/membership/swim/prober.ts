import { must } from '../../../lib/assert.ts';
import type { RandomStream } from '../../../lib/random.ts';
import { sampleBelow } from '../../../lib/random.ts';
import type { Effects } from '../../effect.ts';
import type { NodeId } from '../../ids.ts';
import type { Settings } from '../../settings.ts';
import type { Tick } from '../../time.ts';
import type { Gossip } from './gossip.ts';
import type { LocalHealth } from './local-health.ts';
import type { MemberTable } from './member-table.ts';
import type { MemberUpdates } from './member-updates.ts';
import { ProbeOrder, ProbeSteps } from './probe-order.ts';
import { PROBE_TIMEOUT, swimTimer } from './timers.ts';

/** A coordinate that distinguishes these random numbers from others in the stream of the node. */
const HELPERS_DRAW = 6;
const REPLY_TIMER = swimTimer(PROBE_TIMEOUT);

interface ProberParts {
  readonly settings: Settings;
  readonly table: MemberTable;
  readonly memberUpdates: MemberUpdates;
  readonly gossip: Gossip;
  readonly health: LocalHealth;
  readonly random: RandomStream;
}

/** The probe of one round. */
interface Probe {
  readonly target: NodeId;
  readonly sequence: number;
  /** How many nodes were asked to help; undefined while the direct reply may come in time. */
  helpers: number | undefined;
  /** How many helpers have reported that the target does not reply. */
  unansweredHelpers: number;
  /** Whether the probe proves nothing against its target: it was answered, or this node was paused meanwhile. */
  isOver: boolean;
}

/**
 * Probes one member in each round, first directly and then through k others. A member that has not replied by
 * the end of the round is suspected.
 * Source: Das, Gupta, Motivala, SWIM, DSN 2002, §3.1.
 */
export class Prober {
  readonly #parts: ProberParts;
  readonly #order: ProbeOrder;
  /** Replaces the order if `probeInStep` is set. */
  readonly #steps: ProbeSteps | undefined;
  #probe: Probe | undefined;
  #sequence = 0;

  constructor(parts: ProberParts) {
    this.#parts = parts;
    const { settings, table, random } = parts;
    this.#order = new ProbeOrder(random);
    this.#steps = settings.probeInStep ? new ProbeSteps(table, settings.probeIntervalTicks) : undefined;
  }

  /** Adds a new member to the present pass. */
  add(member: NodeId): void {
    if (this.#steps === undefined) this.#order.add(member);
  }

  /** Begins a round: probes the next member. */
  begin(now: Tick, effects: Effects): void {
    const { settings, gossip, health } = this.#parts;
    const target = this.#steps === undefined ? this.#nextInOrder() : this.#steps.next(now);
    if (target === undefined) return;
    this.#sequence += 2;
    const sequence = this.#sequence;
    this.#probe = { target, sequence, helpers: undefined, unansweredHelpers: 0, isOver: false };
    gossip.send(target, { kind: 'probe', sequence, records: gossip.recordsFor(target) }, effects);
    effects.setTimer(REPLY_TIMER, health.scaleDuration(settings.probeTimeoutTicks));
  }

  #nextInOrder(): NodeId | undefined {
    const { table } = this.#parts;
    return this.#order.next(
      () => table.others(),
      (member) => table.isMember(member),
    );
  }

  /**
   * There was no direct reply in time, so other nodes are asked to probe the target: perhaps only the link from here
   * is bad.
   */
  startIndirectProbes(effects: Effects): void {
    const { settings, table, gossip, random } = this.#parts;
    const probe = this.#probe;
    if (probe === undefined || probe.isOver) return;
    const { target, sequence } = probe;
    const candidates = table
      .others()
      .filter((member) => member !== target && !table.isSuspected(member as NodeId));
    const helpers = sampleBelow(candidates.length, settings.indirectProbes, random, sequence, HELPERS_DRAW);
    probe.helpers = helpers.length;
    for (const index of helpers) {
      const helper = must(candidates[index], 'a helper') as NodeId;
      const records = gossip.recordsFor(helper);
      gossip.send(helper, { kind: 'probe-for-me', sequence, target, records }, effects);
    }
  }

  /** The target has replied (an ack in SWIM) to this node or to a helper. */
  answered(sequence: number, effects: Effects): void {
    const probe = this.#probe;
    if (probe === undefined || probe.isOver || probe.sequence !== sequence) return;
    probe.isOver = true;
    effects.cancelTimer(REPLY_TIMER);
    this.#parts.health.adjustScore(-1);
  }

  /** A helper reports that it got no reply (a nack in Lifeguard). This proves that the helper can be reached. */
  unanswered(sequence: number): void {
    if (this.#probe?.sequence === sequence) this.#probe.unansweredHelpers += 1;
  }

  /** Whether the direct reply may still come in time. */
  get isWaiting(): boolean {
    return this.#probe !== undefined && !this.#probe.isOver && this.#probe.helpers === undefined;
  }

  /** This node was paused and could not receive a reply, so the probe proves nothing against its target. */
  cancelProbe(): void {
    if (this.#probe !== undefined) this.#probe.isOver = true;
  }

  /**
   * Ends the round. A node that got no reply, and did not hear from all of its helpers either, may be at fault
   * itself.
   */
  endRound(now: Tick, effects: Effects): void {
    const probe = this.#probe;
    this.#probe = undefined;
    if (probe === undefined || probe.isOver) return;
    const { table, memberUpdates, health } = this.#parts;
    const { helpers = 0, unansweredHelpers } = probe;
    health.adjustScore(helpers === 0 ? 1 : Math.max(0, helpers - unansweredHelpers));
    if (table.isMember(probe.target)) memberUpdates.suspect(probe.target, now, effects);
  }
}
