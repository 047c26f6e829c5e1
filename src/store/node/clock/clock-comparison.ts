import { majorityOf } from '../../../base/lib/numbers.ts';
import type { NodeId } from '../../../base/model/ids.ts';
import { countCycleIntervals } from '../../../base/model/peer-cycle.ts';
import { type Tick, ticks } from '../../../base/model/time.ts';
import type { Effects } from '../effect.ts';
import type { Message } from '../message.ts';
import { PeerRotation } from '../ring/peer-rotation.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import { TIMERS } from '../timer.ts';
import type { DateReply } from './clock-message.ts';
import { ClusterTime, type TimeAtStart } from './cluster-time.ts';
import type { ClockStatus, WallClock } from './wall-clock.ts';

/** How often clocks are compared in `maxClockSkewTicks`. So that long without any input is a leap or a pause. */
const COMPARISONS_PER_SKEW = 10;

interface Sample {
  /** By how much this node's date is at least ahead of the peer's, or behind if negative; 0 if the two agree. */
  readonly skew: number;
  readonly takenAt: Tick;
}

/**
 * Compares this node's date with those of the ring's owners, and sets the status of its `WallClock`.
 *
 * A peer reads its clock between the request and the reply, which bounds the difference from both sides. A reply
 * that is too slow to decide is ignored, so a delay never makes a clock look right or wrong. The sample of a silent
 * peer stays valid until this node's own clock leaps, or until it is old and another owner disagrees.
 *
 * A confirmed clock is compared with a few members in each interval, in turn. All are asked at once if half of those differ
 * from it, since only a majority's replies to one request can move a date.
 */
export class ClockComparison {
  /** Undefined if the date follows the node's own clock. */
  readonly time: ClusterTime | undefined;
  readonly #settings: Settings;
  readonly #view: RingView;
  readonly #clock: WallClock;
  readonly #samples = new Map<NodeId, Sample>();
  readonly #onAgreed = new Map<NodeId, (now: Tick) => void>();
  readonly #rotation: PeerRotation;
  /** By how much two dates may differ before one of them is corrected or found wrong. */
  readonly #tolerance: number;
  /** How many members had their turn last, and how many replies differed. Undefined if all were asked last. */
  #turn: { readonly size: number; differingCount: number } | undefined;
  #lastInputAt = Number.NEGATIVE_INFINITY;
  #comparingUntil = 0;
  /** The date at which the comparison last started over. */
  #comparingSince = 0;

  constructor(
    settings: Settings,
    view: RingView,
    clock: WallClock,
    time: TimeAtStart | undefined,
    now: Tick,
  ) {
    this.time = time && new ClusterTime(time, clock, settings.maxClockSkewTicks, now);
    this.#settings = settings;
    this.#view = view;
    this.#clock = clock;
    this.#rotation = new PeerRotation(view.self);
    this.#tolerance = this.time?.tolerance ?? settings.maxClockSkewTicks;
    clock.status = 'comparing';
  }

