import type { ServiceProcess } from '../process/service-process.ts';
import type { ConnectionIdentity, ConnectionUser } from './connection.ts';
import { Connection } from './connection.ts';
import type { Segment } from './segment.ts';

/** Called for each incoming connection. Returns the listener for the connection's events. */
export type Accept = (connection: Connection) => ConnectionUser;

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
  readonly #process: ServiceProcess;
  readonly #connections = new Map<string, Connection>();
  readonly #listeners = new Map<number, Accept>();
  /** Connections that may have to send an acknowledgement at the end of the current step. */
  readonly #receivedInStep = new Set<Connection>();
  readonly #everListenedPorts = new Set<number>();
  /** Maps each pending `waitForServer` callback to its port. */
  readonly #awaitedPorts = new Map<() => void, number>();
  #portOffset: number;

  constructor(process: ServiceProcess) {
    this.#process = process;
    this.#portOffset = process.node.random(CLIENT_PORT_COUNT);
    process.onStepEnd = () => this.#endStep();
    process.exitListeners.add(() => this.#closeAll());
  }

  /**
   * Starts listening on `port`, or on an ephemeral port if it is 0.
   * @returns the bound port, or undefined if it is already in use
   */
  listen(port: number, accept: Accept): number | undefined {
    const boundPort = port === 0 ? this.#nextPort() : port;
    if (this.#listeners.has(boundPort)) return undefined;
    this.#listeners.set(boundPort, accept);
    this.#everListenedPorts.add(boundPort);
    for (const [callback, awaitedPort] of this.#awaitedPorts)
      if (awaitedPort === boundPort) this.#process.addImmediate(callback);
    return boundPort;
  }

  /**
   * Calls `callback` once a server has listened on `port` (even if it has since closed), or after the
   * timeout.
   */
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
    this.#listeners.delete(port);
  }

  connect(remoteHost: number, port: number, user: ConnectionUser): Connection {
    const localPort = this.#nextPort();
    const identity = { id: `${localPort}.${this.#process.node.random(MAX_NONCE)}`, fromClient: true, port };
    const connection = new Connection(this.#process, { identity, remoteHost, remotePort: port, localPort });
    connection.user = user;
    this.#connections.set(connectionKey(remoteHost, identity), connection);
    return connection;
  }

  receive(from: number, segment: Segment): void {
    // This end's identity has the opposite role of the sender's.
    const identity = { id: segment.id, fromClient: !segment.fromClient, port: segment.port };
    const connection = this.#connections.get(connectionKey(from, identity));
    if (connection === undefined) {
      if (segment.kind !== 'reset' && !this.#accept(from, segment, identity))
        this.#process.send(from, { ...identity, kind: 'reset', ack: 0 });
      return;
    }
    this.#receivedInStep.add(connection);
    connection.receive(segment);
  }

  /**
   * Accepts a connection. Returns false if the segment is not an `open` from a client, or nothing listens.
   */
  #accept(from: number, { kind, id }: Segment, identity: ConnectionIdentity): boolean {
    const accept = this.#listeners.get(identity.port);
    if (kind !== 'open' || identity.fromClient || accept === undefined) return false;
    // The id starts with the client's port.
    const remotePort = Number.parseInt(id, 10);
    const connection = new Connection(this.#process, {
      identity,
      remoteHost: from,
      remotePort,
      localPort: identity.port,
    });
    connection.user = accept(connection);
    this.#connections.set(connectionKey(from, identity), connection);
    return true;
  }

  #nextPort(): number {
    this.#portOffset = (this.#portOffset + 1) % CLIENT_PORT_COUNT;
    return FIRST_CLIENT_PORT + this.#portOffset;
  }

  #endStep(): void {
    for (const connection of this.#receivedInStep) connection.sendAcknowledgement();
    this.#receivedInStep.clear();
  }

  #closeAll(): void {
    this.#listeners.clear();
    for (const connection of this.#connections.values()) connection.close();
  }
}

function connectionKey(remoteHost: number, { id, fromClient }: ConnectionIdentity): string {
  return `${remoteHost} ${id} ${fromClient}`;
}
