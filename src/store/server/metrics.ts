import { Counter, collectDefaultMetrics, Gauge, Registry } from 'prom-client';
import type { LiveNode } from './live-node.ts';
import type { MemoryLimit } from './memory-limit.ts';
import { RequestCounts, type RequestTotals } from './request-counts.ts';
import type { TlsFiles } from './tls.ts';

/** The Prometheus metrics behind `GET /metrics`. Gauges read the node's state lazily, at scrape time. */
export class Metrics {
  readonly #registry = new Registry();
  readonly #requests = new RequestCounts();

  constructor(node: LiveNode, memory: Pick<MemoryLimit, 'limitBytes'>, tls?: Pick<TlsFiles, 'expiresAt'>) {
    this.#addClusterGauges(node);
    this.#addLoadGauges(node, memory);
    if (tls !== undefined)
      this.#addGauge(
        'orrery_certificate_end_seconds',
        'End of the validity of the TLS certificate or of its CA, whichever is first, in seconds since 1970.',
        () => tls.expiresAt / 1_000,
      );
    this.#addNoteCounter(node);
    collectDefaultMetrics({ register: this.#registry });
  }

  recordRequest(method: string, status: number, seconds: number): void {
    this.#requests.add(method, status, seconds);
  }

  get requests(): RequestTotals {
    return this.#requests.totals();
  }

  get contentType(): string {
    return this.#registry.contentType;
  }

  /** Renders all metrics in the Prometheus text format. */
  async text(): Promise<string> {
    return `${await this.#registry.metrics()}\n${this.#requests.text()}`;
  }

  #addClusterGauges(node: LiveNode): void {
    const getEpoch = () => node.core?.epoch;
    this.#addGauge('orrery_ready', '1 if the node can serve requests, as /ready says.', () =>
      node.unreadyReason === undefined ? 1 : 0,
    );
    this.#addGauge('orrery_members', 'Members known to this node.', () => node.memberHealth.byNode.size);
    this.#addGauge('orrery_peers_connected', 'Connected peers.', () => node.mesh.connected().length);
    this.#addGauge('orrery_ring_owners', 'Owners of the ring.', () => getEpoch()?.owners.length ?? 0);
    this.#addGauge(
      'orrery_ring_owners_away',
      'Unreachable owners of the ring.',
      () => node.unreachableOwners.length,
    );
    this.#addGauge('orrery_ring_change_pending', '1 while the ring is changing.', () =>
      getEpoch()?.target === undefined ? 0 : 1,
    );
  }

  #addLoadGauges(node: LiveNode, memory: Pick<MemoryLimit, 'limitBytes'>): void {
    const getSize = () => node.core?.storageSize;
    this.#addGauge('orrery_open_requests', 'Pending requests.', () => node.runtime?.openRequestCount ?? 0);
    this.#addGauge('orrery_watches', 'Clients that watch keys.', () => node.watchers.count);
    this.#addGauge(
      'orrery_keys',
      'Stored keys, including deleted ones that are still remembered.',
      () => getSize()?.keyCount ?? 0,
    );
    this.#addGauge(
      'orrery_data_bytes',
      'Approximate memory of the data; limited by --max-memory.',
      () => getSize()?.bytes ?? 0,
    );
    this.#addGauge('orrery_data_limit_bytes', 'Limit of that memory.', () => memory.limitBytes);
    this.#addGauge('orrery_copies', 'Cached records.', () => node.core?.cachedRecordCount ?? 0);
    this.#addGauge(
      'orrery_hints',
      'Hints: records kept for unresponsive replicas.',
      () => getSize()?.hintCount ?? 0,
    );
  }

  /** Exports how many notes (diagnostic events) of each kind the core has emitted. */
  #addNoteCounter(node: LiveNode): void {
    new Counter({
      name: 'orrery_notes_total',
      help: 'Notes of the node, by kind.',
      labelNames: ['kind'],
      registers: [this.#registry],
      collect() {
        // The node keeps the totals, and a counter cannot be set, so rebuild it at each scrape.
        this.reset();
        for (const [kind, count] of Object.entries(node.noteCounts)) this.inc({ kind }, count);
      },
    });
  }

  #addGauge(name: string, help: string, getValue: () => number): void {
    // The constructor registers the gauge, so no reference to it is needed.
    new Gauge({
      name,
      help,
      registers: [this.#registry],
      collect() {
        this.set(getValue());
      },
    });
  }
}
