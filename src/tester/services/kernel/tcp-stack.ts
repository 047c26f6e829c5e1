import { must } from '../../../base/lib/assert.ts';
import { Queue } from '../../../base/lib/queue.ts';
import { isLoopback, isWildcard } from '../../plan/addresses.ts';
import { Connection, type ConnectionIdentity } from './connection.ts';
import type { EphemeralPorts, Machine } from './machine.ts';
import type { KernelProcess } from './process.ts';
import type { Segment } from './segment.ts';
import { TcpSocket } from './tcp-socket.ts';

export interface ListenOptions {
  /** 0 asks for an ephemeral port. */
  readonly port: number;
  /** The address to bind to; all of the host's by default. */
  readonly address?: string | undefined;
  /** How many connections, besides one, may wait to be accepted. Source: listen(2). */
  readonly backlog?: number | undefined;
  /** Counts the connections that `onAccept` has got, but that still take up room in the backlog. */
  readonly countHeld?: () => number;
  /** Lets several listeners with this option share the port. Source: socket(7), SO_REUSEPORT. */
  readonly reusePort?: boolean | undefined;
}

/** A listening socket. */
export interface Listener {
  readonly port: number;
  /** Stops listening, and resets the connections that have not been accepted. */
  close(): void;
}

interface ListenerState extends ListenOptions {
  /** Connections that are established and not yet accepted. */
  readonly waiting: Queue<Connection>;
  /** Undefined once the listener is closed. */
  onWaiting: (() => void) | undefined;
}

/** Where a connection or a datagram goes. */
export interface Route {
  readonly host: number;
  /** Set if the address is one of loopback. */
  readonly loopback?: true | undefined;
}

/** Source: Linux, somaxconn. */
const MAX_BACKLOG = 4096;
/** The bound of the random part of a connection id; see `Segment.id`. */
const MAX_NONCE = 0x20_0000;
/** How long a finished connection is kept, to answer late segments. Source: Linux, TCP_TIMEWAIT_LEN. */
const TIME_WAIT_MS = 60_000;
const MIN_CONNECTIONS_TO_PURGE = 1024;

/** Whether a socket that is bound to `address` gets a packet. Only `addresses: real` tells addresses apart. */
export function isReachable({ network }: Machine, address: string, loopback: true | undefined): boolean {
  return network.addresses !== 'real' || isWildcard(address) || isLoopback(address) === (loopback === true);
}

/** The TCP layer of one host: its listening ports, and the routing of segments to their connections. */
export class TcpStack {
  /** Called with the port whenever a process starts to listen. */
  readonly onListen = new Set<(port: number) => void>();
  /** The ports on which the host's current process has listened. Cleared when another one starts. */
  readonly listenedPorts = new Set<number>();
  readonly #machine: Machine;
  readonly #ports: EphemeralPorts;
  /** By peer and side, and then by ID. A key made of all three would have to be built and hashed for each segment. */
  readonly #connections = new Map<number, Map<string, Connection>>();
  #connectionCount = 0;
  readonly #listeners = new Map<number, readonly ListenerState[]>();
  /** What may have something to send at the end of the step. */
  readonly #activeSockets = new Set<TcpSocket>();
  readonly #activeConnections = new Queue<Connection>();
  /** See `holdConnections`. */
  #heldOpens: (readonly [from: number, open: Segment])[] | undefined;
  #purgeSize = MIN_CONNECTIONS_TO_PURGE;

  constructor(machine: Machine, ports: EphemeralPorts) {
    this.#machine = machine;
    this.#ports = ports;
  }

  /** Returns undefined if the port is in use. `onAccept` is called in a task of the process. */
  listen(
    process: KernelProcess,
    options: ListenOptions,
    onAccept: (socket: TcpSocket) => void,
  ): Listener | undefined {
    const port = options.port === 0 ? this.#takePort() : options.port;
    const others = this.#listeners.get(port) ?? [];
    if (process.isHalted || others.some((other) => conflicts(other, options))) return undefined;
    const acceptNext = (): void => {
      const connection = state.waiting.shift();
      if (connection === undefined) return;
      process.post(acceptNext);
      onAccept(this.#createSocket(process, connection));
    };
    const state: ListenerState = {
      ...options,
      port,
      waiting: new Queue(),
      onWaiting: () => process.post(acceptNext),
    };
    const close = (): void => {
      if (process.isHalted) return;
      forget();
      this.#removeListener(state);
    };
    const forget = process.hold(close);
    this.#listeners.set(port, [...others, state]);
    this.listenedPorts.add(port);
    for (const listener of this.onListen) listener(port);
    return { port, close };
  }

  /** Keeps requests for connections until the process first listens or ends, as socket activation would. */
  holdConnections(process: KernelProcess): void {
    const release = (): void => {
      const held = this.#heldOpens ?? [];
      this.#heldOpens = undefined;
      this.onListen.delete(release);
      for (const [from, open] of held) this.receive(from, open);
    };
    this.#heldOpens = [];
    this.onListen.add(release);
    process.hold(release);
  }

  /** Starts a connection. Set the socket's handler before the task ends. */
  connect(process: KernelProcess, { host, loopback }: Route, port: number): TcpSocket {
    if (process.isHalted) throw new Error('the process has halted');
    const id = `${this.#takePort()}.${this.#machine.dice.below(MAX_NONCE)}`;
    return this.#createSocket(
      process,
      this.#addConnection({ id, isClient: true, port, remoteHost: host, loopback }),
    );
  }

