/**
 * Plays the rounds whose moment and victims only the run can tell. Each begins at an acknowledgement, when a write has the
 * fewest copies that it will ever have. The faults become ordinary acts, so a saved scenario repeats the run.
 */

import { must } from '../../../base/lib/assert.ts';
import { rotate } from '../../../base/lib/order.ts';
import { listMembers } from '../../../sim/scenario/actions.ts';
import { createPlainOutage } from '../../../sim/scenario/rounds/faults.ts';
import { RECOVERY_FAILOVERS, type RoundLimits } from '../../../sim/scenario/rounds/limits.ts';
import type { Round } from '../../../sim/scenario/rounds/round.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import type { LeaderFinder } from '../../../sim/world/simulation-options.ts';
import { MomentWatch } from '../explore/rounds/moments.ts';
import type { Prober } from '../explore/rounds/prober.ts';

/** Yields once in each tick. */
type Ticks = Generator<void, void, void>;

/** The extra client acts in steps, of which a failover time has so many. */
const STEPS_PER_FAILOVER = 8;
/** A host that is cut off gets so many writes at once, so that its log outgrows the others. */
const DIVERGING_WRITES = 4;
const READS_PER_FAULT = 16;

export class Traps {
  readonly watch: MomentWatch;
  readonly #limits: RoundLimits;
  readonly #prober: Prober;
  /** The hosts that may lead, beginning with the one whose last fault is longest ago. */
  #turns: readonly number[];
  readonly #stepTicks: number;
  readonly #script: Ticks = this.#playAll();
  #leaders: LeaderFinder | undefined;
  #tick = -1;
  /** Until a later write is acknowledged, hosts get reads at their rare moments, such as an election. */
  #outage = { since: 0, readCount: 0, absent: [] as readonly number[] };

  constructor({ roundLimits, hosts, seed }: Scenario, prober: Prober) {
    this.#limits = must(roundLimits, 'rounds');
    this.#prober = prober;
    const { groups, canHitLeader, failoverTicks } = this.#limits;
    const [group] = canHitLeader ? groups : groups.toSorted((a, b) => b.hosts.length - a.hosts.length);
    this.#turns = rotate(listMembers(hosts, group?.hosts ?? []), seed);
    this.#stepTicks = Math.ceil(failoverTicks / STEPS_PER_FAILOVER);
    this.watch = new MomentWatch(this.#limits, hosts.length, () => {});
  }

  playTick(tick: number, leaders: LeaderFinder | undefined): void {
    [this.#tick, this.#leaders] = [tick, leaders];
    const outage = this.#outage;
    for (const { host } of this.watch.take())
      if (!outage.absent.includes(host) && !this.#hasWritten(outage.since) && outage.readCount-- > 0)
        this.#prober.read(tick, host, 1);
    this.#script.next();
  }

  *#playAll(): Ticks {
    for (const round of this.#limits.traps ?? []) {
      yield* this.#waitUntil(round.at - 2 * this.#stepTicks);
      yield* this.#awaitWrite(round.at, () => this.#chooseVictims(round));
      if (round.trap === 'chase') yield* this.#chase(round);
      else if (round.trap === 'stagger') yield* this.#stagger(round);
      else yield* this.#hit(round, this.#chooseVictims(round), this.#tick + round.until - round.at);
    }
  }

  *#hit(round: Round, victims: readonly number[], until: number): Ticks {
    this.#begin(round, victims, until);
    // The ordinary clients of a silent host are waiting for their timeouts by now.
    yield* this.#waitUntil(until - this.#stepTicks);
    if (round.kind === 'partition' || round.kind === 'pause')
      for (const host of victims) {
        this.#prober.read(this.#tick, host, 1);
        this.#prober.write(this.#tick, host);
      }
    yield* this.#waitUntil(until + 1);
    this.#outage.absent = [];
  }

  /** Hits each new leader at its first acknowledgement, and brings back the old one at that moment. */
  *#chase(round: Round): Ticks {
    let victim: number | undefined;
    while (this.#tick < round.until) {
      victim = this.#findLeader(victim);
      const deadline = Math.min(round.until, this.#tick + RECOVERY_FAILOVERS * this.#limits.failoverTicks);
      const end = this.#begin(round, [victim], deadline);
      yield* this.#waitUntil(Math.min(deadline, this.#tick + 3 * this.#stepTicks));
      yield* this.#awaitWrite(deadline, () => this.#turns.filter((host) => host !== victim));
      this.#prober.read(this.#tick, victim, 1);
      end(this.#tick);
    }
  }

  /** All hosts fail. A follower goes first and the target returns last, so that of three hosts only one has the latest write. */
  *#stagger(round: Round): Ticks {
    const { failoverTicks, groups } = this.#limits;
    const late = this.#chooseVictims(round);
    const early = this.#listFollowers()
      .filter((host) => !late.includes(host))
      .slice(0, 1);
    const others = groups.flatMap(({ hosts }) => hosts).filter((host) => ![...early, ...late].includes(host));
    const returnTick = this.#tick + (failoverTicks >> 1) + this.#stepTicks;
    this.#begin(round, early, returnTick);
    yield* this.#awaitWrite(returnTick - this.#stepTicks, () => late);
    this.#begin(round, others, returnTick);
    this.#begin(round, late, round.until);
    const key = this.#prober.lastWrite?.key;
    yield* this.#waitUntil(round.until - 2 * this.#stepTicks);
    if (key) for (const host of early) this.#prober.readKey(this.#tick, host, key);
    yield* this.#waitUntil(round.until + 1);
  }

  /** Returns a function that ends the fault sooner. */
  #begin(round: Round, victims: readonly number[], until: number): (tick: number) => void {
    const at = this.#tick;
    if (victims.length === 0) return () => {};
    const end = this.#prober.addFault(
      createPlainOutage({ ...round, at, until }, victims, this.#limits.servers),
    );
    this.#turns = this.#turns.toSorted((a, b) => Number(victims.includes(a)) - Number(victims.includes(b)));
    this.#outage = {
      since: this.#prober.writeCount,
      readCount: READS_PER_FAULT,
      absent: round.kind === 'partition' ? victims : [],
    };
    for (const host of this.#outage.absent)
      for (let count = 0; count < DIVERGING_WRITES; count += 1) this.#prober.write(at, host);
    return end;
  }

