import type { Connections } from './connections.ts';

/** A node is probed after this long without a response to a request, and then has as long for the probe. */
export const PROBE_AFTER_MS = 500;

/** Tells a node that is silent, or not ready, from one that works on a slow request. Requests share its probes. */
export class SilenceDetector {
  readonly #connections: Connections;
  readonly #intervalMs: number;
  readonly #probes = new Map<string, { readonly sentAt: number; readonly isReady: Promise<boolean> }>();

  constructor(connections: Connections, intervalMs: number) {
    this.#connections = connections;
    this.#intervalMs = intervalMs;
  }

  /** Probes a node at intervals, until it fails to respond or the returned function is called. */
  watch(address: string, onSilent: () => void): () => void {
    let isWatching = true;
    const timer = setTimeout(async () => {
      const isReady = await this.#probe(address);
      if (!isWatching || this.#connections.isClosed) return;
      if (isReady) timer.refresh();
      else onSilent();
    }, this.#intervalMs).unref();
    return () => {
      isWatching = false;
      clearTimeout(timer);
    };
  }

  #probe(address: string): Promise<boolean> {
    const now = performance.now();
    const latest = this.#probes.get(address);
    if (latest !== undefined && now - latest.sentAt < this.#intervalMs) return latest.isReady;
    const request = { method: 'GET', path: '/ready', headers: {}, body: undefined, isUnpooled: true };
    const isReady = this.#connections
      .send({ ...request, address, deadline: now + this.#intervalMs })
      .then((result) =>
        // A busy node may serve other requests before it accepts the connection of the probe.
        result.kind === 'answered'
          ? result.answer.status < 500
          : (this.#connections.lastServedAt.get(address) ?? 0) > now - this.#intervalMs,
      );
    this.#probes.set(address, { sentAt: now, isReady });
    return isReady;
  }
}