  /** Returns the members whose dates are far from this node's. */
  listSkews(): readonly { readonly node: NodeId; readonly skew: number }[] {
    return this.#view.others
      .map((node) => ({ node, skew: this.#samples.get(node)?.skew ?? 0 }))
      .filter(({ skew }) => skew !== 0);
  }

  /** Whether this node may join. One agreeing owner is enough, so that a newcomer can break a tie between two. */
  get allowsJoin(): boolean {
    const owners = this.#view.epoch?.owners ?? [];
    return !this.#clock.isSuspect && owners.some(({ id }) => this.#samples.get(id)?.skew === 0);
  }

  /** Asks a node outside the ring for its date, once, and calls `onAgreed` if the two clocks agree. */
  checkNewcomer(node: NodeId, now: Tick, effects: Effects, onAgreed: (now: Tick) => void): void {
    this.#samples.delete(node);
    this.#onAgreed.set(node, onAgreed);
    effects.send(node, { kind: 'date-wanted', askedAt: this.#clock.readUnconfirmed(now) });
  }

  /** Must be called before each input, so that no part of the node acts on a date that has leaped. */
  beforeInput(now: Tick, effects: Effects): void {
    if (now - this.#lastInputAt > this.#settings.maxClockSkewTicks) {
      if (this.time !== undefined) this.time.isKnown = false;
      this.#startOver(now, effects);
    }
    this.#lastInputAt = now;
    if (this.#clock.status === 'confirmed') this.#clock.lastConfirmedDate = this.#clock.read(now);
  }

  setOffset(offset: number, now: Tick, effects: Effects): void {
    if (this.time === undefined) this.#clock.offset = offset;
    else if (!this.time.setSystemOffset(offset, now)) return;
    this.#startOver(now, effects);
  }

  /** Whether to leave a request unanswered, so that a date which is about to be corrected moves no other clock. */
  hidesGuess(skew: number, now: Tick): boolean {
    if (!this.#awaitsTime(now)) return false;
    // After a suspension, a peer that is behind still needs this node's date.
    return this.time?.isKnown
      ? skew > this.time.tolerance
      : Math.abs(skew) > this.#settings.maxClockSkewTicks;
  }

  #awaitsTime(now: Tick): boolean {
    const { time } = this;
    return time !== undefined && (!time.isKnown || time.missedTicks > 0) && now < this.#comparingUntil;
  }

  get #owners(): readonly NodeId[] {
    const { epoch, members } = this.#view;
    return epoch?.owners.map(({ id }) => id) ?? Array.from(members, (id) => id as NodeId);
  }

  get #intervalTicks(): number {
    return Math.ceil(this.#settings.maxClockSkewTicks / COMPARISONS_PER_SKEW);
  }

  /** For how long a sample is recent: the tolerated skew, and the time by which a cycle exceeds one interval. */
  get #recentTicks(): number {
    const extraIntervals = Math.ceil(countCycleIntervals(this.#view.others.length)) - 1;
    return this.#settings.maxClockSkewTicks + extraIntervals * this.#intervalTicks;
  }

  onTimer(now: Tick, effects: Effects): void {
    this.#updateStatus(now);
    const isDisputed = this.#turn !== undefined && 2 * this.#turn.differingCount >= this.#turn.size;
    if (isDisputed || this.#clock.status !== 'confirmed') return this.compare(now, effects);
    const members = this.#rotation.takeInterval(this.#view.others);
    this.#turn = { size: members.length, differingCount: 0 };
    this.#ask(members, now, effects);
  }

  /** Asks all members for their dates. Called when the owners have changed. */
  compare(now: Tick, effects: Effects): void {
    const { others, members } = this.#view;
    // A node that does not know the ring has nobody to ask yet.
    if (members.length === 0) this.#comparingUntil = now + this.#settings.operationTimeoutTicks;
    this.#updateStatus(now);
    this.#turn = undefined;
    this.#ask(others, now, effects);
  }

  #ask(members: readonly NodeId[], now: Tick, effects: Effects): void {
    const request: Message = { kind: 'date-wanted', askedAt: this.#clock.readUnconfirmed(now) };
    for (const member of members) effects.send(member, request);
    const [interval, { offerRetryTicks }] = [this.#intervalTicks, this.#settings];
    const isUrgent = this.#clock.status === 'comparing';
    effects.setTimer(TIMERS.clocks, ticks(isUrgent ? Math.min(interval, offerRetryTicks) : interval));
  }

  onDate(from: NodeId, reply: DateReply, now: Tick, effects: Effects): void {
    const { askedAt, date } = reply;
    const limit = this.#settings.maxClockSkewTicks;
    const [leastSkew, mostSkew] = [askedAt - date, this.#clock.readUnconfirmed(now) - date];
    // The date has been set back since the request.
    if (leastSkew > mostSkew) return;
    // The reply may have waited through a suspension, which its round trip does not show.
    if (this.time !== undefined && askedAt < this.#comparingSince) return;
    if (this.time?.onReply(from, reply, this.#owners, now)) return this.#startOver(now, effects);
    const differs = leastSkew > this.#tolerance || mostSkew < -this.#tolerance;
    if (differs && this.#turn !== undefined) this.#turn.differingCount += 1;
    if (leastSkew > limit) this.#samples.set(from, { skew: leastSkew, takenAt: now });
    else if (mostSkew < -limit) this.#samples.set(from, { skew: mostSkew, takenAt: now });
    else if (leastSkew >= -limit && mostSkew <= limit) this.#samples.set(from, { skew: 0, takenAt: now });
    this.#updateStatus(now);
    if (this.#samples.get(from)?.skew === 0) this.#onAgreed.get(from)?.(now);
    this.#onAgreed.delete(from);
  }

  #startOver(now: Tick, effects: Effects): void {
    this.#samples.clear();
    this.#comparingSince = this.#clock.readUnconfirmed(now);
    this.#comparingUntil = now + this.#settings.operationTimeoutTicks;
    this.compare(now, effects);
  }

  #updateStatus(now: Tick): void {
    const { self } = this.#view;
    const owners = this.#owners;
    this.#samples.set(self, { skew: 0, takenAt: now });
    // Loops, since this runs for every reply, and `flatMap` is several times slower.
    const samples: Sample[] = [];
    for (const owner of owners) {
      const sample = this.#samples.get(owner);
      if (sample !== undefined) samples.push(sample);
    }
    const majority = majorityOf(owners.length);
    // A dead owner must not confirm both sides of a later disagreement.
    let disputedAt = -Infinity;
    for (const { skew, takenAt } of samples) if (skew !== 0) disputedAt = Math.max(disputedAt, takenAt);
    const recentTicks = this.#recentTicks;
    const agreedAt: number[] = [];
    for (const { skew, takenAt } of samples)
      if (skew === 0 && takenAt >= disputedAt - recentTicks) agreedAt.push(takenAt);
    // An owner that has not replied yet may have kept the cluster's time.
    const isEarly =
      this.#awaitsTime(now) &&
      owners.some((owner) => !this.#samples.has(owner) && this.time?.needsReplyFrom(owner));
    const confirmedAt = isEarly ? undefined : agreedAt.sort((a, b) => b - a)[majority - 1];
    if (confirmedAt !== undefined) this.#clock.freshUntil = confirmedAt + recentTicks;
    this.#clock.status = confirmedAt === undefined ? this.#judgeDoubt(samples, majority, now) : 'confirmed';
    if (confirmedAt === undefined || this.time === undefined) return;
    this.time.confirm(now);
    this.time.missedTicks = 0;
  }

  #judgeDoubt(samples: readonly Sample[], majority: number, now: Tick): ClockStatus {
    const countOnSide = (sign: number): number => samples.filter(({ skew }) => skew * sign > 0).length;
    if (countOnSide(1) >= majority || countOnSide(-1) >= majority) return 'wrong';
    return now < this.#comparingUntil ? 'comparing' : 'unconfirmed';
  }
}
