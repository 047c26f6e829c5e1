/** What a run has shown so far. It only listens, so the run is the same without it. */

import { must } from '../../base/lib/assert.ts';
import type { Key } from '../../base/model/ids.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { findServer, type RareEvent } from '../../sim/trace/event.ts';
import { readFaultChange } from '../../sim/trace/fault-periods.ts';
import { isDeletedKey } from '../../sim/workloads/workload-plan.ts';
import { hostNumber } from '../../sim/world/node-ids.ts';
import type { LeaderFinder, SecretMasks } from '../../sim/world/simulation-options.ts';
import type { RoundLimits } from '../plan/rounds/limits.ts';
import { type Moment, MomentWatch } from './moments.ts';

/** A script yields once in each tick. */
export type Ticks<Result = void> = Generator<void, Result, void>;

/** A write that has ended. `number` counts the writes in the order in which they were sent. */
export interface EndedWrite extends Readonly<Record<'host' | 'number' | 'request', number>> {
  readonly key: Key;
  readonly isAcknowledged: boolean;
}

/** Scripts act in steps, of which a failover time has so many. */
const STEPS_PER_FAILOVER = 8;

export class Context {
  readonly scenario: Scenario;
  readonly limits: RoundLimits;
  readonly watch: MomentWatch;
  readonly stepTicks: number;
  tick = -1;
  /** These three have happened since the last tick. */
  events: readonly RareEvent[] = [];
  moments: readonly Moment[] = [];
  endedWrites: EndedWrite[] = [];
  writeCount = 0;
  /** The last one that was acknowledged. */
  lastWrite: EndedWrite | undefined;
  readonly writtenKeys: Key[] = [];
  /** The kinds of moments at which a fault could have been aimed, by situation. */
  readonly aimedMoments = new Map<string, Moment>();
  /** The hosts on which a fault has taken effect. */
  readonly hitHosts = new Set<number>();
  /** How often another host has acknowledged a write while the leader was away. */
  takeoverCount = 0;
  /** Whether an action was to run while a host was down, and has not succeeded then. */
  lacksActionInOutage = false;
  /** When each host last began to listen on its port. */
  readonly listenTicks = new Map<number, number>();
  /** When each host last started, and how many writes had been sent by then. */
  readonly starts = new Map<number, Readonly<Record<'tick' | 'since', number>>>();
  /** Whether the other hosts refuse writes, or redirect them. */
  #hasSoleWriter: boolean;
  #leaders: LeaderFinder | undefined;
  readonly #newEvents: RareEvent[] = [];
  readonly #openWrites = new Map<number, Pick<EndedWrite, 'key' | 'number'>>();

  constructor(scenario: Scenario, masks: SecretMasks | undefined) {
    this.scenario = scenario;
    this.limits = must(scenario.roundLimits, 'rounds');
    this.stepTicks = Math.ceil(this.limits.failoverTicks / STEPS_PER_FAILOVER);
    this.watch = new MomentWatch(this.limits, scenario.hosts.length, masks);
    this.#hasSoleWriter = scenario.baseline?.norm?.writing === 1;
  }

  get soleWriter(): number | undefined {
    return this.#hasSoleWriter ? this.lastWrite?.host : undefined;
  }

  findLeader(hosts: readonly number[], deposed?: number): number {
    const guesses = [this.soleWriter, this.#leaders?.findLeader(deposed)];
    const others = hosts.filter((host) => host !== deposed || hosts.length === 1);
    return guesses.find((host) => host && others.includes(host)) ?? this.watch.findBusiest(others);
  }

  /** Whether a write has been acknowledged that was sent after so many others. */
  hasWritten(since: number): boolean {
    return (this.lastWrite?.number ?? 0) > since;
  }

  /** Returns the keys of the writes that have not been acknowledged, the oldest first. */
  listDoubtfulKeys(): readonly Key[] {
    const keys = [...this.#openWrites.values()].map(({ key }) => key);
    return keys.filter((key) => !isDeletedKey(this.scenario.workload, key));
  }

  /** Returns how a request has ended, if it has in this tick. */
  findOutcome(request: number): string | undefined {
    return this.events.flatMap((event) =>
      event.kind === 'replied' && event.request === request ? event.outcome.kind : [],
    )[0];
  }

  toHost(node: number): number {
    return hostNumber(node, this.scenario.hosts.length);
  }

  /** Waits for a tick, or until a condition holds. */
  *wait(until: number, isOver?: () => boolean): Ticks {
    while (this.tick < until && !isOver?.()) yield;
  }

  addEvent(event: RareEvent): void {
    this.watch.addEvent(event);
    this.#newEvents.push(event);
    if (event.kind === 'host-started' || (event.kind === 'noted' && event.note.kind === 'process-restarted'))
      this.starts.set(this.toHost(event.node), { tick: this.tick, since: this.writeCount });
  }

  advance(tick: number, leaders: LeaderFinder | undefined): void {
    [this.tick, this.#leaders, this.endedWrites] = [tick, leaders, []];
    this.moments = this.watch.take();
    this.events = this.#newEvents.splice(0);
    for (const event of this.events) {
      if (event.kind === 'requested' && event.operation.kind !== 'read')
        this.#openWrites.set(event.request, { key: event.operation.key, number: ++this.writeCount });
      if (event.kind === 'replied') this.#addReply(event);
      if (event.kind === 'fault-installed')
        for (const host of event.groups?.[0] ?? []) this.hitHosts.add(host);
      if ('node' in event && readFaultChange(event)?.begins) this.hitHosts.add(this.toHost(event.node));
    }
  }

  #addReply(event: Extract<RareEvent, { kind: 'replied' }>): void {
    const { request, node, outcome } = event;
    const open = this.#openWrites.get(request);
    if (open === undefined) return;
    const write = {
      ...open,
      request,
      host: findServer(event) ?? node,
      isAcknowledged: outcome.kind === 'ok',
    };
    this.endedWrites.push(write);
    if (write.isAcknowledged) this.#openWrites.delete(request);
    // Only the final reads judge a key that is deleted.
    if (!write.isAcknowledged || isDeletedKey(this.scenario.workload, write.key)) return;
    this.#hasSoleWriter ||= write.host !== node;
    this.writtenKeys.push(write.key);
    this.lastWrite = write;
  }
}
