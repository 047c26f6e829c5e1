import type { Socket } from 'node:net';
import { type buildConnector, Client } from 'undici';

const CHECK_TIMEOUT_MS = 2_000;

/** The body of `GET /health`. */
interface Health {
  /** Null while the node has none. Nodes up to 0.7.0 do not send it. */
  readonly cluster_id?: unknown;
  readonly node_id?: unknown;
}

/**
 * Lets a client connect to a discovered address only if the cluster that named the address runs there. Behind a tunnel
 * or NAT, or after a node has stopped, the address can lead to another cluster. Configured addresses are trusted.
 *
 * Each connection is checked once, before it carries a request or the token, since it ends with its node's process.
 * A header on each request would not do, because nodes of earlier versions would ignore it.
 */
export class ClusterGuard {
  readonly #configuredHosts: ReadonlySet<string>;
  readonly #connect: buildConnector.connector;
  readonly #checkedSockets = new Map<Socket, { readonly origin: string; readonly health: Health }>();
  #nodeIds: ReadonlyMap<string, number> = new Map();
  #clusterId: string | undefined;

  constructor(configuredOrigins: readonly string[], connect: buildConnector.connector) {
    this.#configuredHosts = new Set(configuredOrigins.flatMap((origin) => parseHost(origin) ?? []));
    this.#connect = connect;
  }

  /**
   * The IDs change when another cluster takes over the configured addresses, as after a restore.
   * @param nodeIds by address; they decide where a cluster's ID is missing
   */
  setIds(clusterId: string | undefined, nodeIds: ReadonlyMap<string, number>): void {
    this.#clusterId = clusterId ?? this.#clusterId;
    this.#nodeIds = nodeIds;
    for (const [socket, { origin, health }] of this.#checkedSockets)
      if (this.#judge(origin, health) === 'stranger') socket.destroy();
  }

  #judge(origin: string, health: Health): 'member' | 'stranger' | 'unknown' {
    if (health.cluster_id !== undefined && this.#clusterId !== undefined)
      return health.cluster_id === this.#clusterId ? 'member' : 'stranger';
    const { protocol, host } = new URL(origin);
    for (const [address, nodeId] of this.#nodeIds)
      if (parseHost(`${protocol}//${address}`) === host)
        return health.node_id === nodeId ? 'member' : 'stranger';
    return 'unknown';
  }

  readonly connect: buildConnector.connector = (target, onConnected) => {
    if (this.#configuredHosts.has(target.host ?? '')) return this.#connect(target, onConnected);
    this.#connect(target, (...[error, socket]) => {
      if (error !== null) return onConnected(error, null);
      this.#check(`${target.protocol}//${target.host}`, socket).then(
        () => onConnected(null, socket),
        (failure: Error) => {
          socket.destroy();
          onConnected(failure, null);
        },
      );
    });
  };

  /** Asks on a second connection, because a request for `/health` would take `socket` off the node's fast path. */
  async #check(origin: string, socket: Socket): Promise<void> {
    const probe = new Client(origin, { connect: this.#connect });
    try {
      const signal = AbortSignal.timeout(CHECK_TIMEOUT_MS);
      const { body } = await probe.request({ method: 'GET', path: '/health', signal });
      const health = (await body.json()) as Health;
      if (this.#judge(origin, health) !== 'member')
        throw new Error(`${origin} is not known to belong to this cluster`);
      if (socket.destroyed) throw new Error(`${origin} has closed the connection`);
      this.#checkedSockets.set(socket, { origin, health });
      socket.once('close', () => this.#checkedSockets.delete(socket));
    } finally {
      void probe.destroy();
    }
  }
}

/** Returns the host as a connector gets it: in lower case, and without a default port. */
function parseHost(origin: string): string | undefined {
  return URL.canParse(origin) ? new URL(origin).host : undefined;
}
