import { Counter, collectDefaultMetrics, Gauge, Registry } from 'prom-client';
import type { LiveNode } from './live-node.ts';
import type { MemoryLimit } from './memory-limit.ts';
import type { RequestTotals } from './request-counts.ts';
import { RequestCounts } from './request-counts.ts';
import type { TlsFiles } from './tls.ts';

/** The Prometheus metrics behind `GET /metrics`. Gauges read the node's state lazily, at scrape time. */
export class Metrics {
  readonly #registry = new Registry();
  readonly #requests = new RequestCounts();

  constructor(node: LiveNode, memory: Pick<MemoryLimit, 'limit'>, tls?: Pick<TlsFiles, 'expiresAt'>) {
    const addGauge = (name: string, help: string, getValue: () => number): void => {
      new Gauge({
        name,
        help,
        registers: [this.#registry],
        collect() {
          this.set(getValue());
        },
      });
    };
    addGauge('orrery_ready', '1 if the node can serve requests, as /ready says.', () =>
      node.unreadyReason === undefined ? 1 : 0,
    );
    addGauge('orrery_members', 'Members known to this node.', () => node.memberHealth.all().length);
    addGauge('orrery_peers_connected', 'Connected peers.', () => node.mesh.connected().length);
    const epoch = () => node.runtime?.node?.epoch;
    addGauge('orrery_ring_owners', 'Owners of the ring.', () => epoch()?.owners.length ?? 0);
    addGauge(
      'orrery_ring_owners_away',
      'Unreachable owners of the ring.',
      () => node.unreachableOwners.length,
    );
    addGauge('orrery_ring_change_pending', '1 while the ring is changing.', () =>
      epoch()?.target === undefined ? 0 : 1,
    );
    addGauge('orrery_open_requests', 'Pending requests.', () => node.runtime?.openRequests ?? 0);
    addGauge('orrery_watches', 'Clients that watch keys.', () => node.watchers.count);
    addGauge(
      'orrery_keys',
      'Stored keys, including deleted ones that are still remembered.',
      () => node.runtime?.node?.storageSize.keyCount ?? 0,
    );
    addGauge(
      'orrery_data_bytes',
      'Approximate memory of the data; limited by --max-memory.',
      () => node.runtime?.node?.storageSize.bytes ?? 0,
    );
    addGauge('orrery_data_limit_bytes', 'Limit of that memory.', () => memory.limit);
    addGauge('orrery_copies', 'Cached records.', () => node.runtime?.node?.copyCount ?? 0);
    addGauge(
      'orrery_hints',
      'Hints: records kept for unresponsive replicas.',
      () => node.runtime?.node?.storageSize.hints ?? 0,
    );
    if (tls !== undefined)
      addGauge(
        'orrery_certificate_end_seconds',
        'End of the validity of the TLS certificate or of its CA, whichever is first, in seconds since 1970.',
        () => tls.expiresAt / 1_000,
      );
    const notes = new Counter({
      name: 'orrery_notes_total',
      help: 'Notes of the node, by kind.',
      labelNames: ['kind'],
      registers: [this.#registry],
      collect() {
        this.reset();
        for (const [kind, count] of Object.entries(node.noteCounts)) notes.inc({ kind }, count);
      },
    });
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
}
