import type { Socket } from 'node:net';
import { type buildConnector, Client } from 'undici';

const CHECK_TIMEOUT_MS = 2_000;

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
  readonly #checkedSockets = new Set<Socket>();
  #clusterId: string | undefined;

  constructor(configuredOrigins: readonly string[], connect: buildConnector.connector) {
    // A connector gets the host as a URL has it: in lower case, and without a default port.
    this.#configuredHosts = new Set(
      configuredOrigins.flatMap((origin) => (URL.canParse(origin) ? [new URL(origin).host] : [])),
    );
    this.#connect = connect;
  }

  /** The ID changes when another cluster takes over the configured addresses, as after a restore. */
  setClusterId(clusterId: string | undefined): void {
    if (clusterId === undefined || clusterId === this.#clusterId) return;
    this.#clusterId = clusterId;
    for (const socket of this.#checkedSockets) socket.destroy();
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
      const { cluster_id: foundId } = (await body.json()) as { readonly cluster_id?: unknown };
      if (foundId === undefined || foundId !== this.#clusterId)
        throw new Error(`${origin} is not known to belong to this cluster`);
      if (socket.destroyed) throw new Error(`${origin} has closed the connection`);
      this.#checkedSockets.add(socket.once('close', () => this.#checkedSockets.delete(socket)));
    } finally {
      void probe.destroy();
    }
  }
}