  receive(from: number, segment: Segment): void {
    const { id, port, kind, loopback } = segment;
    const connection = this.#connections.get(getPeerKey(from, !segment.fromClient))?.get(id);
    if (connection !== undefined) {
      this.#activeConnections.push(connection);
      return connection.receive(segment);
    }
    const identity = { id, isClient: !segment.fromClient, port, remoteHost: from, loopback };
    const listener = kind === 'open' && !identity.isClient ? this.#findListener(identity) : undefined;
    if (listener !== undefined) this.#answer(listener, identity, segment);
    else if (kind === 'open' && this.#heldOpens) this.#heldOpens.push([from, segment]);
    else if (kind !== 'reset')
      this.#machine.send(from, { id, fromClient: identity.isClient, port, kind: 'reset', ack: 0 });
  }

  /** Sends what processes have written, and the acknowledgements that are owed. */
  flush(): void {
    for (const socket of this.#activeSockets) {
      this.#activeSockets.delete(socket);
      socket.connection.sendOutput();
      socket.connection.sendAcknowledgement();
    }
    while (this.#activeConnections.length > 0) this.#activeConnections.shift()?.sendAcknowledgement();
  }

  #findListener({ port, loopback, id }: ConnectionIdentity): ListenerState | undefined {
    const listeners =
      this.#listeners
        .get(port)
        ?.filter(({ address = '' }) => isReachable(this.#machine, address, loopback)) ?? [];
    // Listeners that share a port get connections by the client's port.
    return listeners[Number.parseInt(id, 10) % listeners.length];
  }

  #answer(listener: ListenerState, identity: ConnectionIdentity, open: Segment): void {
    // With a full backlog Linux ignores the request, and the client repeats it.
    const waitingCount = listener.waiting.length + (listener.countHeld?.() ?? 0);
    if (waitingCount > Math.min(listener.backlog ?? MAX_BACKLOG, MAX_BACKLOG)) return;
    const connection = this.#addConnection(identity, open);
    connection.onChange = () => {
      if (!connection.isOpen) return;
      connection.onChange = () => {};
      if (listener.onWaiting === undefined) return connection.reset();
      listener.waiting.push(connection);
      listener.onWaiting();
    };
  }

  #removeListener(state: ListenerState): void {
    const others = this.#listeners.get(state.port)?.filter((listener) => listener !== state) ?? [];
    if (others.length === 0) this.#listeners.delete(state.port);
    else this.#listeners.set(state.port, others);
    state.onWaiting = undefined;
    while (state.waiting.length > 0) state.waiting.shift()?.reset();
  }

  #createSocket(process: KernelProcess, connection: Connection): TcpSocket {
    return new TcpSocket(this.#machine, process, connection, (socket) => this.#activeSockets.add(socket));
  }

  #addConnection(identity: ConnectionIdentity, clientOpen?: Segment): Connection {
    if (this.#connectionCount >= this.#purgeSize) this.#purge();
    const connection = new Connection(this.#machine, identity, clientOpen);
    const key = getPeerKey(identity.remoteHost, identity.isClient);
    this.#connections.set(key, (this.#connections.get(key) ?? new Map()).set(identity.id, connection));
    this.#connectionCount += 1;
    return connection;
  }

  /** Forgets the connections that finished long ago. */
  #purge(): void {
    this.#connectionCount = 0;
    for (const byId of this.#connections.values()) {
      for (const [id, { isFinished, receivedAt }] of byId)
        if (isFinished && receivedAt + TIME_WAIT_MS < this.#machine.now) byId.delete(id);
      this.#connectionCount += byId.size;
    }
    this.#purgeSize = Math.max(MIN_CONNECTIONS_TO_PURGE, 2 * this.#connectionCount);
  }

  #takePort(): number {
    return must(
      this.#ports.take((port) => this.#listeners.has(port)),
      'a free port',
    );
  }
}

function conflicts(a: ListenOptions, b: ListenOptions): boolean {
  const [first = '', second = ''] = [a.address, b.address];
  const overlap = first === second || isWildcard(first) || isWildcard(second);
  return overlap && !(a.reusePort === true && b.reusePort === true);
}

function getPeerKey(remoteHost: number, isClient: boolean): number {
  return 2 * remoteHost + Number(isClient);
}
