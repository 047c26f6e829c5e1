import type { Selection, WatchEvent, WatchPosition } from '../../core/watch/watch-event.ts';
import { must } from '../../lib/assert.ts';
import type { RandomStream } from '../../lib/random.ts';
import { draw, scale } from '../../lib/random.ts';
import type { WatchPlan } from '../../scenario/workload.ts';

/** The functions of the simulator that watchers use. */
export interface WatchersWorld {
  /** The hosts that a client can try: those that have started and not crashed. */
  reachable(): readonly number[];
  /** Whether the host is still in the incarnation in which the watch was opened. */
  isOpen(watch: number): boolean;
  openWatch(host: number, watch: number, request: WatchRequest): void;
  addCredit(watch: number, events: number): void;
  closeWatch(watch: number): void;
  /**
   * Calls `checkCoordinator(watcher)`, or `handleConsumed(watcher, watch)` if a watch is given, after this number of
   * ticks.
   */
  scheduleWatcher(watcher: number, after: number, watch?: number): void;
}

export interface WatchRequest {
  readonly client: number;
  readonly selection: Selection;
  readonly credit: number;
  readonly after?: WatchPosition;
}

interface Watcher {
  readonly number: number;
  watch: number | undefined;
  /** The position from which the watch continues at another coordinator. */
  position: WatchPosition | undefined;
  openedWatches: number;
}

/** Ticks between checks of whether the coordinator is still running. */
const CHECK_INTERVAL_TICKS = 20;

/**
 * Simulated clients that watch keys. Each watches at one node until that node crashes, and then continues at
 * another node from the last position. Handling a change takes time, and the number of unhandled changes is
 * limited.
 */
export class Watchers {
  readonly #plan: WatchPlan;
  readonly #world: WatchersWorld;
  readonly #stream: RandomStream;
  readonly #nextNumber: () => number;
  readonly #watchers: readonly Watcher[];

  /**
   * @param options.firstNumber the number of the first watcher in the trace; the others follow
   * @param options.nextNumber number of the next watch
   */
  constructor(
    plan: WatchPlan,
    world: WatchersWorld,
    options: {
      readonly stream: RandomStream;
      readonly firstNumber: number;
      readonly nextNumber: () => number;
    },
  ) {
    this.#plan = plan;
    this.#world = world;
    this.#stream = options.stream;
    this.#nextNumber = options.nextNumber;
    this.#watchers = Array.from({ length: plan.watchers }, (_, index) => ({
      number: options.firstNumber + index,
      watch: undefined,
      position: undefined,
      openedWatches: 0,
    }));
  }

  start(tick: number): void {
    for (const index of this.#watchers.keys()) this.#world.scheduleWatcher(index, tick + index);
  }

  /** Checks whether the coordinator is still running, and otherwise continues at the next one. */
  checkCoordinator(index: number): void {
    const watcher = this.#getWatcher(index);
    if (watcher.watch === undefined || !this.#world.isOpen(watcher.watch)) this.#open(watcher);
    this.#world.scheduleWatcher(index, CHECK_INTERVAL_TICKS);
  }

  /** Called when the watcher has handled an event. */
  handleConsumed(index: number, watch: number): void {
    if (this.#getWatcher(index).watch === watch && this.#world.isOpen(watch)) this.#world.addCredit(watch, 1);
  }

  notify(watch: number, event: WatchEvent): void {
    const index = this.#watchers.findIndex((watcher) => watcher.watch === watch);
    if (index === -1) return;
    if (event.kind === 'reached') this.#getWatcher(index).position = event.position;
    else this.#world.scheduleWatcher(index, Math.max(1, this.#plan.thinkTicks), watch);
  }

  #open(watcher: Watcher): void {
    if (watcher.watch !== undefined) this.#world.closeWatch(watcher.watch);
    watcher.watch = undefined;
    const reachable = this.#world.reachable();
    const host =
      reachable[scale(draw(this.#stream, watcher.number, watcher.openedWatches, 0, 0), reachable.length)];
    if (host === undefined) return;
    watcher.openedWatches += 1;
    watcher.watch = this.#nextNumber();
    const { selection, room: credit } = this.#plan;
    const { position: after } = watcher;
    const request = { client: watcher.number, selection, credit };
    this.#world.openWatch(host, watcher.watch, after === undefined ? request : { ...request, after });
  }

  #getWatcher(index: number): Watcher {
    return must(this.#watchers[index], 'watcher', index);
  }
}
