import type { Socket } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { type buildConnector, Client } from 'undici';
import { ADVICE_TEXTS, OtherClusterError } from './errors.ts';

const CHECK_TIMEOUT_MS = 2_000;

/** The body of `GET /health`. */
interface Health {
  /** Null while the node has none. A controller leaves it out. */
  readonly cluster_id?: unknown;
}

/**
 * Keeps a client with the cluster that it met first. Behind a tunnel or NAT, or after a node has stopped, an address
 * can lead to another one. A discovered address must show the cluster's ID. A configured address is refused only if it
 * shows that it belongs elsewhere, since it may be a proxy, or a node that is slow.
 *
 * Each connection is checked once, before it carries a request or the token, since it ends with its node's process.
 */
export class ClusterGuard {
  readonly #configuredOrigins: ReadonlySet<string>;
  readonly #scheme: string;
  readonly #connect: buildConnector.connector;
  /** The open connections, each with its origin. */
  readonly #sockets = new Map<Socket, string>();
  /** Where another cluster has answered last. */
  readonly #foreignOrigins = new Set<string>();
  /** For each origin, the probe that has not begun yet. */
  readonly #nextProbes = new Map<string, Promise<unknown>>();
  #clusterId: string | undefined;

  constructor(scheme: string, configuredAddresses: readonly string[], connect: buildConnector.connector) {
    this.#scheme = scheme;
    this.#configuredOrigins = new Set(configuredAddresses.map((address) => this.#toOrigin(address)));
    this.#connect = connect;
  }

  /** Returns whether a node that has named this cluster belongs to the client's. The first ID decides which that is. */
  meetCluster(address: string, clusterId: string): boolean {
    const origin = this.#toOrigin(address);
    if (this.#clusterId === undefined) {
      this.#clusterId = clusterId;
      // These connections were opened while there was no ID to compare with.
      for (const other of new Set(this.#sockets.values())) if (other !== origin) void this.#probe(other);
    }
    return this.#compare(origin, clusterId);
  }

  readonly connect: buildConnector.connector = (target, onConnected) => {
    const origin = `${target.protocol}//${target.host}`;
    this.#connect(target, (...[error, socket]) => {
      if (error !== null) return onConnected(error, null);
      this.#sockets.set(socket, origin);
      socket.once('close', () => this.#sockets.delete(socket));
      if (this.#clusterId === undefined && this.#configuredOrigins.has(origin))
        return onConnected(null, socket);
      void this.#findRefusal(origin, socket).then((refusal) => {
        if (refusal === undefined) return onConnected(null, socket);
        socket.destroy();
        onConnected(refusal, null);
      });
    });
  };

  async #findRefusal(origin: string, socket: Socket): Promise<Error | undefined> {
    const clusterId = await this.#probeSoon(origin);
    const isConfigured = this.#configuredOrigins.has(origin);
    if (isConfigured && this.#foreignOrigins.has(origin)) return new OtherClusterError(new URL(origin).host);
    // A node without a cluster may found another one while the connection lasts.
    if (clusterId === undefined ? !isConfigured : clusterId !== this.#clusterId)
      return new Error(`${origin} is not known to belong to this cluster`);
    return socket.destroyed ? new Error(`${origin} has closed the connection`) : undefined;
  }

  /** Connections that open together share a probe. One that began before them could have reached an earlier process. */
  #probeSoon(origin: string): Promise<unknown> {
    return this.#nextProbes.getOrInsertComputed(origin, async () => {
      await nextTurn();
      this.#nextProbes.delete(origin);
      return this.#probe(origin);
    });
  }

  /** Returns the `cluster_id` at `/health`. Asks on a new connection, because undici does not give back a used socket. */
  async #probe(origin: string): Promise<unknown> {
    const probe = new Client(origin, { connect: this.#connect });
    const signal = AbortSignal.timeout(CHECK_TIMEOUT_MS);
    const health = await probe
      .request({ method: 'GET', path: '/health', signal })
      .then(({ body }) => body.json())
      .catch(() => undefined);
    void probe.destroy();
    const clusterId = (health as Health | null | undefined)?.cluster_id;
    if (typeof clusterId === 'string' && this.#clusterId !== undefined) this.#compare(origin, clusterId);
    return clusterId;
  }

  /** Returns whether the ID is that of the client's cluster. If not, ends the connections to `origin`. */
  #compare(origin: string, clusterId: string): boolean {
    if (clusterId === this.#clusterId) {
      this.#foreignOrigins.delete(origin);
      return true;
    }
    if (this.#configuredOrigins.has(origin) && !this.#foreignOrigins.has(origin)) {
      const { message } = new OtherClusterError(new URL(origin).host);
      process.emitWarning(`${message}: ${ADVICE_TEXTS.otherCluster}`, { code: 'ORRERY_OTHER_CLUSTER' });
    }
    this.#foreignOrigins.add(origin);
    for (const [socket, socketOrigin] of this.#sockets) if (socketOrigin === origin) socket.destroy();
    return false;
  }

  /** Returns the origin as a connector gets it: in lower case, and without a default port. */
  #toOrigin(address: string): string {
    return URL.parse(`${this.#scheme}://${address}`)?.origin ?? address;
  }
}
