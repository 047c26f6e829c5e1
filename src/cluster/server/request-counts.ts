/** The status of a request whose client left before the response, as in nginx. It is counted, and never sent. */
export const CLIENT_CLOSED_REQUEST = 499;

/** Upper bounds of the latency histogram buckets, in seconds. */
const BUCKET_BOUNDS = [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1];

/** Request totals since the node started, as reported by `GET /status`. */
export interface RequestTotals {
  readonly reads: number;
  readonly writes: number;
  /**
   * Cumulative latency histogram: each entry says that `count` requests finished within `boundMs`. Bounds
   * ascend, and the last is null and counts all requests.
   */
  readonly within: readonly (readonly [boundMs: number | null, count: number])[];
}

/** The latency histogram of one HTTP method. */
class DurationHistogram {
  /** One count per bucket, plus an overflow bucket. */
  readonly #counts = new Float64Array(BUCKET_BOUNDS.length + 1);
  #totalSeconds = 0;

  add(seconds: number): void {
    let bucketIndex = 0;
    while (seconds > (BUCKET_BOUNDS[bucketIndex] ?? Number.POSITIVE_INFINITY)) bucketIndex += 1;
    this.#counts[bucketIndex] = (this.#counts[bucketIndex] ?? 0) + 1;
    this.#totalSeconds += seconds;
  }

  /** Returns the running totals of the buckets. The last element is the total request count. */
  cumulativeCounts(): readonly number[] {
    let total = 0;
    return Array.from(this.#counts, (count) => {
      total += count;
      return total;
    });
  }

  format(name: string, method: string): string {
    const counts = this.cumulativeCounts();
    const lines = counts.map(
      (count, bucketIndex) =>
        `${name}_bucket{le="${BUCKET_BOUNDS[bucketIndex] ?? '+Inf'}",method="${method}"} ${count}\n`,
    );
    return `${lines.join('')}${name}_sum{method="${method}"} ${this.#totalSeconds}\n${name}_count{method="${method}"} ${counts.at(-1)}\n`;
  }
}

/**
 * Counts key requests and their latencies, and renders them for Prometheus. This runs on every request, so it
 * is hand-written: prom-client builds a label string for each observation.
 */
export class RequestCounts {
  /** Request counts by method, then by status code. */
  readonly #countsByMethod = new Map<string, Map<number, number>>();
  readonly #histograms = new Map<string, DurationHistogram>();

  add(method: string, status: number, seconds: number): void {
    let countsByStatus = this.#countsByMethod.get(method);
    let histogram = this.#histograms.get(method);
    if (countsByStatus === undefined || histogram === undefined) {
      countsByStatus = new Map();
      histogram = new DurationHistogram();
      this.#countsByMethod.set(method, countsByStatus);
      this.#histograms.set(method, histogram);
    }
    countsByStatus.set(status, (countsByStatus.get(status) ?? 0) + 1);
    histogram.add(seconds);
  }

  totals(): RequestTotals {
    const cumulativeCounts = new Array<number>(BUCKET_BOUNDS.length + 1).fill(0);
    let readCount = 0;
    for (const [method, histogram] of this.#histograms) {
      const counts = histogram.cumulativeCounts();
      counts.forEach((count, bucketIndex) => {
        cumulativeCounts[bucketIndex] = (cumulativeCounts[bucketIndex] ?? 0) + count;
      });
      if (method === 'GET' || method === 'HEAD') readCount += counts.at(-1) ?? 0;
    }
    const boundsMs = [...BUCKET_BOUNDS.map((seconds) => seconds * 1_000), null];
    return {
      reads: readCount,
      writes: (cumulativeCounts.at(-1) ?? 0) - readCount,
      within: boundsMs.map((boundMs, bucketIndex) => [boundMs, cumulativeCounts[bucketIndex] ?? 0]),
    };
  }

  /** Renders the counter and the histograms in the Prometheus text format. */
  text(): string {
    const counterName = 'orrery_http_requests_total';
    const histogramName = 'orrery_http_request_seconds';
    const counts = [...this.#countsByMethod].flatMap(([method, countsByStatus]) =>
      Array.from(
        countsByStatus,
        ([status, count]) => `${counterName}{method="${method}",status="${status}"} ${count}\n`,
      ),
    );
    const durations = Array.from(this.#histograms, ([method, histogram]) =>
      histogram.format(histogramName, method),
    );
    return `# HELP ${counterName} Requests for keys, by method and status.
# TYPE ${counterName} counter
${counts.join('')}# HELP ${histogramName} Duration of requests for keys.
# TYPE ${histogramName} histogram
${durations.join('')}`;
  }
}
