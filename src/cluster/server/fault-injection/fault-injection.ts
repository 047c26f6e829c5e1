import { tryParseJson } from '../../../base/lib/json.ts';
import type { Settings } from '../../../store/node/settings.ts';
import { type Clock, nowMicros } from '../runtime/clock.ts';
import { ServeError } from '../serve-error.ts';
import type { Engine } from '../storage/engine.ts';
import { type ClockFault, FaultyClock } from './faulty-clock.ts';
import { type DiskFault, FaultyEngine } from './faulty-engine.ts';

/**
 * The startup options that a torture test (a fault scenario run against real processes) passes to a node, as
 * JSON in `ORRERY_DRILL`. Besides faults, they include values that let the test merge the recorded inputs
 * (flight records) of all processes.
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

/** An IPC message from the torture test that sets the fault of a clock or disk. The fault `sound` heals. */
export type FaultCommand =
  | { readonly kind: 'hurt-clock'; readonly clock: ClockFault }
  | { readonly kind: 'hurt-disk'; readonly disk: DiskFault };

const OPTION_NAMES = ['routes', 'settings', 'clockOffsetMs', 'firstRequest', 'clockZero'];

/** Injects clock, disk and routing faults into a node from inside its process, in torture tests only. */
export class FaultInjection {
  readonly settings: Partial<Settings>;
  /** Request IDs start after this number. */
  readonly requestIdBase: number;
  readonly #options: FaultInjectionOptions;
  readonly #clocks: FaultyClock[] = [];
  readonly #engines: FaultyEngine[] = [];

  constructor(options: FaultInjectionOptions) {
    this.#options = options;
    this.settings = options.settings ?? {};
    this.requestIdBase = options.firstRequest ?? 0;
  }

  /** Parses `FaultInjectionOptions`. Throws `ServeError` if the JSON is invalid or has an unknown option. */
  static parse(text: string): FaultInjection {
    const options = tryParseJson(text);
    if (options === undefined) throw new ServeError(`ORRERY_DRILL is not valid JSON: ${text}`);
    if (typeof options !== 'object' || options === null)
      throw new ServeError(`ORRERY_DRILL must be a JSON object, not ${text}`);
    const unknownName = Object.keys(options).find((name) => !OPTION_NAMES.includes(name));
    if (unknownName !== undefined)
      throw new ServeError(
        `ORRERY_DRILL: unknown option '${unknownName}'; allowed: ${OPTION_NAMES.join(', ')}`,
      );
    return new FaultInjection(options as FaultInjectionOptions);
  }

  /** Returns the proxy to dial instead of `address`, or `address` itself if it has none. */
  route(address: string): string {
    return this.#options.routes?.[address] ?? address;
  }

  /** Returns the timestamp for flight records, in Unix microseconds. Clock faults do not affect it. */
  nowMicros(): number {
    const { clockZero: clockZeroMicros } = this.#options;
    if (clockZeroMicros === undefined) return nowMicros();
    const [seconds, nanoseconds] = process.hrtime();
    return Math.floor(clockZeroMicros + seconds * 1_000_000 + nanoseconds / 1_000);
  }

  wrapClock(clock: Clock): Clock {
    const faulty = new FaultyClock(clock);
    const { clockOffsetMs = 0 } = this.#options;
    // A tick of a live node is 1 ms.
    if (clockOffsetMs !== 0) faulty.setFault({ kind: 'offset', ticks: clockOffsetMs });
    this.#clocks.push(faulty);
    return faulty;
  }

  wrapEngine(engine: Engine): Engine {
    const faulty = new FaultyEngine(engine);
    this.#engines.push(faulty);
    return faulty;
  }

  apply(command: FaultCommand): void {
    if (command.kind === 'hurt-clock') for (const clock of this.#clocks) clock.setFault(command.clock);
    else for (const engine of this.#engines) engine.setFault(command.disk);
  }
}
