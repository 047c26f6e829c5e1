/** Turns a kind of fault and a target into acts, within what the scenario allows. Jepsen calls this the nemesis. */

import { assert } from '../../base/lib/assert.ts';
import { majorityOf } from '../../base/lib/numbers.ts';
import { rotate } from '../../base/lib/order.ts';
import type { DrawnEntry } from '../../scenario/faults/draw/fault-generator.ts';
import { SwarmRandom } from '../../scenario/faults/draw/swarm-random.ts';
import { expandEntry } from '../../scenario/faults/entry-types.ts';
import type { Act } from '../../sim/acts/act.ts';
import { type HostGroup, RECOVERY_FAILOVERS, type RoundLimits } from '../plan/rounds/limits.ts';
import type { Fault, Step, Target } from '../plan/rounds/scripts.ts';
import type { ActLog } from './act-log.ts';
import type { Context } from './context.ts';
import type { Moment } from './moments.ts';
import { drawEntries, numberEntries, type PlacedFault } from './plan/forms.ts';

/** A fault that a script has begun. `since` counts the writes that had been sent before it. */
export interface Outage extends Fault, Readonly<Record<'at' | 'since', number>> {
  readonly hosts: readonly number[];
  readonly acts: readonly Act[];
  until: number;
  cause?: Moment | undefined;
}

/** After these a host must copy its data back, before another may fail. */
const DESTRUCTIVE_KINDS: readonly string[] = ['lost', 'rot', 'older', 'copied', 'swapped'];
/** The checkers look for the other kinds in the plan. */
const SCRIPTED_KINDS: readonly string[] = [
  'crash',
  'kill',
  'pause',
  'partition',
  'loss',
  'disk',
  'full',
  'eio',
];

export function isDestructive(fault: Fault | undefined): boolean {
  return DESTRUCTIVE_KINDS.includes(fault?.kind ?? '');
}

export function takesMajority({ target, isWide }: Step): boolean {
  return isWide ?? (target === 'all' || target === 'majority' || target === 'all-but-leader');
}

/** Whether the scenario promises to survive this. A cluster rests around a lost disk, and its hosts come back. */
export function allows({ kinds, keepsMajority, busy }: RoundLimits, fault: Step): boolean {
  const { kind, form } = fault;
  if (kind === 'distance' || kind === 'busy') return kind === 'distance' || busy !== undefined;
  return (
    kinds.includes(kind) && !(keepsMajority && takesMajority(fault)) && form !== 'alone' && form !== 'forever'
  );
}

/** Whether the cluster must recover between two faults. A host that is still recovering is no part of a healthy majority. */
export function needsRest({ keepsMajority }: RoundLimits, previous: Fault, next: Fault): boolean {
  return keepsMajority || isDestructive(previous) || isDestructive(next);
}

/** Chooses victims before the run. No group has a spared host. */
export function drawVictims(
  target: Target,
  { groups, canHitLeader }: RoundLimits,
  random: SwarmRandom,
): Pick<PlacedFault, 'hosts' | 'hitsLeader' | 'order'> {
  const group = random.pick('group', groups);
  const order = random.shuffle('hosts', group.hosts);
  if (typeof target === 'number') return { hosts: [target], order };
  const hosts = target === 'all' ? groups.flatMap((one) => one.hosts) : takeHosts(target, order, group);
  return { hosts: hosts.sort((a, b) => a - b), order, hitsLeader: target === 'leader' && canHitLeader };
}

function takeHosts(target: Target, order: readonly number[], group: HostGroup | undefined): number[] {
  if (target === 'all-but-leader') return order.slice(1);
  if (target === 'majority') return order.slice(0, majorityOf(order.length));
  return order.slice(0, (target === 'minority' && group?.minority) || 1);
}

export class Nemesis {
  readonly outages: Outage[] = [];
  readonly log: ActLog;
  /** Behind proxies, these are not the workload's targets. */
  readonly #dataGroup: HostGroup | undefined;
  readonly #context: Context;
  /** The first is the one whose last fault is longest ago. */
  readonly #members: number[];

