import type { NodeId } from '../../base/model/ids.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import { type Fault, listFaultPeriods, readFaultChange } from '../../sim/trace/fault-periods.ts';
import { addToList } from '../collections.ts';
import type { TraceIndex } from './trace-index.ts';

/** An inclusive range of ticks in which a node is faulty. */
export interface FaultInterval {
  readonly kind: 'down' | 'paused' | 'clock' | 'slow';
  readonly from: number;
  /** Infinity if the fault never ends. */
  readonly to: number;
  /** The event that started the fault. Undefined for the downtime before a node's first start. */
  readonly cause?: RareEvent;
}

/** An inclusive range of ticks in which a network fault is active. */
export interface LinkFaultInterval {
  /** The ID under which the fault was installed, or -1 for packet loss on all links. */
  readonly fault: number;
  readonly name: string;
  /** For a partition: the groups of hosts that are cut off from each other. */
  readonly groups?: readonly (readonly number[])[];
  readonly from: number;
  /** Infinity if the fault never ends. */
  readonly to: number;
}

/** Pseudo fault ID for packet loss on all links, which is a setting rather than an installed fault. */
const GLOBAL_LOSS = -1;
/** Clock faults that are instantaneous: the clock jumps, then runs at normal speed. */
const INSTANT_CLOCK_FAULTS = ['offset', 'step'];

/**
 * Looks up the faults of a run by node and time. Checkers use it to decide whether a fault excuses a slow reply or
 * the removal of a member.
 */
export class FaultTimeline {
  readonly linkFaults: LinkFaultInterval[] = [];
  readonly #faultsByNode = new Map<NodeId, FaultInterval[]>();

  constructor(trace: TraceIndex) {
    const events = trace.faultAndMemberEvents.map(({ event }) => event);
    // A node counts as down until its first start.
    for (const event of events)
      if (event.kind === 'host-started' && !this.#faultsByNode.has(event.node))
        this.#faultsByNode.set(event.node, [{ kind: 'down', from: 0, to: event.tick }]);
    // Each node stands for itself: one that has lost its disk stays down, although its host comes back.
    for (const period of listFaultPeriods(events, (node) => node))
      this.#add(period, period.to && events[period.to.eventIndex]);
  }

  /** All nodes that ever started. */
  get nodes(): readonly NodeId[] {
    return [...this.#faultsByNode.keys()];
  }

  faultsOf(node: NodeId): readonly FaultInterval[] {
    return this.#faultsByNode.get(node) ?? [];
  }

  /**
   * Returns a fault of the node that overlaps the ticks [from, to]. A node that never started is down.
   * @param kinds restricts the search to these kinds
   */
  findFault(
    node: NodeId,
    from: number,
    to: number,
    kinds?: readonly FaultInterval['kind'][],
  ): FaultInterval | undefined {
    const faults = this.#faultsByNode.get(node) ?? [{ kind: 'down', from: 0, to: Infinity }];
    return faults.find(
      (fault) => fault.from <= to && fault.to >= from && (kinds?.includes(fault.kind) ?? true),
    );
  }

  /** Returns the network faults that overlap the ticks [from, to]. */
  findLinkFaults(from: number, to: number): readonly LinkFaultInterval[] {
    return this.linkFaults.filter((fault) => fault.from <= to && fault.to >= from);
  }

  #add({ kind, cause }: Fault, end: RareEvent | undefined): void {
    const [from, to] = [cause.tick, end?.tick ?? Infinity];
    switch (kind) {
      case 'link':
        return void this.linkFaults.push({ ...cause, from, to });
      case 'loss':
        return void this.linkFaults.push({ fault: GLOBAL_LOSS, name: kind, from, to });
      case 'down':
      case 'paused':
      case 'slow':
        return addToList(this.#faultsByNode, cause.node, { kind, from, to, cause });
      case 'clock': {
        const isInstant = INSTANT_CLOCK_FAULTS.includes(cause.fault);
        addToList(this.#faultsByNode, cause.node, { kind, from, to: isInstant ? from : to, cause });
        // Repairing a faulty clock makes it jump, which counts as a one-tick fault.
        if (end !== undefined && readFaultChange(end)?.begins === undefined)
          addToList(this.#faultsByNode, cause.node, { kind, from: to, to, cause: end });
        return;
      }
      default:
        // These excuse nothing.
        kind satisfies 'disk' | 'stopped' | 'signal' | 'aimed' | 'action';
    }
  }
}
