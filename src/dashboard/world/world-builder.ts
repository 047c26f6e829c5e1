import type { EventLog } from '../../explore/recorded/event-log.ts';
import { getKindCode } from '../../explore/recorded/event-log.ts';
import { must } from '../../lib/assert.ts';
import type { RareEvent } from '../../trace/event.ts';
import type { NodeRows } from './node-rows.ts';
import type { ActiveFault, AdoptedEpoch, NodeState, WorldState } from './world-state.ts';
import { OPINION } from './world-state.ts';

/** Stands for a clock, disk or network that works normally, in place of the description of a fault. */
const NO_FAULT = '';

/** Maps the kind code of a membership event to the resulting opinion of the node about its peer. */
const OPINION_AFTER: ReadonlyMap<number, number> = new Map([
  [getKindCode('member-joined'), OPINION.member],
  [getKindCode('member-cleared'), OPINION.member],
  [getKindCode('member-suspected'), OPINION.suspected],
  [getKindCode('member-removed'), OPINION.unknown],
]);

/**
 * A mutable `WorldState` (the state of all nodes and links) to which a run's events are applied in order.
 * Used by `WorldTimeline` to advance from a snapshot. See `WorldState` for the meaning of the fields.
 */
export class WorldBuilder {
  /** The number of events applied so far. */
  eventCount = 0;
  readonly #rows: NodeRows;
  readonly #hostCount: number;
  // The arrays have one element per node, indexed by the node's row in `#rows`.
  readonly #nodeStates: NodeState[];
  readonly #clockFaults: string[];
  readonly #diskFaults: string[];
  readonly #inputDelayTicks: number[];
  readonly #epochs: (AdoptedEpoch | undefined)[];
  #linkFaults: readonly ActiveFault[];
  /** The packet loss rate, such as `1/10`, or `NO_FAULT`. */
  #lossRate: string;
  /** What each node believes about each other: a square matrix of `OPINION` values, one row per observer. */
  readonly #opinions: Uint8Array;

  /** @param initialState the snapshot to continue from; by default, the state before the first event */
  constructor(rows: NodeRows, hostCount: number, initialState?: WorldState) {
    this.#rows = rows;
    this.#hostCount = hostCount;
    const copyOrFill = <T>(values: readonly T[] | undefined, fillValue: T): T[] =>
      values === undefined ? new Array<T>(rows.count).fill(fillValue) : [...values];
    this.eventCount = initialState?.eventCount ?? 0;
    this.#nodeStates = copyOrFill<NodeState>(initialState?.nodeStates, 'waiting');
    this.#clockFaults = copyOrFill(initialState?.clocks, NO_FAULT);
    this.#diskFaults = copyOrFill(initialState?.disks, NO_FAULT);
    this.#inputDelayTicks = copyOrFill(initialState?.slowBy, 0);
    this.#epochs = copyOrFill<AdoptedEpoch | undefined>(initialState?.epochs, undefined);
    this.#linkFaults = initialState?.faults ?? [];
    this.#lossRate = initialState?.loss ?? NO_FAULT;
    this.#opinions =
      initialState === undefined ? new Uint8Array(rows.count * rows.count) : initialState.opinions.slice();
  }

