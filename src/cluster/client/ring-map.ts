import { hashText } from '../../base/lib/hash.ts';
import { lowerBound } from '../../base/lib/lower-bound.ts';
import type { ClusterGuard } from './cluster-guard.ts';
import type { AttemptResult } from './connections.ts';
import type { ClientOptions } from './options.ts';
import { waitAtMost } from './retry.ts';

/** The body of `GET /ring/arcs`, which describes the consistent-hashing ring. */
interface RingLayout {
  /** Absent while the node has none. */
  readonly cluster_id?: string;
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

/** How long a fetched layout is used before it is refreshed. */
const LAYOUT_TTL_MS = 10_000;
/** After this long, a layout no longer shows which owners are up. Only an idle or cut-off client has such a one. */
const LAYOUT_TRUST_MS = 2 * LAYOUT_TTL_MS;
/** How long to wait before trying again if no node returned a layout. */
const FETCH_RETRY_DELAY_MS = 1_000;
/** Within this time the cluster itself notices an unresponsive node, and lists it in the layout. */
const FAILURE_DETECTION_MS = 5_000;

/**
 * The client's cached copy of the ring's layout, used to send each request straight to the key's primary
 * replica. A stale layout only costs latency, because any node can serve any key.
 *
 * A client with a token uses no discovered address of an owner that is away, since a stranger may listen there.
 */
export class RingMap {
  readonly #configuredAddresses: readonly string[];
  readonly #fetch: (address: string, path: string) => Promise<AttemptResult>;
  readonly #hasToken: boolean;
  readonly #meetCluster: ClusterGuard['meetCluster'];
  /** The nodes to try last, each with the `performance.now()` time at which it was marked. */
  readonly #unresponsiveSince = new Map<string, number>();
  #layout: RingLayout | undefined;
  #pendingRefresh: Promise<void> | undefined;
  #fetchedAt = 0;
  #freshUntil = 0;
  #fetchCount = 0;

  constructor(
    { nodes, token }: Pick<ClientOptions, 'nodes' | 'token'>,
    fetch: (address: string, path: string) => Promise<AttemptResult>,
    meetCluster: ClusterGuard['meetCluster'],
  ) {
    this.#meetCluster = meetCluster;
    this.#configuredAddresses = nodes;
    this.#hasToken = token !== undefined;
    this.#fetch = fetch;
  }

  /**
   * Returns the nodes to try for a key, in order: the first responsive owner on the ring, then all others.
   * @param timeoutMs how long to wait if there is no layout, or only one that is too old for sending a token
   */
  async addressesFor(key: string, timeoutMs: number): Promise<readonly string[]> {
    const refreshed = this.refresh();
    if (this.#layout === undefined || this.#isLayoutTooOld) await waitAtMost(timeoutMs, refreshed);
    const owner = this.#isLayoutTooOld ? undefined : this.#findResponsiveOwner(key);
    const allAddresses = this.addresses();
    return owner === undefined
      ? allAddresses
      : [owner, ...allAddresses.filter((address) => address !== owner)];
  }

  /** Returns all known nodes: the configured ones, then the discovered ones, with unresponsive ones last. */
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

  /** Returns the nodes for a stream, which may begin at any of them, and refreshes the layout for later attempts. */
  addressesForStream(): readonly string[] {
    void this.refresh();
    return this.#isLayoutTooOld ? this.#configuredAddresses : this.addresses();
  }

  /** Fetches a new layout if the current one has expired. Concurrent calls share one fetch. */
  async refresh(): Promise<void> {
    if (performance.now() < this.#freshUntil) return;
    this.#pendingRefresh ??= this.#fetchLayout().finally(() => {
      this.#pendingRefresh = undefined;
    });
    await this.#pendingRefresh;
  }

  /** Makes the next `refresh` fetch a new layout. */
  markOutdated(): void {
    this.#freshUntil = 0;
  }

  /** Moves a node to the back of the line, until a later layout shows that it is up. */
  markUnresponsive(address: string): void {
    this.#unresponsiveSince.set(address, performance.now());
    this.markOutdated();
  }

  get #isLayoutTooOld(): boolean {
    return this.#hasToken && performance.now() - this.#fetchedAt > LAYOUT_TRUST_MS;
  }

  #findResponsiveOwner(key: string): string | undefined {
    if (this.#layout === undefined) return undefined;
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

  async #fetchLayout(): Promise<void> {
    const allAddresses = this.addresses();
    // Start at a different node each time, or at the configured ones if the others may be gone.
    this.#fetchCount = this.#layout !== undefined && this.#isLayoutTooOld ? 0 : this.#fetchCount + 1;
    for (let offset = 0; offset < allAddresses.length; offset += 1) {
      const source = allAddresses[(this.#fetchCount + offset) % allAddresses.length] ?? '';
      const result = await this.#fetch(source, '/ring/arcs');
      if (result.kind !== 'answered' || result.answer.status !== 200) continue;
      const layout = result.answer.body as RingLayout;
      // A node that has not joined yet knows no owners.
      if (layout.addresses.length === 0) continue;
      if (layout.cluster_id !== undefined && !this.#meetCluster(source, layout.cluster_id)) continue;
      // Without an ID, `ClusterGuard` cannot tell whether a discovered address leads to this cluster.
      const isUsable = (address: string | null, index: number): boolean =>
        this.#configuredAddresses.includes(address ?? '') ||
        (layout.cluster_id !== undefined && !(this.#hasToken && layout.away.includes(index)));
      const addresses = layout.addresses.map((address, index) => (isUsable(address, index) ? address : null));
      this.#layout = { ...layout, addresses };
      this.#fetchedAt = performance.now();
      this.#updateUnresponsive(this.#layout);
      this.#freshUntil = performance.now() + LAYOUT_TTL_MS;
      return;
    }
    this.#freshUntil = performance.now() + FETCH_RETRY_DELAY_MS;
  }

  /** Adopts the cluster's view of which nodes are down, but keeps the marks that it cannot know of yet. */
  #updateUnresponsive({ addresses, away: downIndexes }: RingLayout): void {
    const now = performance.now();
    for (const [address, markedAt] of this.#unresponsiveSince)
      if (now - markedAt > FAILURE_DETECTION_MS) this.#unresponsiveSince.delete(address);
    // These marks are infinitely old, so that the next layout replaces them.
    for (const address of downIndexes.map((index) => addresses[index]))
      if (typeof address === 'string' && !this.#unresponsiveSince.has(address))
        this.#unresponsiveSince.set(address, Number.NEGATIVE_INFINITY);
  }
}
