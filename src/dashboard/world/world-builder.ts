import type { EventLog } from '../../explore/recorded/event-log.ts';
import { getKindCode } from '../../explore/recorded/event-log.ts';
import { must } from '../../lib/assert.ts';
import type { RareEvent } from '../../trace/event.ts';
import type { NodeRows } from './node-rows.ts';
import type { EpochSeen, FaultInForce, Life, WorldState } from './world-state.ts';

/** Indexes in `OPINIONS`. */
const UNKNOWN = 0;
const MEMBER = 1;
const SUSPECTED = 2;

/** The opinion that a node has of another after an event, by the code of its kind. */
const OPINION_AFTER: ReadonlyMap<number, number> = new Map([
  [getKindCode('member-joined'), MEMBER],
  [getKindCode('member-cleared'), MEMBER],
  [getKindCode('member-suspected'), SUSPECTED],
  [getKindCode('member-removed'), UNKNOWN],
]);

/** Builds the state of the world from the events of a run, one by one. */
export class WorldBuilder {
  /** The number of events that were applied. */
  at = 0;
  readonly #rows: NodeRows;
  readonly #hosts: number;
  readonly #lives: Life[];
  readonly #clocks: string[];
  readonly #disks: string[];
  readonly #slowBy: number[];
  readonly #epochs: (EpochSeen | undefined)[];
  #faults: readonly FaultInForce[];
  #loss: string;
  readonly #opinions: Uint8Array;

  /** @param hosts the number of hosts. Identities above it are later ones of the same hosts: see `hostNumber` */
  constructor(rows: NodeRows, hosts: number, from?: WorldState) {
    this.#rows = rows;
    this.#hosts = hosts;
    const copyOrFill = <T>(values: readonly T[] | undefined, initial: T): T[] =>
      values === undefined ? new Array<T>(rows.count).fill(initial) : [...values];
    this.at = from?.at ?? 0;
    this.#lives = copyOrFill<Life>(from?.lives, 'waiting');
    this.#clocks = copyOrFill(from?.clocks, '');
    this.#disks = copyOrFill(from?.disks, '');
    this.#slowBy = copyOrFill(from?.slowBy, 0);
    this.#epochs = copyOrFill<EpochSeen | undefined>(from?.epochs, undefined);
    this.#faults = from?.faults ?? [];
    this.#loss = from?.loss ?? '';
    this.#opinions = from === undefined ? new Uint8Array(rows.count * rows.count) : from.opinions.slice();
  }

  /** Applies an event by its columns: changes in what nodes think of each other. */
  addOpinion(kind: number, node: number, peer: number): void {
    const opinion = OPINION_AFTER.get(kind);
    if (opinion === undefined) return;
    const [observer, about] = [this.#rows.rowOf(node), this.#rows.rowOf(peer)];
    if (observer >= 0 && about >= 0) this.#opinions[observer * this.#rows.count + about] = opinion;
  }

  /** Applies an event that changes hosts, links or the ring. */
  addEvent(event: RareEvent): void {
    switch (event.kind) {
      case 'fault-installed': {
        const { fault: number, name, tick: since, groups = [] } = event;
        this.#faults = [...this.#faults, { number, name, since, groups }];
        return;
      }
      case 'fault-removed':
        this.#faults = this.#faults.filter(({ number }) => number !== event.fault);
        return;
      case 'healed':
        this.#faults = [];
        return;
      case 'loss-changed': {
        const { numerator, denominator } = event.loss;
        this.#loss = numerator === 0 ? '' : `${numerator}/${denominator}`;
        return;
      }
      default:
        if ('node' in event) this.#changeHost(event, this.#rows.rowOf(event.node));
    }
  }

  state(): WorldState {
    return {
      at: this.at,
      lives: [...this.#lives],
      clocks: [...this.#clocks],
      disks: [...this.#disks],
      slowBy: [...this.#slowBy],
      epochs: [...this.#epochs],
      faults: this.#faults,
      loss: this.#loss,
      opinions: this.#opinions.slice(),
    };
  }

  #changeHost(event: RareEvent, row: number): void {
    switch (event.kind) {
      case 'host-started':
        return this.#start(row);
      case 'host-crashed':
        this.#lives[row] = 'crashed';
        return;
      case 'host-paused':
        this.#lives[row] = 'paused';
        return;
      case 'host-resumed':
        this.#lives[row] = 'up';
        return;
      case 'host-slowed':
        this.#slowBy[row] = event.byTicks;
        return;
      case 'clock-changed':
        this.#clocks[row] = event.fault === 'sound' ? '' : event.fault;
        return;
      case 'disk-changed':
        this.#disks[row] = event.fault === 'sound' ? '' : event.fault;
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

  /** A starting node knows only itself. If the host had lost its disk, its earlier node is replaced. */
  #start(row: number): void {
    const { count } = this.#rows;
    this.#lives[row] = 'up';
    this.#opinions.fill(UNKNOWN, row * count, (row + 1) * count);
    this.#opinions[row * count + row] = MEMBER;
    const id = must(this.#rows.ids[row], `identity of row ${row}`);
    const earlier = this.#rows.rowOf(id - this.#hosts);
    if (earlier >= 0) this.#lives[earlier] = 'replaced';
  }
}

/**
 * Applies the events up to index `to - 1` to a world.
 * @param worldEvents the events that change hosts, links or the ring
 * @param next the index in `worldEvents` to continue from
 * @returns the same for the next call
 */
export function addEventsUpTo(
  builder: WorldBuilder,
  { kind, node, peer }: EventLog,
  worldEvents: readonly { readonly at: number; readonly event: RareEvent }[],
  next: number,
  to: number,
): number {
  let nextIndex = next;
  for (let at = builder.at; at < to; at += 1) {
    builder.addOpinion(kind[at] as number, node[at] as number, peer[at] as number);
    for (let entry = worldEvents[nextIndex]; entry?.at === at; entry = worldEvents[nextIndex]) {
      builder.addEvent(entry.event);
      nextIndex += 1;
    }
  }
  builder.at = to;
  return nextIndex;
}
