import type { IncomingMessage, Server } from 'node:http';
import type { Socket } from 'node:net';
import { splitAddress } from '../server/address.ts';
import { Port } from '../server/port.ts';
import { AccessControl } from '../server/rest/access-control.ts';
import { createHttpServer } from '../server/rest/http-server.ts';
import { lockFolder } from '../server/storage/lock.ts';
import { readClusterEvents } from './cluster-events.ts';
import { EventFeed } from './event-feed.ts';
import { createControllerHandler } from './routes.ts';
import { type ControllerOptions, WorkerPool } from './worker-pool.ts';

const REQUEST_TIMEOUT_MS = 30_000;

/**
 * The process behind the `cluster` command. It runs each node of a local cluster as a child process, and
 * serves the dashboard and an HTTP API for the whole cluster.
 */
export class Controller {
  readonly pool: WorkerPool;
  readonly #options: ControllerOptions;
  readonly #http: Server;
  readonly #port: Port;
  readonly #releaseLock: () => void;
  readonly #eventFeed: EventFeed;
  readonly #accessControl: AccessControl;
  #disconnectClients: () => void = () => {};

  /** Locks the data folder, if any, and creates the controller. Throws `ServeError` if it is unusable. */
  static async open(options: ControllerOptions): Promise<Controller> {
    const lock = options.dataFolder === undefined ? undefined : await lockFolder(options.dataFolder);
    const releaseLock = () => lock?.release();
    try {
      return new Controller(options, releaseLock);
    } catch (error) {
      releaseLock();
      throw error;
    }
  }

  private constructor(options: ControllerOptions, releaseLock: () => void) {
    this.#options = options;
    this.#releaseLock = releaseLock;
    this.pool = new WorkerPool(options, () => this.#eventFeed.refresh());
    this.#http = createHttpServer(REQUEST_TIMEOUT_MS, isOfSocketIo);
    this.#eventFeed = new EventFeed(() => readClusterEvents(this.pool, options));
    const { tokens, host, port, insecure = false } = options;
    this.#accessControl = new AccessControl(tokens, { listen: `${host}:${port}`, insecure });
    this.#http.on(
      'request',
      createControllerHandler(this.pool, options, this.#eventFeed, this.#accessControl),
    );
    // The controller speaks only HTTP/1.
    const refuse = (socket: Socket) => void socket.destroy();
    const acceptHttp = (socket: Socket) => void this.#http.emit('connection', socket);
    const handlers = { http: acceptHttp, grpcPeers: refuse, grpcClients: refuse, pipes: refuse };
    this.#port = new Port(handlers, options.tls, REQUEST_TIMEOUT_MS);
  }

  /**
   * Starts listening and launches the nodes. Resolves once every node is up and sees all the others in the
   * ring, or when the controller is stopped.
   * @throws ServeError if the port is taken or a node cannot start; no nodes are left running
   */
  async start(): Promise<void> {
    const { host, port } = this.#options;
    try {
      // `splitAddress` strips the brackets from an IPv6 host.
      await this.#port.listen(splitAddress(`${host}:${port}`).host, port);
    } catch (error) {
      this.#releaseLock();
      throw error;
    }
    // Socket.IO is loaded on demand, since no other command needs it.
    const { serveSocketEvents } = await import('./socket-events.ts');
    this.#disconnectClients = serveSocketEvents(this.#http, this.#accessControl, this.#eventFeed);
    try {
      await this.pool.start();
    } catch (error) {
      await this.stop();
      throw error;
    }
  }

  /** Stops all nodes, then closes the remaining connections and unlocks the data folder. */
  async stop(): Promise<void> {
    this.#disconnectClients();
    // Only refuse new connections for now: requests in flight may still be answered while the nodes stop.
    this.#port.close();
    await this.pool.stop();
    this.#port.destroyConnections();
    this.#http.close();
    // Last, so that the next controller cannot start while these nodes still run.
    this.#releaseLock();
  }
}

/** Socket.IO hangs up on all offers of an upgrade but its own. Others, such as the `h2c` of `curl --http2`, are ignored. */
function isOfSocketIo({ url = '', headers }: IncomingMessage): boolean {
  return url.startsWith('/socket.io/') && headers.upgrade?.toLowerCase() === 'websocket';
}
