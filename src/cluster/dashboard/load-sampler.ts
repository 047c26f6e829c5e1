import { shallowRef } from 'vue';
import { appendSample, type LoadSample } from './load-history.ts';
import { computeRates, type Rates } from './request-rates.ts';
import type { NodeStatus, RequestCounters } from './updates.ts';

/** Rates are averaged over this many intervals, since a single interval is too noisy under light load. */
const INTERVALS_PER_RATE = 3;

/** The cumulative request counters of all nodes, by address, at one Unix time. */
interface CounterReading {
  readonly timeSeconds: number;
  readonly counters: ReadonlyMap<string, RequestCounters>;
}

/** Derives request rates and latencies for the live cluster page from the nodes' request counters. */
export class LoadSampler {
  readonly ratesByAddress = shallowRef<ReadonlyMap<string, Rates>>(new Map());
  /** The recent load of the whole cluster, oldest first. */
  readonly clusterHistory = shallowRef<readonly LoadSample[]>([]);
  /** Oldest first. */
  #recentReadings: readonly CounterReading[] = [];

  /** Call this once a second, not on updates: idle nodes send none. */
  sample(statuses: ReadonlyMap<string, NodeStatus>): void {
    const timeSeconds = Date.now() / 1_000;
    const counters = new Map([...statuses].map(([address, { requests }]) => [address, requests]));
    const [oldest] = this.#recentReadings;
    this.#recentReadings = [...this.#recentReadings, { timeSeconds, counters }].slice(-INTERVALS_PER_RATE);
    if (oldest === undefined) return;
    const rates = new Map<string, Rates>();
    for (const [address, current] of counters) {
      const earlier = oldest.counters.get(address);
      const nodeRates = earlier && computeRates(earlier, current, timeSeconds - oldest.timeSeconds);
      if (nodeRates !== undefined) rates.set(address, nodeRates);
    }
    this.ratesByAddress.value = rates;
    this.clusterHistory.value = appendSample(this.clusterHistory.value, timeSeconds, [...rates.values()]);
  }
}
