import { Counter, collectDefaultMetrics, Gauge, Registry } from 'prom-client';
import type { AtomicService } from './atomic/atomic-service.ts';
import type { LiveNode } from './live-node.ts';
import type { MemoryLimit } from './memory-limit.ts';
import type { Warnings } from './readiness.ts';
import { RequestCounts, type RequestTotals } from './request-counts.ts';
import type { TlsFiles } from './tls.ts';

/** The Prometheus metrics behind `GET /metrics`. Gauges read the node's state lazily, at scrape time. */
export class Metrics {
  readonly #registry = new Registry();
  readonly #requests = new RequestCounts();

  constructor(
    node: LiveNode,
    memory: Pick<MemoryLimit, 'limitBytes'>,
    atomics: AtomicService,
    getWarnings: () => Warnings,
    tls?: Pick<TlsFiles, 'expiresAt'>,
  ) {
    this.#addClusterGauges(node);
    this.#addLoadGauges(node, memory);
    this.#addWarningGauge(getWarnings);
    if (tls !== undefined)
      this.#addGauge(
        'orrery_certificate_end_seconds',
        'End of the validity of the TLS certificate or of its CA, whichever is first, in seconds since 1970.',
        () => tls.expiresAt / 1_000,
      );
    this.#addCounter('orrery_notes_total', 'Notes of the node, by kind.', ['kind'], () =>
      Object.entries(node.noteCounts).map(([kind, count]) => [{ kind }, count]),
    );
    this.#addAtomicMetrics(atomics);
    this.#addCacheCounters(node);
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
    this.#addGauge(
      'orrery_disk_stall_seconds',
      'Time for which the current write has waited for the disk.',
      () => node.diskStall.seconds,
    );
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
    this.#addGauge(
      'orrery_live_bytes',
      'The part of that memory that no purge of deleted keys will free.',
      () => node.core?.memory.figures.liveBytes ?? 0,
    );
    this.#addGauge('orrery_data_limit_bytes', 'Limit of that memory.', () => memory.limitBytes);
    this.#addGauge('orrery_copies', 'Cached records.', () => node.core?.cachedRecordCount ?? 0);
    this.#addGauge(
      'orrery_hints',
      'Hints: records kept for unresponsive replicas.',
      () => getSize()?.hintCount ?? 0,
    );
  }

  #addWarningGauge(getWarnings: () => Warnings): void {
    new Gauge({
      name: 'orrery_warning',
      help: '1 while /ready has a warning of this kind.',
      labelNames: ['kind'],
      registers: [this.#registry],
      collect() {
        for (const [kind, text] of Object.entries(getWarnings()))
          this.set({ kind }, text === undefined ? 0 : 1);
      },
    });
  }

  #addCacheCounters(node: LiveNode): void {
    const add = (name: string, help: string, field: 'hits' | 'misses' | 'prefetches'): void =>
      this.#addCounter(name, help, [], () => [[{}, node.core?.cacheCounts?.[field] ?? 0]]);
    add('orrery_cache_hits_total', 'Reads that the cache has answered.', 'hits');
    add('orrery_cache_misses_total', 'Reads for which the cache had to ask replicas.', 'misses');
    add('orrery_cache_prefetches_total', 'Keys that the cache has fetched in advance.', 'prefetches');
  }

  #addAtomicMetrics(atomics: AtomicService): void {
    const add = (name: string, help: string, family: 'transaction' | 'lock', field: 'count' | 'seconds') =>
      this.#addCounter(name, help, ['operation', 'result'], () =>
        atomics.counts
          .list(family)
          .map(({ operation, result, [field]: value }) => [{ operation, result }, value]),
      );
    add(
      'orrery_transaction_requests_total',
      'Requests of transactions, by operation and result.',
      'transaction',
      'count',
    );
    add('orrery_transaction_request_seconds_total', 'Time that they took.', 'transaction', 'seconds');
    add('orrery_lock_requests_total', 'Requests for locks, by operation and result.', 'lock', 'count');
    add('orrery_lock_request_seconds_total', 'Time that they took, with waiting.', 'lock', 'seconds');
    this.#addGauge('orrery_lock_waiters', 'Requests that wait for a lock.', () => atomics.lockCounts.waiting);
    this.#addCounter('orrery_locks_reclaimed_total', 'Free locks that this node has deleted.', [], () => [
      [{}, atomics.lockCounts.reclaimed],
    ]);
  }

  #addCounter(
    name: string,
    help: string,
    labelNames: readonly string[],
    getTotals: () => readonly (readonly [labels: Record<string, string>, total: number])[],
  ): void {
    new Counter({
      name,
      help,
      labelNames,
      registers: [this.#registry],
      collect() {
        // The node keeps the totals, and a counter cannot be set, so rebuild it at each scrape.
        this.reset();
        for (const [labels, total] of getTotals()) this.inc(labels, total);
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