  constructor(context: Context, log: ActLog) {
    [this.#context, this.log] = [context, log];
    const { groups, canHitLeader } = context.limits;
    const { baseline, seed } = context.scenario;
    this.#dataGroup =
      groups.find((group) => group.hosts.some((host) => baseline?.replicas?.hosts.includes(host))) ??
      (canHitLeader ? groups[0] : groups.toSorted((a, b) => a.hosts.length - b.hosts.length).at(-1));
    this.#members = groups.flatMap(({ members }) => rotate(members, seed));
  }

  /** The hosts that are cut off or paused now. */
  get absentHosts(): readonly number[] {
    return this.outages.flatMap(({ kind, hosts, until }) =>
      (kind === 'partition' || kind === 'pause') && until > this.#context.tick ? hosts : [],
    );
  }

  listMembers(group = this.#dataGroup): readonly number[] {
    return this.#members.filter((host) => group?.hosts.includes(host));
  }

  /** Chooses victims during the run, by default among the hosts with the data. */
  choose(target: Target, group = this.#dataGroup): readonly number[] {
    if (typeof target === 'number') return [target];
    if (target === 'all') return this.#context.limits.groups.flatMap(({ hosts }) => hosts);
    const members = this.listMembers(group);
    if (target !== 'leader' && target !== 'all-but-leader') return takeHosts(target, members, group);
    const leader = this.#context.findLeader(members);
    return target === 'leader' ? [leader] : members.filter((host) => host !== leader);
  }

  /** Counts how many more hosts of a group may fail, beside these and those that are still recovering. */
  countSpareHosts({ hosts, minority }: HostGroup, victims: readonly number[] = []): number {
    const { limits, tick } = this.#context;
    if (!limits.keepsMajority) return Infinity;
    const recent = this.outages.filter(
      ({ until }) => until + RECOVERY_FAILOVERS * limits.failoverTicks > tick,
    );
    const failed = [...victims, ...recent.flatMap((outage) => outage.hosts)];
    return minority - hosts.filter((host) => failed.includes(host)).length;
  }

  /** Returns those of the hosts that may have this fault now. */
  permit({ kind }: Fault, hosts: readonly number[]): readonly number[] {
    assert(SCRIPTED_KINDS.includes(kind), `a script cannot inject ${kind}; use a step without play`);
    const { limits } = this.#context;
    const victims = hosts.filter((host) => this.choose('all').includes(host));
    const isSafe = limits.groups.every((group) => this.countSpareHosts(group, victims) >= 0);
    return isSafe && allows(limits, { kind, target: 'one' }) ? victims : [];
  }

  /** Begins a fault now, as far as it is allowed. */
  inject(
    { kind, form = 'plain', loses, peers }: Fault,
    victims: readonly number[],
    until: number,
  ): Outage | undefined {
    const { tick: at, limits, scenario } = this.#context;
    const [hosts, number] = [this.permit({ kind }, victims), this.log.nextNumber];
    if (hosts.length === 0 || until <= at) return undefined;
    // A fault of one link harms two hosts, and may so cost the majority.
    const fault = {
      kind,
      form,
      loses,
      peers: limits.keepsMajority ? undefined : peers,
      hosts,
      at,
      until,
      number,
    };
    const entries = drawEntries(fault, limits, new SwarmRandom(scenario.seed, `nemesis/${number}/`));
    return this.record(fault, hosts, until, this.addEntries(entries));
  }

  record(fault: Fault, hosts: readonly number[], until: number, acts: readonly Act[] = []): Outage {
    const outage = { ...fault, hosts, at: this.#context.tick, until, acts, since: this.#context.writeCount };
    this.#members.sort((a, b) => Number(hosts.includes(a)) - Number(hosts.includes(b)));
    this.outages.push(outage);
    return outage;
  }

  /** Ends a fault sooner. */
  end(outage: Outage | undefined): void {
    const { tick } = this.#context;
    if (outage) outage.until = Math.min(outage.until, tick);
    for (const act of outage?.acts ?? []) Object.assign(act, { at: Math.min(act.at, tick) });
  }

  addEntries(entries: readonly DrawnEntry[]): readonly Act[] {
    const { seed, hosts } = this.#context.scenario;
    return numberEntries(entries, 0).flatMap((entry) =>
      this.log.add(...expandEntry(entry, this.log.nextNumber, { seed, hostCount: hosts.length })),
    );
  }

  isStopped(host: number): boolean {
    return this.#findLastEnd(host, ['crash', 'kill', 'pause']) > this.#context.tick;
  }

  /** A server that has restarted is up once it listens. Some never do, and count as up after the failover time. */
  isUp(host: number): boolean {
    const { listenTicks, tick, limits } = this.#context;
    const upTick = Math.max(listenTicks.get(host) ?? -1, tick - limits.failoverTicks);
    return this.#findLastEnd(host, ['crash', 'kill']) <= upTick && !this.isStopped(host);
  }

  #findLastEnd(host: number, kinds: readonly string[]): number {
    return (
      this.outages.findLast(({ kind, hosts }) => hosts.includes(host) && kinds.includes(kind))?.until ?? -1
    );
  }
}
