import type { Playback } from '../../explore/recorded/playback.ts';
import { must } from '../../lib/assert.ts';
import { NodeRows } from './node-rows.ts';
import { addEventsUpTo, WorldBuilder } from './world-builder.ts';
import type { WorldState } from './world-state.ts';

/** Memory budget for snapshots. Larger clusters get fewer snapshots, which makes seeking slower. */
const MAX_SNAPSHOT_BYTES = 48_000_000;
/** The minimum number of events between two snapshots. */
const MIN_SNAPSHOT_INTERVAL = 2048;

/**
 * Provides random access to the state of all nodes and links during a run. A lookup starts from the nearest
 * earlier snapshot and replays the events since, so seeking backward gives the same state as playing forward.
 */
export class WorldTimeline {
  readonly rows: NodeRows;
  readonly #playback: Playback;
  readonly #snapshotInterval: number;
  /**
   * One snapshot per `#snapshotInterval` events, created lazily, with the index in `worldEvents` to resume
   * from.
   */
  readonly #snapshots: { readonly state: WorldState; readonly nextWorldEvent: number }[] = [];
  #cachedState: WorldState | undefined;

  constructor(playback: Playback) {
    const { log, outcome } = playback;
    this.#playback = playback;
    this.rows = NodeRows.of(log);
    // One byte for each pair of nodes, plus about 64 bytes of other state per node.
    const snapshotBytes = this.rows.count ** 2 + this.rows.count * 64;
    this.#snapshotInterval = Math.max(
      MIN_SNAPSHOT_INTERVAL,
      Math.ceil((log.length * snapshotBytes) / MAX_SNAPSHOT_BYTES),
    );
    const builder = new WorldBuilder(this.rows, outcome.hosts);
    this.#snapshots.push({ state: builder.state(), nextWorldEvent: 0 });
  }

  /** Returns the state after the first `eventCount` events. */
  stateAt(eventCount: number): WorldState {
    if (this.#cachedState?.eventCount === eventCount) return this.#cachedState;
    const { log, worldEvents, outcome } = this.#playback;
    const clampedCount = Math.max(0, Math.min(eventCount, log.length));
    const snapshotIndex = Math.floor(clampedCount / this.#snapshotInterval);
    this.#addSnapshots(snapshotIndex);
    const snapshot = must(this.#snapshots[snapshotIndex], 'a snapshot');
    const builder = new WorldBuilder(this.rows, outcome.hosts, snapshot.state);
    addEventsUpTo(builder, log, worldEvents, snapshot.nextWorldEvent, clampedCount);
    this.#cachedState = builder.state();
    return this.#cachedState;
  }

  /** Creates the missing snapshots up to and including `index`. */
  #addSnapshots(index: number): void {
    const { log, worldEvents, outcome } = this.#playback;
    while (this.#snapshots.length <= index) {
      const snapshot = must(this.#snapshots.at(-1), 'a snapshot');
      const builder = new WorldBuilder(this.rows, outcome.hosts, snapshot.state);
      const nextWorldEvent = addEventsUpTo(
        builder,
        log,
        worldEvents,
        snapshot.nextWorldEvent,
        this.#snapshots.length * this.#snapshotInterval,
      );
      this.#snapshots.push({ state: builder.state(), nextWorldEvent });
    }
  }
}
