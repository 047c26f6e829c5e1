/**
 * Chooses faults while a run goes on, in answer to its rare moments. One run thus tries dozens of aimed faults, each in
 * the state that the earlier ones have left. Jepsen calls the source of its faults the nemesis.
 */

import { must } from '../../../../base/lib/assert.ts';
import { Dice, openStream } from '../../../../base/lib/random.ts';
import type { Act } from '../../../../sim/scenario/act.ts';
import type { HostGroup, RoundLimits } from '../../../../sim/scenario/rounds/limits.ts';
import { RECOVERY_FAILOVERS } from '../../../../sim/scenario/rounds/limits.ts';
import type { Scenario } from '../../../../sim/scenario/scenario.ts';
import type { RareEvent } from '../../../../sim/trace/event.ts';
import type { Moment } from './moments.ts';
import { ACKNOWLEDGEMENT, MomentWatch } from './moments.ts';
import type { Tactics } from './plan.ts';
import { findQuietTick } from './plan.ts';
import { Prober } from './prober.ts';
import type { TimedFault } from './timed-fault.ts';
import { MAX_FAULTS, SWARM_KIND_BY_EFFECT, toActs } from './timed-fault.ts';

/** The lengths of faults, in percent of the failover time. */
const LENGTHS = [1, 10, 40, 100, 200, 200];
const SIDE_LENGTHS = [1, 1, 10];
/** In percent: how often a fault hits the host that had the moment, and how often it holds only one of its links. */
const OWN_HOST_PERCENT = 75;
const ONE_LINK_PERCENT = 30;
/** A host that is cut off gets some writes, so that its data differs from that of the others. */
const WRITE_COUNTS = [0, 1, 1, 2, 6];
/** The time between two actions, in percent of the failover time. */
const ACTION_PAUSE_PERCENT = 30;
const MAX_SERIAL_ACTIONS = 2;

export class Nemesis {
  readonly faults: TimedFault[] = [];
  /** The kinds of rare moments that the run has had. */
  readonly moments = new Map<string, Moment>();
  readonly watch: MomentWatch;
  readonly prober: Prober;
  readonly #limits: RoundLimits;
  readonly #tactics: Tactics;
  readonly #dice: Dice;
  readonly #firstTick: number;
  readonly #lastTick: number;
  /** When each host last began to listen on its port. */
  readonly #listenTicks = new Map<number, number>();
  #tick = -1;
  /** When it starts a fault, unless a moment comes first. */
  #dueTick = 0;
  #actionTick: number;
  #serialCount = 0;
  #busyTick = 0;

