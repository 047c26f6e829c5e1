import { must } from '../../base/lib/assert.ts';
import { Dice, type RandomStream } from '../../base/lib/random.ts';
import type { Selection, WatchEvent, WatchPosition } from '../../base/model/watch-event.ts';
import type { WatchPlan } from '../workloads/workload-plan.ts';

/** What `Watchers` needs from its environment. The simulator's implementation is `RequestQueue`. */
export interface WatchersWorld {
  readonly now: number;
  /** Returns the hosts that have started and have not crashed. */
  listRunningHosts(): readonly number[];
  /** Whether the watch's host has neither refused it, nor crashed or restarted since it was opened. */
  isWatchOpen(watchId: number): boolean;
  openWatch(host: number, watchId: number, request: WatchRequest): void;
  /** Allows the node to send this many more events (flow control). */
  addCredit(watchId: number, eventCount: number): void;
  closeWatch(watchId: number): void;
  /** Starts a timer. `watchId` is the watch whose event is being consumed. */
  scheduleWatcher(timer: WatcherTimer, watcherIndex: number, delayTicks: number, watchId?: number): void;
}

/** A `check` timer calls `Watchers.checkCoordinator`, and a `consumed` timer `Watchers.handleConsumed`. */
export type WatcherTimer = 'check' | 'consumed';

export interface WatchRequest {
  readonly client: number;
  readonly selection: Selection;
  /** How many events the node may send before it has to wait for more credit. */
  readonly credit: number;
  /** The position to resume from. */
  readonly after?: WatchPosition;
  readonly startsOver?: true;
}

interface Watcher {
  /** The watcher's number in the trace. */
  readonly clientNumber: number;
  watchId: number | undefined;
  /** The last position that the node reported. A new watch resumes from here. */
  position: WatchPosition | undefined;
  /** How many watches it has opened so far. Each opening draws its host anew. */
  openCount: number;
  /** When it last opened a watch, or disconnected. */
  switchedAt: number;
}

/** Ticks between checks of whether the coordinator is still running. */
const CHECK_INTERVAL_TICKS = 20;

/**
 * Workload clients that watch keys for changes. Each watches through one node until that node crashes or
 * `reconnectTicks` have passed, and then resumes at a random live node. A watcher takes time to handle each change, which exercises flow
 * control.
 */
export class Watchers {
  readonly #plan: WatchPlan;
  readonly #world: WatchersWorld;
  readonly #stream: RandomStream;
  readonly #allocateWatchId: () => number;
  readonly #watchers: readonly Watcher[];
  readonly #lastTick: number;

  constructor(
    plan: WatchPlan,
    world: WatchersWorld,
    options: {
      readonly stream: RandomStream;
      readonly firstClientNumber: number;
      readonly allocateWatchId: () => number;
      /** After this tick every watcher stays connected, so that it can catch up. */
      readonly lastTick: number;
    },
  ) {
    this.#plan = plan;
    this.#world = world;
    this.#stream = options.stream;
    this.#lastTick = options.lastTick;
    this.#allocateWatchId = options.allocateWatchId;
    this.#watchers = Array.from({ length: plan.watcherCount }, (_, index) => ({
      clientNumber: options.firstClientNumber + index,
      watchId: undefined,
      position: undefined,
      openCount: 0,
      switchedAt: Number.NEGATIVE_INFINITY,
    }));
  }

  /** Starts the watchers, one per tick, the first after `delayTicks`. */
  start(delayTicks: number): void {
    for (const index of this.#watchers.keys())
      this.#world.scheduleWatcher('check', index, delayTicks + index);
  }

  /** Called periodically. Disconnects if that is due, and opens a watch if there is none or its node has crashed. */
  checkCoordinator(watcherIndex: number): void {
    const watcher = this.#getWatcher(watcherIndex);
    const { now } = this.#world;
    const { reconnectTicks } = this.#plan;
    const takesBreaks = reconnectTicks !== undefined && now <= this.#lastTick;
    const isSwitchDue = takesBreaks && now >= watcher.switchedAt + reconnectTicks;
    if (watcher.watchId === undefined) {
      if (isSwitchDue || !takesBreaks) this.#open(watcher);
    } else if (isSwitchDue) this.#close(watcher);
    else if (!this.#world.isWatchOpen(watcher.watchId)) this.#open(watcher);
    this.#world.scheduleWatcher('check', watcherIndex, CHECK_INTERVAL_TICKS);
  }

  /** Called when the watcher has finished handling an event. Returns one credit to the node. */
  handleConsumed(watcherIndex: number, watchId: number): void {
    if (this.#getWatcher(watcherIndex).watchId === watchId && this.#world.isWatchOpen(watchId))
      this.#world.addCredit(watchId, 1);
  }

  /** Called when a node delivers an event for a watch. */
  notify(watchId: number, event: WatchEvent): void {
    const watcherIndex = this.#watchers.findIndex((watcher) => watcher.watchId === watchId);
    if (watcherIndex === -1) return;
    // `reached` only reports progress and costs no credit. Any other event takes time to handle.
    if (event.kind === 'reached') this.#getWatcher(watcherIndex).position = event.position;
    else this.#world.scheduleWatcher('consumed', watcherIndex, Math.max(1, this.#plan.thinkTicks), watchId);
  }

  #close(watcher: Watcher): void {
    if (watcher.watchId !== undefined) this.#world.closeWatch(watcher.watchId);
    watcher.watchId = undefined;
    watcher.switchedAt = this.#world.now;
  }

  #open(watcher: Watcher): void {
    const { clientNumber, position: after } = watcher;
    this.#close(watcher);
    const runningHosts = this.#world.listRunningHosts();
    // The next `checkCoordinator` tries again.
    if (runningHosts.length === 0) return;
    const host = new Dice(this.#stream, clientNumber, watcher.openCount).pick(runningHosts);
    watcher.openCount += 1;
    watcher.watchId = this.#allocateWatchId();
    const request = { client: clientNumber, selection: this.#plan.selection, credit: this.#plan.bufferSize };
    this.#world.openWatch(host, watcher.watchId, after === undefined ? request : { ...request, after });
  }

  #getWatcher(watcherIndex: number): Watcher {
    return must(this.#watchers[watcherIndex], 'watcher', watcherIndex);
  }
}