  /** Applies a membership event: updates what `node` believes about `peer`. Other event kinds are ignored. */
  addOpinion(kind: number, node: number, peer: number): void {
    const opinion = OPINION_AFTER.get(kind);
    if (opinion === undefined) return;
    const [observer, subject] = [this.#rows.rowOf(node), this.#rows.rowOf(peer)];
    if (observer >= 0 && subject >= 0) this.#opinions[observer * this.#rows.count + subject] = opinion;
  }

  /** Applies an event that changes hosts, links or the ring. */
  addEvent(event: RareEvent): void {
    switch (event.kind) {
      case 'fault-installed': {
        const { fault: id, name, tick: startTick, groups = [] } = event;
        this.#linkFaults = [...this.#linkFaults, { id, name, startTick, groups }];
        return;
      }
      case 'fault-removed':
        this.#linkFaults = this.#linkFaults.filter(({ id }) => id !== event.fault);
        return;
      case 'healed':
        this.#linkFaults = [];
        return;
      case 'loss-changed': {
        const { numerator, denominator } = event.loss;
        this.#lossRate = numerator === 0 ? NO_FAULT : `${numerator}/${denominator}`;
        return;
      }
      default:
        if ('node' in event) this.#applyHostEvent(event, this.#rows.rowOf(event.node));
    }
  }

  /** Returns an immutable copy of the current state. */
  state(): WorldState {
    return {
      eventCount: this.eventCount,
      nodeStates: [...this.#nodeStates],
      clocks: [...this.#clockFaults],
      disks: [...this.#diskFaults],
      slowBy: [...this.#inputDelayTicks],
      epochs: [...this.#epochs],
      faults: this.#linkFaults,
      loss: this.#lossRate,
      opinions: this.#opinions.slice(),
    };
  }

  #applyHostEvent(event: RareEvent, row: number): void {
    switch (event.kind) {
      case 'host-started':
        return this.#startNode(row);
      case 'host-crashed':
        this.#nodeStates[row] = 'crashed';
        return;
      case 'host-paused':
        this.#nodeStates[row] = 'paused';
        return;
      case 'host-resumed':
        this.#nodeStates[row] = 'up';
        return;
      case 'host-slowed':
        this.#inputDelayTicks[row] = event.byTicks;
        return;
      // `sound` means that the clock or disk works normally again.
      case 'clock-changed':
        this.#clockFaults[row] = event.fault === 'sound' ? NO_FAULT : event.fault;
        return;
      case 'disk-changed':
        this.#diskFaults[row] = event.fault === 'sound' ? NO_FAULT : event.fault;
        return;
      case 'noted':
        if (event.note.kind !== 'epoch-adopted') return;
        this.#epochs[row] = {
          number: event.note.epoch,
          owners: event.note.owners,
          target: event.note.target,
        };
        return;
      default:
        return;
    }
  }

  /**
   * Marks a node as up, knowing only itself. After a disk loss, also marks the host's previous node as
   * replaced.
   */
  #startNode(row: number): void {
    const { count } = this.#rows;
    this.#nodeStates[row] = 'up';
    this.#opinions.fill(OPINION.unknown, row * count, (row + 1) * count);
    this.#opinions[row * count + row] = OPINION.member;
    const id = must(this.#rows.ids[row], `identity of row ${row}`);
    // Each disk loss adds the host count to the node ID.
    const previousNodeRow = this.#rows.rowOf(id - this.#hostCount);
    if (previousNodeRow >= 0) this.#nodeStates[previousNodeRow] = 'replaced';
  }
}

/**
 * Advances `builder` until `eventCount` events of the log have been applied.
 * @param worldEvents the events that change hosts, links or the ring, each with its index in the log
 * @param firstIndex the index of the first entry of `worldEvents` that has not been applied
 * @returns the `firstIndex` for the next call
 */
export function addEventsUpTo(
  builder: WorldBuilder,
  { kind, node, peer }: EventLog,
  worldEvents: readonly { readonly at: number; readonly event: RareEvent }[],
  firstIndex: number,
  eventCount: number,
): number {
  let nextIndex = firstIndex;
  for (let eventIndex = builder.eventCount; eventIndex < eventCount; eventIndex += 1) {
    builder.addOpinion(kind[eventIndex] as number, node[eventIndex] as number, peer[eventIndex] as number);
    for (let entry = worldEvents[nextIndex]; entry?.at === eventIndex; entry = worldEvents[nextIndex]) {
      builder.addEvent(entry.event);
      nextIndex += 1;
    }
  }
  builder.eventCount = eventCount;
  return nextIndex;
}
