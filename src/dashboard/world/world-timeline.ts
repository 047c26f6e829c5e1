import type { Playback } from '../../explore/recorded/playback.ts';
import { must } from '../../lib/assert.ts';
import { NodeRows } from './node-rows.ts';
import { addEventsUpTo, WorldBuilder } from './world-builder.ts';
import type { WorldState } from './world-state.ts';

/** Memory limit of the snapshots. With many nodes there are fewer, and finding a state takes longer. Unit: bytes. */
const MAX_SNAPSHOT_BYTES = 48_000_000;
const MIN_STEP_EVENTS = 2048;

/**
 * Returns the state of the world after any number of events. It starts from the last snapshot before that moment and applies
 * the events since, so going back gives exactly the same state as going forward.
 */
export class WorldTimeline {
  readonly rows: NodeRows;
  readonly #playback: Playback;
  readonly #step: number;
  /** Snapshots after every `step` events, each with the index of the next event in `worldEvents`. */
  readonly #snapshots: { readonly state: WorldState; readonly next: number }[] = [];
  #last: WorldState | undefined;

  constructor(playback: Playback) {
    const { log, outcome } = playback;
    this.#playback = playback;
    this.rows = NodeRows.of(log);
    /** An opinion for each pair of nodes, and about 64 bytes of other state for each node. */
    const snapshotBytes = this.rows.count ** 2 + this.rows.count * 64;
    this.#step = Math.max(MIN_STEP_EVENTS, Math.ceil((log.length * snapshotBytes) / MAX_SNAPSHOT_BYTES));
    const builder = new WorldBuilder(this.rows, outcome.hosts);
    this.#snapshots.push({ state: builder.state(), next: 0 });
  }

  /** @param at the number of events that have happened */
  at(at: number): WorldState {
    if (this.#last?.at === at) return this.#last;
    const { log, worldEvents, outcome } = this.#playback;
    const to = Math.max(0, Math.min(at, log.length));
    this.#addSnapshots(Math.floor(to / this.#step));
    const from = must(this.#snapshots[Math.floor(to / this.#step)], 'a snapshot');
    const builder = new WorldBuilder(this.rows, outcome.hosts, from.state);
    addEventsUpTo(builder, log, worldEvents, from.next, to);
    this.#last = builder.state();
    return this.#last;
  }

  #addSnapshots(index: number): void {
    const { log, worldEvents, outcome } = this.#playback;
    while (this.#snapshots.length <= index) {
      const from = must(this.#snapshots.at(-1), 'a snapshot');
      const builder = new WorldBuilder(this.rows, outcome.hosts, from.state);
      const next = addEventsUpTo(builder, log, worldEvents, from.next, this.#snapshots.length * this.#step);
      this.#snapshots.push({ state: builder.state(), next });
    }
  }
}
