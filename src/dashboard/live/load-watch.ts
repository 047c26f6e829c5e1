import { shallowRef } from 'vue';
import type { LoadSample } from './load-history.ts';
import { appendSample } from './load-history.ts';
import type { Rates } from './request-rates.ts';
import { computeRates } from './request-rates.ts';
import type { NodeStatus, RequestCounters } from './updates.ts';

const SAMPLE_INTERVAL_MS = 1_000;
/** Rates are averaged over this many intervals, since a single interval is too noisy under light load. */
const INTERVALS_PER_RATE = 3;

/**
 * Samples the nodes' request counters once a second and derives request rates and latencies for the live
 * cluster page. It uses a timer instead of reacting to updates, because idle nodes send none.
 */
export class LoadWatch {
  /** The load of each node, by address. */
  readonly rates = shallowRef<ReadonlyMap<string, Rates>>(new Map());
  /** The recent load of the whole cluster, oldest first. */
  readonly samples = shallowRef<readonly LoadSample[]>([]);
  readonly #getStatuses: () => ReadonlyMap<string, NodeStatus>;
  /** The counters at the last few sampling times, oldest first. */
  #snapshots: readonly { readonly time: number; readonly counters: ReadonlyMap<string, RequestCounters> }[] =
    [];
  #timer = 0;

  constructor(getStatuses: () => ReadonlyMap<string, NodeStatus>) {
    this.#getStatuses = getStatuses;
  }

  start(): void {
    this.#timer = window.setInterval(() => this.#sample(), SAMPLE_INTERVAL_MS);
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  #sample(): void {
    const time = Date.now() / 1_000;
    const counters = new Map([...this.#getStatuses()].map(([address, { requests }]) => [address, requests]));
    const [oldest] = this.#snapshots;
    this.#snapshots = [...this.#snapshots, { time, counters }].slice(-INTERVALS_PER_RATE);
    if (oldest === undefined) return;
    const rates = [...counters].flatMap(([address, current]) => {
      const earlier = oldest.counters.get(address);
      const nodeRates = earlier && computeRates(earlier, current, time - oldest.time);
      return nodeRates === undefined ? [] : [[address, nodeRates] as const];
    });
    this.rates.value = new Map(rates);
    this.samples.value = appendSample(this.samples.value, time, [...this.rates.value.values()]);
  }
}
