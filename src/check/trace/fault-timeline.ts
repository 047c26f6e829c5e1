import type { NodeId } from '../../base/model/ids.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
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
/** The name under which a `clock-changed` event reports that the clock is repaired. */
const CLOCK_REPAIR = 'sound';
/** Clock faults that are instantaneous: the clock jumps, then runs at normal speed. */
const INSTANT_CLOCK_FAULTS = ['offset', 'step'];

/**
 * Reconstructs from a trace when each node and the network were faulty. Checkers use it to decide whether a
 * fault excuses a slow reply or the removal of a member.
 */
export class FaultTimeline {
  readonly linkFaults: readonly LinkFaultInterval[];
  readonly #faultsByNode = new Map<NodeId, FaultInterval[]>();
  /** Faults that have not ended yet, keyed by node and kind, as in `3 paused`. */
  readonly #openFaults = new Map<string, { readonly node: NodeId; readonly fault: FaultInterval }>();
  readonly #openLinkFaults = new Map<number, LinkFaultInterval>();
  readonly #closedLinkFaults: LinkFaultInterval[] = [];
  /** Nodes whose clock has had a fault and has not been repaired. */
  readonly #faultyClocks = new Set<NodeId>();

  constructor(trace: TraceIndex) {
    for (const { event } of trace.faultAndMemberEvents) this.#apply(event);
    // These faults last until the end of the run.
    for (const { node, fault } of this.#openFaults.values()) addToList(this.#faultsByNode, node, fault);
    this.linkFaults = [...this.#closedLinkFaults, ...this.#openLinkFaults.values()];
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

  #apply(event: RareEvent): void {
    const { tick } = event;
    switch (event.kind) {
      case 'host-started':
        // A node counts as down until its first start.
        if (!this.#faultsByNode.has(event.node))
          this.#faultsByNode.set(event.node, [{ kind: 'down', from: 0, to: tick }]);
        return this.#close(event.node, 'down', tick);
      case 'host-crashed':
        // A crash ends a pause.
        this.#close(event.node, 'paused', tick);
        return this.#open(event.node, 'down', event);
      case 'host-paused':
        return this.#open(event.node, 'paused', event);
      case 'host-resumed':
        return this.#close(event.node, 'paused', tick);
      case 'host-slowed':
        this.#close(event.node, 'slow', tick);
        return event.byTicks > 0 ? this.#open(event.node, 'slow', event) : undefined;
      case 'clock-changed':
        return this.#changeClock(event.node, event.fault, event);
      case 'fault-installed': {
        // Copy the event's ID, name and groups.
        const { kind: _, tick: from, ...installed } = event;
        this.#openLinkFaults.set(installed.fault, { ...installed, from, to: Infinity });
        return;
      }
      case 'fault-removed':
        return this.#closeLinkFault(event.fault, tick);
      case 'loss-changed':
        this.#closeLinkFault(GLOBAL_LOSS, tick);
        if (event.loss.numerator === 0) return;
        this.#openLinkFaults.set(GLOBAL_LOSS, { fault: GLOBAL_LOSS, name: 'loss', from: tick, to: Infinity });
        return;
      case 'healed':
        for (const faultId of [...this.#openLinkFaults.keys()]) this.#closeLinkFault(faultId, tick);
        for (const node of this.#faultsByNode.keys()) this.#close(node, 'slow', tick);
        return;
      default:
        return;
    }
  }

  /** Records a clock change. Repairing a faulty clock makes it jump, which counts as a one-tick fault. */
  #changeClock(node: NodeId, clockFault: string, event: RareEvent): void {
    this.#close(node, 'clock', event.tick);
    const wasFaulty = this.#faultyClocks.delete(node);
    const isRepair = clockFault === CLOCK_REPAIR;
    if (isRepair && !wasFaulty) return;
    this.#open(node, 'clock', event);
    if (isRepair || INSTANT_CLOCK_FAULTS.includes(clockFault)) this.#close(node, 'clock', event.tick);
    if (!isRepair) this.#faultyClocks.add(node);
  }

  #open(node: NodeId, kind: FaultInterval['kind'], cause: RareEvent): void {
    const nodeAndKind = `${node} ${kind}`;
    if (!this.#openFaults.has(nodeAndKind))
      this.#openFaults.set(nodeAndKind, { node, fault: { kind, from: cause.tick, to: Infinity, cause } });
  }

  #close(node: NodeId, kind: FaultInterval['kind'], tick: number): void {
    const nodeAndKind = `${node} ${kind}`;
    const fault = this.#openFaults.get(nodeAndKind)?.fault;
    if (fault === undefined) return;
    this.#openFaults.delete(nodeAndKind);
    addToList(this.#faultsByNode, node, { ...fault, to: tick });
  }

  #closeLinkFault(faultId: number, tick: number): void {
    const fault = this.#openLinkFaults.get(faultId);
    if (fault === undefined) return;
    this.#openLinkFaults.delete(faultId);
    this.#closedLinkFaults.push({ ...fault, to: tick });
  }
}
