import type { NodeId } from '../../base/model/ids.ts';
import type { RunFigures } from './run-facts.ts';

/** A crash, and how the others have reacted until the node's restart or the end of the run. */
export interface Outage {
  readonly node: NodeId;
  readonly tick: number;
  lastRemovalTick: number | undefined;
  /** `brief`: the node was back before a detector had to notice anything. */
  outcome?: 'noticed' | 'unnoticed' | 'brief';
  /** When the last of its keys had all its copies again. */
  repairTick?: number;
}

type MemberFigures = Pick<
  RunFigures,
  | 'falseRemovals'
  | 'crashes'
  | 'unnoticedCrashes'
  | 'detectionTicks'
  | 'repairTicks'
  | 'joinTicks'
  | 'unawareNodes'
>;

/** Follows which nodes run, and whom their failure detectors take for members. */
export class MemberWatch {
  /** When a node last started or crashed, or added or removed a member. */
  lastChangeTick = 0;
  falseRemovals = 0;
  joinCount = 0;
  /** These cannot notice anything. */
  readonly pausedNodes = new Set<number>();
  readonly #deadlineTicks: number;
  /** By the ID of each running node, a bit for each member. Sets would not fit for 10 000 nodes. */
  readonly #memberBits: (number[] | undefined)[] = [];
  readonly #startTicks: number[] = [];
  readonly #outages: Outage[] = [];
  readonly #openOutages = new Map<NodeId, Outage>();
  /** The node whose first start came last, and when each of the others first added it. */
  #newest = { node: 0, tick: 0, joinTicks: new Map<number, number>() };
  #runningCount = 0;
  /** The ticks of all crashes minus those of all starts. */
  #uptimeOffset = 0;

  /** @param deadlineTicks the time within which a detector should notice a crash */
  constructor(deadlineTicks: number) {
    this.#deadlineTicks = deadlineTicks;
  }

  addStart(node: NodeId, tick: number): void {
    const outage = this.#openOutages.get(node);
    if (outage !== undefined) {
      const isNoticed = outage.lastRemovalTick !== undefined && !this.#isListed(outage);
      const isBrief = !isNoticed && tick - outage.tick < this.#deadlineTicks;
      outage.outcome = isBrief ? 'brief' : this.#judge(outage);
    }
    this.#openOutages.delete(node);
    this.#memberBits[node] = [];
    if (this.#startTicks[node] === undefined) this.#newest = { node, tick, joinTicks: new Map() };
    this.#startTicks[node] = tick;
    this.#runningCount += 1;
    this.#uptimeOffset -= tick;
    this.lastChangeTick = tick;
  }

  /** Returns undefined if the node was not running. */
  addCrash(node: NodeId, tick: number): Outage | undefined {
    if (this.#memberBits[node] === undefined) return undefined;
    this.#memberBits[node] = undefined;
    this.pausedNodes.delete(node);
    this.#runningCount -= 1;
    this.#uptimeOffset += tick;
    this.lastChangeTick = tick;
    const outage = { node, tick, lastRemovalTick: undefined };
    this.#outages.push(outage);
    this.#openOutages.set(node, outage);
    return outage;
  }

  addJoin(observer: NodeId, member: NodeId, tick: number): void {
    const bits = this.#memberBits[observer] ?? [];
    while (bits.length <= member >> 4) bits.push(0);
    bits[member >> 4] = (bits[member >> 4] ?? 0) | (1 << (member & 15));
    if (member === this.#newest.node && !this.#newest.joinTicks.has(observer))
      this.#newest.joinTicks.set(observer, tick);
    this.joinCount += 1;
    this.lastChangeTick = tick;
  }

  addRemoval(observer: NodeId, member: NodeId, tick: number): void {
    const bits = this.#memberBits[observer] ?? [];
    bits[member >> 4] = (bits[member >> 4] ?? 0) & ~(1 << (member & 15));
    const outage = this.#openOutages.get(member);
    if (outage && this.#hasWitnessed(observer, outage)) outage.lastRemovalTick = tick;
    else if (this.#memberBits[member] !== undefined) this.falseRemovals += 1;
    this.lastChangeTick = tick;
  }

  /** Whether the observer has reported that the member joined, and has not removed it since. */
  lists(observer: number, member: number): boolean {
    return (((this.#memberBits[observer]?.[member >> 4] ?? 0) >> (member & 15)) & 1) === 1;
  }

  /** Returns undefined unless the node is down. */
  findCrashTick(node: NodeId): number | undefined {
    return this.#openOutages.get(node)?.tick;
  }

  /** Returns the sum of the times for which each node has run. */
  countNodeTicks(now: number): number {
    return this.#uptimeOffset + this.#runningCount * now;
  }

  measure(): MemberFigures {
    let [unnoticedCrashes, detectionTicks, repairTicks] = [0, -1, -1];
    for (const outage of this.#outages) {
      const { tick, lastRemovalTick, repairTick, outcome = this.#judge(outage) } = outage;
      if (outcome === 'unnoticed') unnoticedCrashes += 1;
      if (outcome !== 'noticed' || lastRemovalTick === undefined) continue;
      detectionTicks = Math.max(detectionTicks, lastRemovalTick - tick);
      if (repairTick !== undefined) repairTicks = Math.max(repairTicks, repairTick - lastRemovalTick, 0);
    }
    return {
      falseRemovals: this.falseRemovals,
      crashes: this.#outages.length,
      unnoticedCrashes,
      detectionTicks: detectionTicks < 0 ? null : detectionTicks,
      repairTicks: repairTicks < 0 ? null : repairTicks,
      ...this.#measureJoin(),
    };
  }

  /** A node that crashes before all have heard of it says nothing about the speed of gossip. */
  #measureJoin(): Pick<RunFigures, 'joinTicks' | 'unawareNodes'> {
    const { node, tick, joinTicks } = this.#newest;
    const unaware = this.#memberBits.filter((bits, id) => bits && id !== node && !joinTicks.has(id));
    return {
      joinTicks: unaware.length > 0 || joinTicks.size === 0 ? null : Math.max(...joinTicks.values()) - tick,
      unawareNodes: this.#memberBits[node] === undefined ? 0 : unaware.length,
    };
  }

  #judge(outage: Outage): 'noticed' | 'unnoticed' {
    return this.#isListed(outage) ? 'unnoticed' : 'noticed';
  }

  #isListed(outage: Outage): boolean {
    return this.#memberBits.some(
      (_, observer) => this.lists(observer, outage.node) && this.#hasWitnessed(observer, outage),
    );
  }

  /** A node that starts later may remember the member from its disk, which says nothing about its detector. */
  #hasWitnessed(observer: number, { tick }: Outage): boolean {
    return (this.#startTicks[observer] ?? Infinity) <= tick && !this.pausedNodes.has(observer);
  }
}