  #chooseVictims({ target, trap }: Round): readonly number[] {
    if (typeof target === 'number') return [target];
    if (target === 'all') return this.#limits.groups.flatMap(({ hosts }) => hosts);
    if (target === 'leader') return [this.#findLeader()];
    if (target === 'majority') return this.#listFollowers();
    return (trap === 'stagger' ? this.#listFollowers() : this.#turns).slice(0, 1);
  }

  #listFollowers(): readonly number[] {
    const leader = this.#findLeader();
    return this.#turns.filter((host) => host !== leader);
  }

  #findLeader(deposed?: number): number {
    const hosts = this.#turns.filter((host) => host !== deposed);
    const guesses = [this.#prober.soleWriter, this.#leaders?.findLeader(deposed)];
    return guesses.find((host) => host && hosts.includes(host)) ?? must(this.#turns[0], 'a host');
  }

  /** Writes at these hosts in turn, until one of them has acknowledged a new write. */
  *#awaitWrite(deadline: number, listHosts: () => readonly number[]): Ticks {
    const [firstTick, since] = [this.#tick, this.#prober.writeCount];
    for (; this.#tick < deadline; yield) {
      const { soleWriter, lastWrite } = this.#prober;
      const hosts = listHosts().filter((host) => this.#limits.targets.includes(host));
      const isRefused =
        hosts.length === 0 || (soleWriter !== undefined && !this.#outage.absent.includes(soleWriter));
      const writers = isRefused ? [soleWriter ?? lastWrite?.host ?? 0] : hosts;
      if (this.#hasWritten(since) && writers.some((host) => host === lastWrite?.host)) return;
      const step = (this.#tick - firstTick) / this.#stepTicks;
      if (Number.isInteger(step)) this.#prober.write(this.#tick, must(rotate(writers, step)[0], 'a host'));
    }
  }

  /** @param since how many writes had been sent before */
  #hasWritten(since: number): boolean {
    return (this.#prober.lastWrite?.number ?? 0) > since;
  }

  *#waitUntil(tick: number): Ticks {
    while (this.#tick < tick) yield;
  }
}