  constructor(scenario: Scenario, tactics: Tactics) {
    this.#limits = must(scenario.roundLimits, 'rounds');
    this.#tactics = tactics;
    this.watch = new MomentWatch(this.#limits, scenario.hosts.length, (host, port) => {
      if (port === (scenario.hosts[host - 1]?.process?.port ?? port)) this.#listenTicks.set(host, this.#tick);
    });
    this.prober = new Prober(scenario);
    this.#dice = new Dice(openStream(scenario.seed, 'explore/nemesis'));
    this.#firstTick = findQuietTick(scenario) + this.#limits.failoverTicks;
    const { actions, failoverTicks } = this.#limits;
    this.#actionTick =
      actions.length === 0 ? Infinity : this.#firstTick - this.#dice.below(failoverTicks >> 1);
    this.#lastTick = must(scenario.heal, 'a heal').at - this.#limits.failoverTicks;
  }

  addEvent(event: RareEvent): void {
    this.watch.addEvent(event);
    this.prober.addEvent(event);
  }

  /** Returns the acts of a tick. A replay of the run, which locates an endless loop, gets the same ones. */
  improvise(tick: number): readonly Act[] {
    if (tick > this.#tick && tick < this.#lastTick) {
      this.#tick = tick;
      const moments = this.watch.take();
      if (tick >= this.#firstTick) this.#react(moments);
      if (tick >= this.#actionTick) this.#startAction();
    }
    const hasFaultAct = this.faults.some(({ at, until }) => at === tick || until === tick);
    const acts = hasFaultAct ? [...this.faults.flatMap(toActs), ...this.prober.acts] : this.prober.acts;
    return acts.filter(({ at }) => at === tick);
  }

  #react(moments: readonly Moment[]): void {
    const { aims, answerPercent, reads, writes } = this.#tactics;
    for (const moment of moments) {
      this.moments.set(moment.situation, moment);
      if (this.#drawPercent(reads)) this.prober.read(this.#tick, moment.host);
      if (this.#drawPercent(writes)) this.prober.write(this.#tick, moment.host);
    }
    if (moments.some(({ label }) => label === ACKNOWLEDGEMENT)) this.#readAtAbsentHosts();
    const isAim = ({ label, situation }: Moment): boolean =>
      aims.length === 0 || aims.includes(label) || aims.includes(situation);
    const cause = moments.find((moment) => isAim(moment) && this.#drawPercent(answerPercent));
    if (this.#tactics.isBusy && moments.some(isAim)) this.#startBusySpell();
    if (cause !== undefined || this.#tick >= this.#dueTick) this.#changeFaults(cause);
  }

  #startBusySpell(): void {
    const { busy, failoverTicks } = this.#limits;
    if (busy === undefined || this.#tick <= this.#busyTick) return;
    this.#busyTick = this.#tick + failoverTicks;
    this.prober.beBusy(this.#tick, this.#tick + (failoverTicks >> 1), busy);
  }

  /** An action that stops a host waits for a gap between the faults, so more of them would only queue up. */
  #startAction(): void {
    const { actions, keepsMajority } = this.#limits;
    const allowed = actions
      .filter(({ isSerial }) => !isSerial || (!keepsMajority && this.#serialCount < MAX_SERIAL_ACTIONS))
      .map((action) => ({ ...action, hosts: action.hosts.filter((host) => this.#isUp(host)) }))
      .filter(({ hosts }) => hosts.length > 0);
    if (allowed.length === 0) return;
    this.#actionTick = this.#tick + this.#drawTicks(ACTION_PAUSE_PERCENT);
    const action = this.#dice.pick(allowed);
    this.#serialCount += Number(action.isSerial);
    this.prober.operate(this.#tick, action);
  }

  /** A host that is cut off or paused has no rare moments, and is the most likely to have missed the latest write. */
  #readAtAbsentHosts(): void {
    for (const { effect, host, until } of this.faults)
      if (until > this.#tick && effect !== 'crash' && effect !== 'kill')
        this.prober.read(this.#tick, host, 1);
  }

  /** Ending the earlier faults brings back hosts with old state just when another host goes. */
  #changeFaults(cause: Moment | undefined): void {
    const { effects, sideEffect, endPercent, sidePercent, waitPercent } = this.#tactics;
    const { groups } = this.#limits;
    const ownGroup = groups.find(({ hosts }) => hosts.some((host) => host === cause?.host));
    const group = ownGroup ?? this.#dice.pick(groups);
    const subject = ownGroup && cause ? cause.host : this.watch.findBusiest(group.hosts);
    const host = this.#drawPercent(OWN_HOST_PERCENT) ? subject : this.#dice.pick(group.hosts);
    if (!this.#hasSpareHost(group)) return;
    for (const fault of this.faults)
      if (fault.until > this.#tick && this.#drawPercent(endPercent)) fault.until = this.#tick;
    this.#startFault({ effect: this.#dice.pick(effects), host, cause }, LENGTHS);
    for (const other of group.hosts)
      if (other !== host && this.#drawPercent(sidePercent) && this.#hasSpareHost(group))
        this.#startFault({ effect: sideEffect, host: other, cause }, SIDE_LENGTHS);
    if (!this.#isStopped(host))
      for (let count = this.#dice.pick(WRITE_COUNTS); count > 0; count -= 1)
        this.prober.write(this.#tick, host);
    this.#dueTick = this.#tick + this.#drawTicks(waitPercent);
  }

  #startFault(
    { effect, host, cause }: Pick<TimedFault, 'effect' | 'host' | 'cause'>,
    lengths: readonly number[],
  ): void {
    const isOnLinks = SWARM_KIND_BY_EFFECT[effect] === 'partition';
    if (this.faults.length >= MAX_FAULTS || (!isOnLinks && this.#isStopped(host))) return;
    const others = this.#limits.servers.filter((other) => isOnLinks && other !== host);
    // A fault of one link harms two hosts, and may so cost the majority.
    const isOneLink =
      isOnLinks &&
      !this.#limits.keepsMajority &&
      effect !== 'isolate' &&
      (effect === 'cut' || this.#drawPercent(ONE_LINK_PERCENT));
    const peers = isOneLink ? [this.#dice.pick(others)] : others;
    const until = Math.min(this.#lastTick, this.#tick + this.#drawTicks(this.#dice.pick(lengths)));
    this.faults.push({ effect, host, peers, at: this.#tick, until, cause });
  }

  #isStopped(host: number): boolean {
    return this.faults.some(
      (fault) =>
        fault.host === host && fault.until > this.#tick && SWARM_KIND_BY_EFFECT[fault.effect] !== 'partition',
    );
  }

  /** A server that has restarted is up once it listens. Some never do, and count as up after the failover time. */
  #isUp(host: number): boolean {
    const upTick = Math.max(this.#listenTicks.get(host) ?? -1, this.#tick - this.#limits.failoverTicks);
    const isStarting = this.faults.some(
      (fault) =>
        fault.host === host && (fault.effect === 'crash' || fault.effect === 'kill') && fault.until > upTick,
    );
    return !isStarting && !this.#isStopped(host);
  }

  /** Whether the scenario lets one more host of the group fail. */
  #hasSpareHost({ hosts, minority }: HostGroup): boolean {
    const { keepsMajority, failoverTicks } = this.#limits;
    const hasFailed = (other: number): boolean =>
      this.faults.some(
        (fault) => fault.host === other && fault.until + RECOVERY_FAILOVERS * failoverTicks > this.#tick,
      );
    return !keepsMajority || hosts.filter(hasFailed).length < minority;
  }

  #drawPercent(percent: number): boolean {
    return this.#dice.below(100) < percent;
  }

  /** Returns a share of the failover time, give or take half of it. */
  #drawTicks(percent: number): number {
    return Math.ceil((this.#limits.failoverTicks * percent * (50 + this.#dice.below(100))) / 10_000);
  }
}
