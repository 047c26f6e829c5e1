/** Finds the host that a fault with `leader` hits. */
import type { Tick } from '../../base/model/time.ts';
import type { Act } from '../acts/act.ts';
import type { Plan } from '../plan.ts';
import type { Recorder } from '../trace/recorder.ts';
import type { World } from '../world/world.ts';
import type { ServingNode } from './serving-node.ts';

export interface LeaderWorld {
  readonly now: Tick;
  listRunningHosts(): readonly number[];
  schedule(delayTicks: number, callback: () => void): void;
  /** The host that has acknowledged the last write, if only one host accepts the writes of a key. */
  readonly soleWriter?: number | undefined;
  /** Asks the adapter's `leads`. An error or a timeout means no. */
  askLeads?(host: number, onAnswer: (leads: boolean) => void): void;
}

/** The hosts are asked once for this many requests of a client, so that the questions add little load. */
const REQUESTS_PER_POLL = 3;
const MIN_POLL_TICKS = 1000;
/** They are also asked this long before each fault that needs the answer. */
const LOOK_AHEAD_TICKS = 200;
/** Packets are counted since this many polls ago. */
const COUNTED_POLLS = 3;

/**
 * The leader is the host that has last begun to say so, since a deposed one may not know it yet. If no host says so,
 * it is the one that alone accepts writes. If there is none either, it is the one that has lately received the most
 * packets, since all followers talk to their leader.
 */
export class LeaderWatch {
  readonly #world: World<ServingNode>;
  readonly #clients: LeaderWorld;
  readonly #recorder: Recorder;
  /** In the order in which they began to lead. */
  readonly #claimants = new Set<number>();
  /** What each host had received at the last polls, oldest first. */
  readonly #packetCounts: (readonly number[])[] = [];
  #lastLeader: number | undefined;

  /** Create it at the scenario's tick 0. */
  constructor(
    { acts, endTick, workload }: Plan,
    world: World<ServingNode>,
    clients: LeaderWorld,
    recorder: Recorder,
  ) {
    this.#world = world;
    this.#clients = clients;
    this.#recorder = recorder;
    const requestTicks = workload?.loop.kind === 'open' ? workload.loop.everyTicks : 0;
    const interval = Math.max(MIN_POLL_TICKS, REQUESTS_PER_POLL * requestTicks);
    const ticks = acts.filter(aimsAtLeader).map(({ at }) => Math.max(0, at - LOOK_AHEAD_TICKS));
    for (let tick = 0; tick < endTick; tick += interval) ticks.push(tick);
    for (const tick of new Set(ticks)) this.#clients.schedule(tick, () => this.#poll());
  }

  findLeader(deposed?: number): number | undefined {
    const running = this.#clients.listRunningHosts().filter((host) => host !== deposed);
    const countPackets = (host: number): number =>
      this.#world.host(host).receivedCount - (this.#packetCounts[0]?.[host - 1] ?? 0);
    return (
      [...this.#claimants].findLast((host) => running.includes(host)) ??
      running.find((host) => host === this.#clients.soleWriter) ??
      running.toSorted((a, b) => countPackets(b) - countPackets(a) || a - b)[0]
    );
  }

  #poll(): void {
    this.#packetCounts.push(this.#world.hosts.map(({ receivedCount }) => receivedCount));
    if (this.#packetCounts.length > COUNTED_POLLS) this.#packetCounts.shift();
    for (const host of this.#clients.listRunningHosts())
      this.#clients.askLeads?.(host, (leads) =>
        leads ? this.#addClaim(host) : this.#claimants.delete(host),
      );
  }

  #addClaim(host: number): void {
    if ([...this.#claimants.add(host)].at(-1) !== host || host === this.#lastLeader) return;
    this.#lastLeader = host;
    this.#recorder.recordRare({
      kind: 'leader-changed',
      tick: this.#clients.now,
      node: this.#world.host(host).nodeId,
    });
  }
}

export function aimsAtLeader(act: Act): boolean {
  return 'hosts' in act && act.hosts.kind === 'leader';
}
