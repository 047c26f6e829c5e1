import type { NodeId } from '../../core/ids.ts';
import type { RareEvent } from '../../trace/event.ts';
import type { TraceIndex } from './trace-index.ts';

/** A state in which a node does not work normally, from one tick to another, both included. */
export interface FaultInterval {
  readonly kind: 'down' | 'paused' | 'clock' | 'slow';
  readonly from: number;
  /** Infinity while it lasts. */
  readonly to: number;
  /** The event that began it; undefined for a node that has not started yet. */
  readonly cause?: RareEvent;
}

/** A network fault, from one tick to another, both included. */
export interface LinkFaultInterval {
  /** The number of the installation; -1 for packet loss on all links. */
  readonly fault: number;
  readonly name: string;
  /** For a partition: the groups of hosts that are cut off from each other. */
  readonly groups?: readonly (readonly number[])[];
  readonly from: number;
  /** Infinity while it lasts. */
  readonly to: number;
}

/** Sentinel for the number of a fault: packet loss on all links, which is set rather than installed. */
const GLOBAL_LOSS = -1;
/** Clock faults that happen in an instant: afterwards the clock runs at normal speed. */
const INSTANT_CLOCK_FAULTS = ['offset', 'step'];

/** The faults of each node and of the network over a whole run. */
export class FaultTimeline {
  readonly linkFaults: readonly LinkFaultInterval[];
  /** Faults of nodes. During the constructor only those that have ended, afterwards all. */
  readonly #faults = new Map<NodeId, FaultInterval[]>();
  /** Faults that have not ended, by node and kind: `3 paused`. */
  readonly #openFaults = new Map<string, FaultInterval>();
  readonly #openLinkFaults = new Map<number, LinkFaultInterval>();
  readonly #closedLinkFaults: LinkFaultInterval[] = [];
  readonly #faultyClocks = new Set<NodeId>();

  constructor(trace: TraceIndex) {
    for (const { event } of trace.faultAndMemberEvents) this.#apply(event);
    // The name of an open fault begins with the number of its node.
    for (const [nodeAndKind, fault] of this.#openFaults)
      this.#listFaults(Number.parseInt(nodeAndKind, 10)).push(fault);
    this.linkFaults = [...this.#closedLinkFaults, ...this.#openLinkFaults.values()];
  }

  /** All nodes that ever started. */
  get nodes(): readonly NodeId[] {
    return [...this.#faults.keys()];
  }

  faultsOf(node: NodeId): readonly FaultInterval[] {
    return this.#faults.get(node) ?? [];
  }

  /** The first fault that a node had at any time during these ticks; a node that never started is down. */
  findFault(
    node: NodeId,
    from: number,
    to: number,
    kinds?: readonly FaultInterval['kind'][],
  ): FaultInterval | undefined {
    const faults = this.#faults.get(node) ?? [{ kind: 'down', from: 0, to: Infinity }];
    return faults.find(
      (fault) => fault.from <= to && fault.to >= from && (kinds?.includes(fault.kind) ?? true),
    );
  }

  findLinkFaults(from: number, to: number): readonly LinkFaultInterval[] {
    return this.linkFaults.filter((fault) => fault.from <= to && fault.to >= from);
  }

  #apply(event: RareEvent): void {
    const { tick } = event;
    switch (event.kind) {
      case 'host-started':
        if (!this.#faults.has(event.node))
          this.#listFaults(event.node).push({ kind: 'down', from: 0, to: tick });
        return this.#close(event.node, 'down', tick);
      case 'host-crashed':
        this.#close(event.node, 'paused', tick);
        return this.#begin(event.node, 'down', event);
      case 'host-paused':
        return this.#begin(event.node, 'paused', event);
      case 'host-resumed':
        return this.#close(event.node, 'paused', tick);
      case 'host-slowed':
        this.#close(event.node, 'slow', tick);
        return event.byTicks > 0 ? this.#begin(event.node, 'slow', event) : undefined;
      case 'clock-changed':
        return this.#changeClock(event.node, event.fault, event);
      case 'fault-installed': {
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
        for (const fault of [...this.#openLinkFaults.keys()]) this.#closeLinkFault(fault, tick);
        for (const node of this.#faults.keys()) this.#close(node, 'slow', tick);
        return;
      default:
        return;
    }
  }

  /** The fault `sound` repairs the clock: it jumps back to the right time, which counts as a fault of one tick. */
  #changeClock(node: NodeId, fault: string, event: RareEvent): void {
    this.#close(node, 'clock', event.tick);
    const wasFaulty = this.#faultyClocks.delete(node);
    if (fault === 'sound' && !wasFaulty) return;
    this.#begin(node, 'clock', event);
    if (fault === 'sound' || INSTANT_CLOCK_FAULTS.includes(fault)) this.#close(node, 'clock', event.tick);
    if (fault !== 'sound') this.#faultyClocks.add(node);
  }

  #begin(node: NodeId, kind: FaultInterval['kind'], cause: RareEvent): void {
    const nodeAndKind = `${node} ${kind}`;
    if (!this.#openFaults.has(nodeAndKind))
      this.#openFaults.set(nodeAndKind, { kind, from: cause.tick, to: Infinity, cause });
  }

  #close(node: NodeId, kind: FaultInterval['kind'], tick: number): void {
    const nodeAndKind = `${node} ${kind}`;
    const fault = this.#openFaults.get(nodeAndKind);
    if (fault === undefined) return;
    this.#openFaults.delete(nodeAndKind);
    this.#listFaults(node).push({ ...fault, to: tick });
  }

  #closeLinkFault(faultNumber: number, tick: number): void {
    const fault = this.#openLinkFaults.get(faultNumber);
    if (fault === undefined) return;
    this.#openLinkFaults.delete(faultNumber);
    this.#closedLinkFaults.push({ ...fault, to: tick });
  }

  #listFaults(node: number): FaultInterval[] {
    const nodeFaults = this.#faults.get(node as NodeId);
    if (nodeFaults !== undefined) return nodeFaults;
    const created: FaultInterval[] = [];
    this.#faults.set(node as NodeId, created);
    return created;
  }
}
