import type { Selection, WatchEvent, WatchPosition } from '../../core/watch/watch-event.ts';
import { must } from '../../lib/assert.ts';
import type { RandomStream } from '../../lib/random.ts';
import { draw, scale } from '../../lib/random.ts';
import type { WatchPlan } from '../../scenario/workload.ts';

/** What `Watchers` needs from its environment. The simulator's implementation is `RequestQueue`. */
export interface WatchersWorld {
  /** Returns the hosts that have started and have not crashed. */
  reachable(): readonly number[];
  /** Whether the watch's host has neither crashed nor restarted since the watch was opened. */
  isOpen(watch: number): boolean;
  openWatch(host: number, watch: number, request: WatchRequest): void;
  /** Allows the node to send this many more events (flow control). */
  addCredit(watch: number, eventCount: number): void;
  closeWatch(watch: number): void;
  /**
   * After `delayTicks`, calls `handleConsumed(watcher, watch)` if `watch` is given, and
   * `checkCoordinator(watcher)` otherwise.
   */
  scheduleWatcher(watcher: number, delayTicks: number, watch?: number): void;
}

export interface WatchRequest {
  readonly client: number;
  readonly selection: Selection;
  /** How many events the node may send before it has to wait for more credit. */
  readonly credit: number;
  /** The position to resume from. */
  readonly after?: WatchPosition;
}

interface Watcher {
  /** The watcher's client number in the trace. */
  readonly number: number;
  /** The ID of the current watch. */
  watch: number | undefined;
  /** The last position that the node reported. A new watch resumes from here. */
  position: WatchPosition | undefined;
  /** How many watches it has opened so far. Each opening draws its host anew. */
  openCount: number;
}

/** Ticks between checks of whether the coordinator is still running. */
const CHECK_INTERVAL_TICKS = 20;

/**
 * Workload clients that watch keys for changes. Each watches through one node until that node crashes, and
 * then resumes at a random live node. A watcher takes time to handle each change, which exercises flow
 * control.
 */
export class Watchers {
  readonly #plan: WatchPlan;
  readonly #world: WatchersWorld;
  readonly #stream: RandomStream;
  readonly #allocateWatchId: () => number;
  readonly #watchers: readonly Watcher[];

  /** @param options.firstNumber the client number of the first watcher in the trace */
  constructor(
    plan: WatchPlan,
    world: WatchersWorld,
    options: {
      readonly stream: RandomStream;
      readonly firstNumber: number;
      readonly allocateWatchId: () => number;
    },
  ) {
    this.#plan = plan;
    this.#world = world;
    this.#stream = options.stream;
    this.#allocateWatchId = options.allocateWatchId;
    this.#watchers = Array.from({ length: plan.watchers }, (_, index) => ({
      number: options.firstNumber + index,
      watch: undefined,
      position: undefined,
      openCount: 0,
    }));
  }

  /** Starts the watchers, one per tick, beginning at `tick`. */
  start(tick: number): void {
    for (const index of this.#watchers.keys()) this.#world.scheduleWatcher(index, tick + index);
  }

  /** Called periodically. Opens a new watch if there is none, or if its node has crashed. */
  checkCoordinator(index: number): void {
    const watcher = this.#getWatcher(index);
    if (watcher.watch === undefined || !this.#world.isOpen(watcher.watch)) this.#open(watcher);
    this.#world.scheduleWatcher(index, CHECK_INTERVAL_TICKS);
  }

  /** Called when the watcher has finished handling an event. Returns one credit to the node. */
  handleConsumed(index: number, watch: number): void {
    if (this.#getWatcher(index).watch === watch && this.#world.isOpen(watch)) this.#world.addCredit(watch, 1);
  }

  /** Called when a node delivers an event for a watch. */
  notify(watch: number, event: WatchEvent): void {
    const index = this.#watchers.findIndex((watcher) => watcher.watch === watch);
    if (index === -1) return;
    // `reached` only reports progress and costs no credit. Any other event takes time to handle.
    if (event.kind === 'reached') this.#getWatcher(index).position = event.position;
    else this.#world.scheduleWatcher(index, Math.max(1, this.#plan.thinkTicks), watch);
  }

  #open(watcher: Watcher): void {
    if (watcher.watch !== undefined) this.#world.closeWatch(watcher.watch);
    watcher.watch = undefined;
    const reachable = this.#world.reachable();
    const host =
      reachable[scale(draw(this.#stream, watcher.number, watcher.openCount, 0, 0), reachable.length)];
    // No host is running. The next `checkCoordinator` tries again.
    if (host === undefined) return;
    watcher.openCount += 1;
    watcher.watch = this.#allocateWatchId();
    const { selection, room: credit } = this.#plan;
    const { position: after } = watcher;
    const request = { client: watcher.number, selection, credit };
    this.#world.openWatch(host, watcher.watch, after === undefined ? request : { ...request, after });
  }

  #getWatcher(index: number): Watcher {
    return must(this.#watchers[index], 'watcher', index);
  }
}
