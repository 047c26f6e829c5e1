/**
 * Plays the rounds whose moment and victims only the run can tell. Each begins at an acknowledgement, when a write has the
 * fewest copies that it will ever have. The faults become ordinary acts, so a saved scenario repeats the run.
 */

import { must } from '../../../base/lib/assert.ts';
import { rotate } from '../../../base/lib/order.ts';
import type { Key } from '../../../base/model/ids.ts';
import { listMembers } from '../../../sim/scenario/actions.ts';
import { createPlainOutage } from '../../../sim/scenario/rounds/faults.ts';
import { type HostGroup, RECOVERY_FAILOVERS, type RoundLimits } from '../../../sim/scenario/rounds/limits.ts';
import type { Round } from '../../../sim/scenario/rounds/round.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { isTraced } from '../../../sim/scenario/services.ts';
import type { LeaderFinder } from '../../../sim/world/simulation-options.ts';
import { MomentWatch } from '../explore/rounds/moments.ts';
import type { Prober } from '../explore/rounds/prober.ts';
import { type FileSteps, FileWork } from './file-work.ts';
import { Flood } from './flood.ts';

/** Yields once in each tick. */
type Ticks = Generator<void, void, void>;

/** The latest fault. */
interface Outage {
  /** How many writes had been sent before it. */
  readonly since: number;
  /** Until a later write is acknowledged, hosts get up to so many reads at their rare moments, such as an election. */
  readCount: number;
  /** Then these keys are overwritten or deleted, so that the victim has their old values. */
  readonly oldKeys: Key[];
  /** The hosts that are cut off or paused. */
  absent: readonly number[];
}

/** The extra client acts in steps, of which a failover time has so many. */
const STEPS_PER_FAILOVER = 8;
/** With so many writes at once, some wait in a queue of the leader, and the log of an absent host outgrows the others. */
const CONCURRENT_WRITES = 4;
const READS_PER_FAULT = 16;
/** Some stores rename a file at each write, and a start can be costly. */
const RESTARTS_PER_AMBUSH = 8;
/** Enough for records of 20 bytes. */
const WRITES_PER_BLOCK = 200;

export class Traps {
  readonly watch: MomentWatch;
  readonly fileWork = new FileWork();
  readonly #limits: RoundLimits;
  readonly #prober: Prober;
  readonly #flood: Flood;
  readonly #hosts: Scenario['hosts'];
  /** Behind proxies, these are not the workload's targets. */
  readonly #dataGroup: HostGroup | undefined;
  #group: HostGroup | undefined;
  /** The first is the one whose last fault is longest ago. */
  #members: readonly number[];
  readonly #stepTicks: number;
  readonly #script: Ticks = this.#playAll();
  #leaders: LeaderFinder | undefined;
  #tick = -1;
  #oldKeys: Key[] = [];
  /** New keys that the last victim has missed. A read could repair them, so the first comes when the next host is away. */
  #missedKeys: readonly Key[] = [];
  #fileSteps: FileSteps = {};
  #outage: Outage = { since: 0, readCount: 0, absent: [], oldKeys: [] };

