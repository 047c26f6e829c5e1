import { hashText } from '../lib/hash.ts';
import { lowerBound } from '../lib/lower-bound.ts';
import type { AttemptResult } from './connections.ts';

/** The body of `GET /ring/arcs`, which describes the consistent-hashing ring. */
interface RingLayout {
  /** The seed with which keys are hashed to ring positions. */
  readonly hash_seed: number;
  /** The `host:port` of each owner; null if the responding node does not know it. */
  readonly addresses: readonly (string | null)[];
  /** The nodes that are down or suspected, as indexes into `addresses`. */
  readonly away: readonly number[];
  /** Positions on the ring, in ascending order. */
  readonly tokens: readonly number[];
  /** The owner of each token, as an index into `addresses`. */
  readonly owners: readonly number[];
}

/** How long a fetched map is used before it is refreshed. */
const MAP_TTL_MS = 10_000;
/** How long to wait before trying again if no node returned a map. */
const FETCH_RETRY_DELAY_MS = 1_000;
/**
 * Within this time the cluster itself notices an unresponsive node, so the map's `away` list can take over.
 */
const FAILURE_DETECTION_MS = 5_000;

/**
 * The client's cached copy of the ring, used to send each request straight to the key's primary replica. A
 * stale map only costs latency, because any node can serve any key.
 */
export class RingMap {
  readonly #configuredAddresses: readonly string[];
  readonly #fetch: (address: string) => Promise<AttemptResult>;
  /** The nodes to try last, each with the `performance.now()` time at which it was marked. */
  readonly #unresponsiveSince = new Map<string, number>();
  #layout: RingLayout | undefined;
  #pendingRefresh: Promise<void> | undefined;
  #freshUntil = 0;
  #fetchCount = 0;

  constructor(configuredAddresses: readonly string[], fetch: (address: string) => Promise<AttemptResult>) {
    this.#configuredAddresses = configuredAddresses;
    this.#fetch = fetch;
  }

  /**
   * Returns the nodes to try for a key, in order: the first responsive owner on the ring, then all others.
   * @param timeoutMs how long to wait if no map has been fetched yet
   */
  async addressesFor(key: string, timeoutMs: number): Promise<readonly string[]> {
    const refreshed = this.refresh();
    if (this.#layout === undefined) await waitAtMost(timeoutMs, refreshed);
    const primary = this.#findPrimary(key);
    const allAddresses = this.addresses();
    return primary === undefined
      ? allAddresses
      : [primary, ...allAddresses.filter((address) => address !== primary)];
  }

  /**
   * Returns all known nodes: the configured ones, then the discovered ones, with unresponsive nodes moved to
   * the end.
   */
  addresses(): readonly string[] {
    const { addresses = [] } = this.#layout ?? {};
    const ringAddresses = addresses.filter((address) => address !== null);
    const allAddresses = [...new Set([...this.#configuredAddresses, ...ringAddresses])];
    const isUnresponsive = (address: string) => this.#unresponsiveSince.has(address);
    return [
      ...allAddresses.filter((address) => !isUnresponsive(address)),
      ...allAddresses.filter(isUnresponsive),
    ];
  }

  /** Fetches a new map if the current one has expired. Concurrent calls share one fetch. */
  async refresh(): Promise<void> {
    if (performance.now() < this.#freshUntil) return;
    this.#pendingRefresh ??= this.#fetchMap().finally(() => {
      this.#pendingRefresh = undefined;
    });
    await this.#pendingRefresh;
  }

  /** Makes the next `refresh` fetch a new map. */
  markOutdated(): void {
    this.#freshUntil = 0;
  }

  /** Moves a node to the back of the line, until a later map shows that it is up. */
  markUnresponsive(address: string): void {
    this.#unresponsiveSince.set(address, performance.now());
    this.markOutdated();
  }

  #findPrimary(key: string): string | undefined {
    if (this.#layout === undefined || this.#layout.tokens.length === 0) return undefined;
    const { hash_seed: seed, tokens, owners, addresses } = this.#layout;
    // Tokens are unsigned, so convert the signed hash.
    const position = hashText(key, seed) >>> 0;
    const firstTokenIndex = lowerBound(tokens, position);
    // Walk clockwise from the key's position to the first owner that is not known to be unresponsive.
    for (let offset = 0; offset < tokens.length; offset += 1) {
      const address = addresses[owners[(firstTokenIndex + offset) % tokens.length] ?? 0];
      if (typeof address === 'string' && !this.#unresponsiveSince.has(address)) return address;
    }
    return undefined;
  }

  async #fetchMap(): Promise<void> {
    const allAddresses = this.addresses();
    // Start at a different node each time.
    this.#fetchCount += 1;
    for (let offset = 0; offset < allAddresses.length; offset += 1) {
      const result = await this.#fetch(allAddresses[(this.#fetchCount + offset) % allAddresses.length] ?? '');
      if (result.kind !== 'answered' || result.answer.status !== 200) continue;
      this.#setLayout(result.answer.body as RingLayout);
      this.#freshUntil = performance.now() + MAP_TTL_MS;
      return;
    }
    this.#freshUntil = performance.now() + FETCH_RETRY_DELAY_MS;
  }

  #setLayout(layout: RingLayout): void {
    this.#layout = layout;
    const detectedBefore = performance.now() - FAILURE_DETECTION_MS;
    for (const [address, markedAt] of this.#unresponsiveSince)
      if (markedAt < detectedBefore) this.#unresponsiveSince.delete(address);
    for (const addressIndex of layout.away) {
      const address = layout.addresses[addressIndex];
      // -Infinity makes the next map clear the mark, unless it still lists the node as away.
      if (typeof address === 'string' && !this.#unresponsiveSince.has(address))
        this.#unresponsiveSince.set(address, Number.NEGATIVE_INFINITY);
    }
  }
}

/** Waits for `promise`, but no longer than `timeoutMs`. */
async function waitAtMost(timeoutMs: number, promise: Promise<void>): Promise<void> {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<void>((resolve) => {
    timer = setTimeout(resolve, timeoutMs);
  });
  await Promise.race([promise, timeout]);
  clearTimeout(timer);
}
