import { must } from '../../base/lib/assert.ts';
import type { Playback } from '../../runner/report/recording/playback.ts';
import { applyEvents, createInitialState } from './apply-events.ts';
import { NodeRows } from './node-rows.ts';
import type { WorldState } from './world-state.ts';

/** Memory budget for snapshots. Larger clusters get fewer snapshots, which makes seeking slower. */
const MAX_SNAPSHOT_BYTES = 48_000_000;
/** The minimum number of events between two snapshots. */
const MIN_SNAPSHOT_INTERVAL = 2048;
/** The approximate size of a node's state in a snapshot, apart from its opinions. */
const BYTES_PER_NODE = 64;

/**
 * Provides random access to the state of all nodes and links during a run. A lookup starts from the nearest
 * earlier snapshot and replays the events since, so seeking backward gives the same state as playing forward.
 */
export class WorldTimeline {
  /** Maps node IDs to their indexes in the arrays of a `WorldState`. */
  readonly rows: NodeRows;
  readonly #playback: Playback;
  readonly #snapshotInterval: number;
  /** One snapshot per `#snapshotInterval` events, created lazily. */
  readonly #snapshots: WorldState[];
  #cachedState: WorldState | undefined;

  constructor(playback: Playback) {
    this.#playback = playback;
    this.rows = NodeRows.of(playback.log);
    const nodeCount = this.rows.count;
    // Each node's opinion of each other node takes one byte.
    const snapshotBytes = nodeCount * (nodeCount + BYTES_PER_NODE);
    const affordableInterval = Math.ceil((playback.log.length * snapshotBytes) / MAX_SNAPSHOT_BYTES);
    this.#snapshotInterval = Math.max(MIN_SNAPSHOT_INTERVAL, affordableInterval);
    this.#snapshots = [createInitialState(nodeCount)];
  }

  /** Returns the state after the first `eventCount` events. */
  stateAt(eventCount: number): WorldState {
    if (this.#cachedState?.eventCount === eventCount) return this.#cachedState;
    const clampedCount = Math.max(0, Math.min(eventCount, this.#playback.log.length));
    const snapshotIndex = Math.floor(clampedCount / this.#snapshotInterval);
    for (let index = this.#snapshots.length; index <= snapshotIndex; index += 1)
      this.#snapshots.push(this.#replay(index - 1, index * this.#snapshotInterval));
    this.#cachedState = this.#replay(snapshotIndex, clampedCount);
    return this.#cachedState;
  }

  #replay(snapshotIndex: number, eventCount: number): WorldState {
    return applyEvents(
      must(this.#snapshots[snapshotIndex], 'a snapshot'),
      this.#playback,
      this.rows,
      eventCount,
    );
  }
}