  constructor({ roundLimits, hosts, seed, baseline }: Scenario, prober: Prober) {
    this.#limits = must(roundLimits, 'rounds');
    this.#prober = prober;
    const { groups, canHitLeader, failoverTicks } = this.#limits;
    this.#dataGroup =
      groups.find((group) => group.hosts.some((host) => baseline?.replicas?.hosts.includes(host))) ??
      (canHitLeader ? groups[0] : groups.toSorted((a, b) => a.hosts.length - b.hosts.length).at(-1));
    this.#members = groups.flatMap((group) => rotate(listMembers(hosts, group.hosts), seed));
    this.#hosts = hosts;
    this.#flood = new Flood(prober, this.#limits);
    this.#stepTicks = Math.ceil(failoverTicks / STEPS_PER_FAILOVER);
    this.watch = new MomentWatch(this.#limits, hosts.length, () => {});
  }

  playTick(tick: number, leaders: LeaderFinder | undefined): void {
    [this.#tick, this.#leaders] = [tick, leaders];
    this.#fileSteps = this.fileWork.take();
    const outage = this.#outage;
    for (const { host } of this.watch.take())
      if (!outage.absent.includes(host) && !this.#hasWritten(outage.since) && outage.readCount-- > 0)
        this.#prober.read(tick, host, 1);
    if (this.#hasWritten(outage.since))
      for (const key of outage.oldKeys.splice(0)) this.#prober.change(tick, key);
    this.#script.next();
  }

  /** The hosts among which the current round has its leader and its followers. */
  get #turns(): readonly number[] {
    return this.#members.filter((host) => this.#group?.hosts.includes(host));
  }

  *#playAll(): Ticks {
    for (const round of this.#limits.traps ?? []) {
      // The plan names the hosts of the other groups for such a round.
      this.#group =
        round.trap === 'hit' && round.target !== 'majority' ? this.#limits.groups[0] : this.#dataGroup;
      if (round.trap !== 'sequel') {
        yield* this.#waitUntil(round.at - 3 * this.#stepTicks);
        this.#oldKeys = this.#prober.writeChangeable(this.#tick);
        yield* this.#waitUntil(round.at - 2 * this.#stepTicks);
        yield* this.#awaitWrite(
          round.at,
          () => this.#chooseVictims(round),
          round.target === 'one' ? 1 : CONCURRENT_WRITES,
        );
      }
      if (round.trap === 'chase') yield* this.#chase(round);
      else if (round.trap === 'stagger') yield* this.#stagger(round);
      else if (round.trap === 'ambush') yield* this.#ambush(round);
      else if (round.trap === 'brim') yield* this.#brim(round);
      else yield* this.#hit(round, this.#chooseVictims(round), this.#tick + round.until - round.at);
    }
  }

  *#hit(round: Round, victims: readonly number[], until: number): Ticks {
    this.#begin(round, victims, until);
    // The first victim without which the others serve falls far behind.
    for (; this.#tick < until - this.#stepTicks; yield)
      if (round.target !== 'all' && this.#hasWritten(this.#outage.since)) this.#flood.playTick(this.#tick);
    if (round.target !== 'all') {
      const host = this.#prober.soleWriter ?? this.#turns[0] ?? 0;
      for (const key of this.#missedKeys) this.#prober.readKey(this.#tick, host, key);
      this.#missedKeys = this.#writeBatch(host);
    }
    // The ordinary clients of a silent host are waiting for their timeouts by now.
    for (const host of this.#outage.absent) {
      this.#prober.read(this.#tick, host, 1);
      this.#prober.write(this.#tick, host);
    }
    yield* this.#waitUntil(until + 1);
    this.#outage.absent = [];
  }

  /** Hits each new leader at its first acknowledgement, and brings back the old one at that moment. */
  *#chase(round: Round): Ticks {
    let victim: number | undefined;
    for (let count = 0; this.#tick < round.until; count += 1) {
      victim = this.#findLeader(victim);
      const deadline = Math.min(round.until, this.#tick + RECOVERY_FAILOVERS * this.#limits.failoverTicks);
      const end = this.#begin(round, [victim], deadline);
      yield* this.#waitUntil(Math.min(deadline, this.#tick + 3 * this.#stepTicks));
      yield* this.#awaitWrite(deadline, () => this.#turns.filter((host) => host !== victim));
      this.#prober.read(this.#tick, victim, 1);
      end(this.#tick);
      // Sometimes the new leader gets time to overwrite the log of the old one, whose clients still wait.
      if (count % 3 === 0) yield* this.#waitUntil(this.#tick + 3 * this.#stepTicks);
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

  /**
   * Keeps writing while a follower falls behind and catches up, and restarts all hosts at rare work on files. Each kind of
   * step is interrupted once. After that, the hosts restart at the next acknowledgement, before later work can repair it.
   */
  *#ambush(round: Round): Ticks {
    const { failoverTicks, hasDefaultPace } = this.#limits;
    const interrupted = new Set<string>();
    let leftCount = RESTARTS_PER_AMBUSH;
    let writesBeforeWork = Infinity;
    const lastTick = round.until - 2 * this.#stepTicks;
    this.#begin(round, this.#listFollowers().slice(0, 1), this.#tick + 2 * failoverTicks);
    for (const firstTick = this.#tick + 2 * failoverTicks; this.#tick < lastTick && leftCount > 0; yield) {
      if (hasDefaultPace && this.#tick % Math.ceil(this.#stepTicks / 2) === 0) this.#prober.write(this.#tick);
      if (this.#tick <= firstTick) continue;
      const isServing = this.#hasWritten(this.#outage.since);
      const name = this.#fileSteps[round.kind === 'crash' ? 'durable' : 'made'];
      const step = `${name} ${isServing ? 'in service' : 'at the start'}`;
      if (name && isServing) writesBeforeWork = Math.min(writesBeforeWork, this.#prober.writeCount);
      if (name && !interrupted.has(step)) interrupted.add(step);
      else if (!this.#hasWritten(writesBeforeWork)) continue;
      writesBeforeWork = Infinity;
      leftCount -= 1;
      yield* this.#hit(round, this.#chooseVictims(round), this.#tick + 1);
    }
  }

  /** Writes until the next append of a real program needs a new block, so that the full disk takes only a part of it. */
  *#brim(round: Round): Ticks {
    const hasBlocks = this.#hosts.some(({ process }) => process && isTraced(process));
    const flood = new Flood(this.#prober, this.#limits, WRITES_PER_BLOCK);
    const lastTick = round.until - this.#limits.failoverTicks;
    for (; hasBlocks && this.#tick < lastTick && this.fileWork.fittingWrites > 0; yield)
      flood.playTick(this.#tick, Math.ceil(this.fileWork.fittingWrites / 2));
    yield* this.#hit(round, this.#chooseVictims(round), round.until);
    // The next record is joined to the broken one, so it must have a key that is never overwritten.
    this.#prober.write(this.#tick);
    yield* this.#waitUntil(this.#tick + (this.#stepTicks >> 1));
  }

  /** Returns a function that ends the fault sooner. */
  #begin(round: Round, chosen: readonly number[], until: number): (tick: number) => void {
    const needsDisk = round.kind === 'full' || round.kind === 'eio';
    const victims = chosen.filter((host) => !needsDisk || this.#hosts[host - 1]?.process?.use !== 'redis');
    const at = this.#tick;
    if (victims.length === 0) return () => {};
    const end = this.#prober.addFault(
      createPlainOutage({ ...round, at, until }, victims, this.#limits.servers),
    );
    this.#members = this.#members.toSorted(
      (a, b) => Number(victims.includes(a)) - Number(victims.includes(b)),
    );
    this.#outage = {
      since: this.#prober.writeCount,
      readCount: READS_PER_FAULT,
      oldKeys: this.#oldKeys,
      absent: round.kind === 'partition' || round.kind === 'pause' ? victims : [],
    };
    for (const host of this.#outage.absent) this.#writeBatch(host);
    return end;
  }

  #writeBatch(host: number, length = CONCURRENT_WRITES): readonly Key[] {
    return Array.from({ length }, () => {
      const key = this.#prober.nameKey();
      this.#prober.write(this.#tick, host, key);
      return key;
    });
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
  *#awaitWrite(deadline: number, listHosts: () => readonly number[], batchSize = 1): Ticks {
    const [firstTick, since] = [this.#tick, this.#prober.writeCount];
    for (; this.#tick < deadline; yield) {
      const { soleWriter, lastWrite } = this.#prober;
      const hosts = listHosts().filter((host) => this.#limits.targets.includes(host));
      const isRefused =
        hosts.length === 0 || (soleWriter !== undefined && !this.#outage.absent.includes(soleWriter));
      const writers = isRefused ? [soleWriter ?? lastWrite?.host ?? 0] : hosts;
      if (this.#hasWritten(since) && writers.some((host) => host === lastWrite?.host)) return;
      const step = (this.#tick - firstTick) / this.#stepTicks;
      if (Number.isInteger(step)) this.#writeBatch(must(rotate(writers, step)[0], 'a host'), batchSize);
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
