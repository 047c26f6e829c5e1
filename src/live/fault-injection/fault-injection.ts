import type { Settings } from '../../core/settings.ts';
import type { Clock } from '../runtime/clock.ts';
import { nowMicros } from '../runtime/clock.ts';
import { ServeError } from '../serve-error.ts';
import type { Engine } from '../storage/engine.ts';
import type { ClockFault } from './faulty-clock.ts';
import { FaultyClock } from './faulty-clock.ts';
import type { DiskFault } from './faulty-engine.ts';
import { FaultyEngine } from './faulty-engine.ts';

/**
 * The startup options that a torture test (a fault scenario run against real processes) passes to a node.
 * Besides faults, they include values that let the test merge the recorded inputs (flight records) of all
 * processes.
 */
export interface FaultInjectionOptions {
  /** Maps peer addresses to the fault-injecting proxies to dial instead. */
  readonly routes?: Readonly<Record<string, string>>;
  /** Overrides for core settings, for example to turn off a safety mechanism. */
  readonly settings?: Partial<Settings>;
  /** The initial clock skew. Negative means that the clock is behind. */
  readonly clockOffsetMs?: number;
  /** Request IDs start after this number, which keeps them unique across nodes and restarts. */
  readonly firstRequest?: number;
  /**
   * The Unix time, in microseconds, at which the machine's monotonic clock read 0. All processes of a test
   * use the same value, so that their recorded timestamps are comparable.
   */
  readonly clockZero?: number;
}

/** A command from the torture test that starts or ends a fault in a running node. */
export type FaultCommand =
  | { readonly kind: 'hurt-clock'; readonly clock: ClockFault }
  | { readonly kind: 'hurt-disk'; readonly disk: DiskFault };

const OPTION_NAMES = ['routes', 'settings', 'clockOffsetMs', 'firstRequest', 'clockZero'];

/**
 * Injects clock, disk and routing faults into a node from inside its process. Only torture tests enable it.
 */
export class FaultInjection {
  readonly settings: Partial<Settings>;
  readonly firstRequest: number;
  readonly #clockZero: number | undefined;
  readonly #routes: Readonly<Record<string, string>>;
  readonly #clockOffsetMs: number;
  readonly #clocks: FaultyClock[] = [];
  readonly #engines: FaultyEngine[] = [];

  constructor(options: FaultInjectionOptions) {
    const { routes = {}, settings = {}, clockOffsetMs = 0, firstRequest = 0, clockZero } = options;
    this.#routes = routes;
    this.settings = settings;
    this.firstRequest = firstRequest;
    this.#clockZero = clockZero;
    this.#clockOffsetMs = clockOffsetMs;
  }

  /**
   * Parses the environment variable `ORRERY_DRILL`, which holds `FaultInjectionOptions` as JSON.
   * @throws ServeError if the JSON is invalid or has an unknown option
   */
  static parse(text: string): FaultInjection {
    let options: unknown;
    try {
      options = JSON.parse(text);
    } catch (cause) {
      throw new ServeError(`ORRERY_DRILL is not valid JSON: ${text}`, { cause });
    }
    // A value that is not an object is reported as an unknown option with an empty name.
    const names = typeof options === 'object' && options !== null ? Object.keys(options) : [''];
    const unknownName = names.find((name) => !OPTION_NAMES.includes(name));
    if (unknownName !== undefined)
      throw new ServeError(
        `ORRERY_DRILL: unknown option '${unknownName}'; allowed: ${OPTION_NAMES.join(', ')}`,
      );
    return new FaultInjection(options as FaultInjectionOptions);
  }

  /** Returns the proxy to dial instead of `address`, or `address` itself if it has none. */
  route(address: string): string {
    return this.#routes[address] ?? address;
  }

  /** Returns the timestamp for flight records, in Unix microseconds. Clock faults do not affect it. */
  nowMicros(): number {
    if (this.#clockZero === undefined) return nowMicros();
    const [seconds, nanoseconds] = process.hrtime();
    return Math.floor(this.#clockZero + seconds * 1_000_000 + nanoseconds / 1_000);
  }

  wrapClock(clock: Clock): Clock {
    const faulty = new FaultyClock(clock);
    // A tick of a live node is 1 ms.
    if (this.#clockOffsetMs !== 0) faulty.set({ kind: 'offset', ticks: this.#clockOffsetMs });
    this.#clocks.push(faulty);
    return faulty;
  }

  wrapEngine(engine: Engine): Engine {
    const faulty = new FaultyEngine(engine);
    this.#engines.push(faulty);
    return faulty;
  }

  apply(command: FaultCommand): void {
    if (command.kind === 'hurt-clock') for (const clock of this.#clocks) clock.set(command.clock);
    else for (const engine of this.#engines) engine.set(command.disk);
  }
}
