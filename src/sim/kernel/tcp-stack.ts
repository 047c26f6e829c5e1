import { Connection, type ConnectionHandler, type ConnectionIdentity } from './connection.ts';
import type { Segment } from './segment.ts';
import type { SocketOwner } from './socket-owner.ts';

/** Called for each incoming connection. Returns the handler for the connection's events. */
export type Accept = (connection: Connection) => ConnectionHandler;

/** The range of ephemeral ports. Source: Linux, ip_local_port_range. */
const FIRST_CLIENT_PORT = 32_768;
const CLIENT_PORT_COUNT = 28_232;
/** The bound of the random part of a connection id; see `Segment.id`. */
const MAX_NONCE = 0x20_0000;

/**
 * The TCP layer of one simulated host: tracks its listening ports and routes incoming segments to their
 * connections. A restarted host gets a new stack.
 */
export class TcpStack {
  readonly #process: SocketOwner;
  readonly #connections = new Map<string, Connection>();
  readonly #acceptByPort = new Map<number, Accept>();
  /** Connections that may owe an acknowledgement when the process finishes its step, or current event. */
  readonly #receivedInStep = new Set<Connection>();
  readonly #everListenedPorts = new Set<number>();
  /** Maps each pending `waitForServer` callback to its port. */
  readonly #awaitedPorts = new Map<() => void, number>();
  #portOffset: number;

  constructor(process: SocketOwner) {
    this.#process = process;
    this.#portOffset = process.randomBelow(CLIENT_PORT_COUNT);
    process.onStepEnd = () => this.#endStep();
    process.exitListeners.add(() => this.#closeAll());
  }

  /** Listens on `port`, or on an ephemeral one for 0. Returns the port, or undefined if it is in use. */
  listen(port: number, accept: Accept): number | undefined {
    const boundPort = port === 0 ? this.#nextPort() : port;
    if (this.#acceptByPort.has(boundPort)) return undefined;
    this.#acceptByPort.set(boundPort, accept);
    this.#everListenedPorts.add(boundPort);
    for (const [callback, awaitedPort] of this.#awaitedPorts)
      if (awaitedPort === boundPort) this.#process.addImmediate(callback);
    return boundPort;
  }

  /** Calls `callback` once a server has listened on `port`, even if it has since closed, or on timeout. */
  waitForServer(port: number, timeoutMs: number, callback: () => void): void {
    if (this.#everListenedPorts.has(port)) return callback();
    const finish = (): void => {
      stopTimer();
      if (this.#awaitedPorts.delete(finish)) callback();
    };
    const stopTimer = this.#process.startTimer(timeoutMs, finish);
    this.#awaitedPorts.set(finish, port);
  }

  closeServer(port: number): void {
    this.#acceptByPort.delete(port);
  }

  connect(remoteHost: number, port: number, handler: ConnectionHandler): Connection {
    const localPort = this.#nextPort();
    const identity = { id: `${localPort}.${this.#process.randomBelow(MAX_NONCE)}`, isClient: true, port };
    const connection = new Connection(this.#process, { identity, remoteHost, remotePort: port, localPort });
    connection.handler = handler;
    this.#connections.set(connectionKey(remoteHost, identity), connection);
    return connection;
  }

  receive(from: number, segment: Segment): void {
    const { id, port } = segment;
    const identity = { id, isClient: !segment.fromClient, port };
    const connection = this.#connections.get(connectionKey(from, identity));
    if (connection === undefined) {
      if (segment.kind !== 'reset' && !this.#accept(from, segment, identity))
        this.#process.send(from, { id, fromClient: identity.isClient, port, kind: 'reset', ack: 0 });
      return;
    }
    this.#receivedInStep.add(connection);
    connection.receive(segment);
  }

  /** Accepts a connection. Returns false if the segment is no `open` from a client, or nothing listens. */
  #accept(from: number, { kind, id }: Segment, identity: ConnectionIdentity): boolean {
    const accept = this.#acceptByPort.get(identity.port);
    if (kind !== 'open' || identity.isClient || accept === undefined) return false;
    // The id starts with the client's port.
    const remotePort = Number.parseInt(id, 10);
    const options = { identity, remoteHost: from, remotePort, localPort: identity.port };
    const connection = new Connection(this.#process, options);
    connection.handler = accept(connection);
    this.#connections.set(connectionKey(from, identity), connection);
    return true;
  }

  #nextPort(): number {
    this.#portOffset = (this.#portOffset + 1) % CLIENT_PORT_COUNT;
    return FIRST_CLIENT_PORT + this.#portOffset;
  }

  #endStep(): void {
    for (const connection of this.#receivedInStep) connection.flushAcknowledgement();
    this.#receivedInStep.clear();
  }

  #closeAll(): void {
    this.#acceptByPort.clear();
    for (const connection of this.#connections.values()) connection.close();
  }
}

function connectionKey(remoteHost: number, { id, isClient }: ConnectionIdentity): string {
  return `${remoteHost} ${id} ${isClient}`;
}
