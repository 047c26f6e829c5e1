import type { NodeId } from '../../../base/model/ids.ts';
import type { Handshake } from './handshake.ts';

/** A node that is its own first seed waits this long for the other seeds before it founds a cluster. */
const SEED_WAIT_TICKS = 1_500;
/** It waits this long while a seed has neither replied nor failed, and so may be a busy owner. */
const SILENT_SEED_WAIT_TICKS = 12_000;
/** A node that scans must find itself the founder for this long, which is longer than a round of the scan. */
const ELECTION_TICKS = 4_000;

/** How a node was started. `join` and `scan` hold the addresses of its seeds. */
export interface StartOptions {
  readonly id: NodeId;
  readonly address: string;
  readonly cluster: string;
  readonly replicas: number | undefined;
  readonly join: readonly string[];
  readonly scan: readonly string[];
  readonly expectNodes: number;
  /** Set if nobody has stated `expectNodes`, so that two groups of nodes may each be that many. */
  readonly isExpectNodesDefault?: boolean;
  readonly joinOnly: boolean;
}

/** Decides when a node without a cluster founds one. `age` is the time since the node started. */
export class Founding {
  /** The addresses to which a connection has failed. */
  readonly failedAddresses = new Set<string>();
  /** Set by `--join-only`, and once the node has joined a cluster or given one up for another. */
  isForbidden: boolean;
  readonly #options: StartOptions;
  readonly #firstSeed: string | undefined;
  #lastDefeatAge = 0;

  constructor(options: StartOptions) {
    this.#options = options;
    this.isForbidden = options.joinOnly;
    this.#firstSeed = options.join[0] ?? options.scan[0];
  }

  get wasToldToJoin(): boolean {
    return this.#firstSeed !== undefined && this.#firstSeed !== this.#options.address;
  }

  isDue(peers: readonly Handshake[], age: number): boolean {
    if (this.isForbidden) return false;
    if (this.#firstSeed === undefined) return true;
    if (!this.wasToldToJoin) return age >= SEED_WAIT_TICKS && !this.awaitsSeeds(peers, age);
    if (!this.#isElected(peers)) this.#lastDefeatAge = age;
    return age - this.#lastDefeatAge >= ELECTION_TICKS;
  }

  awaitsSeeds(peers: readonly Handshake[], age: number): boolean {
    const { join, address } = this.#options;
    const seeds = join.filter((seed) => seed !== address && !this.failedAddresses.has(seed));
    // Peers are only counted, since one may advertise another address than the one that was dialed.
    return seeds.length > peers.length && age < SILENT_SEED_WAIT_TICKS;
  }

  /**
   * Without a node at the first address of a scan, the founder is the one with the lowest ID. It must see all expected
   * nodes waiting, since it cannot tell a node that is missing from one that it cannot reach.
   */
  #isElected(peers: readonly Handshake[]): boolean {
    const { id, join, expectNodes, isExpectNodesDefault } = this.#options;
    if (join.length > 0 || isExpectNodesDefault || expectNodes === 1 || peers.length + 1 < expectNodes)
      return false;
    return peers.every(({ self, ring }) => self.node > id && self.address !== this.#firstSeed && !ring);
  }
}
