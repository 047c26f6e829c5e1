import type { ServiceProcess } from '../process/service-process.ts';
import type { ConnectionUser } from './connection.ts';
import { Connection } from './connection.ts';
import type { Segment } from './segment.ts';

/** Accepts a new connection of a server. */
export type Accept = (connection: Connection) => ConnectionUser;

/** Ports for outgoing connections. Source: Linux, ip_local_port_range. */
const FIRST_CLIENT_PORT = 32_768;
const CLIENT_PORTS = 28_232;
const MAX_NONCE = 0x20_0000;

/** All connections of one host, until it restarts. */
export class TcpStack {
  readonly #process: ServiceProcess;
  readonly #connections = new Map<string, Connection>();
  readonly #listeners = new Map<number, Accept>();
  /** Connections that have received a segment in this step. */
  readonly #receivedInStep = new Set<Connection>();
  /** Ports at which a server has ever listened, and the callbacks that wait for one of the others. */
  readonly #usedPorts = new Set<number>();
  readonly #waiting = new Map<() => void, number>();
  #portOffset: number;

  constructor(process: ServiceProcess) {
    this.#process = process;
    this.#portOffset = process.node.random(CLIENT_PORTS);
    process.onStepEnd = () => this.#endStep();
    process.exitListeners.add(() => this.#closeAll());
  }

  /**
   * @param port 0 for any free port
   * @returns the port; undefined if it is in use
   */
  listen(port: number, accept: Accept): number | undefined {
    const chosen = port === 0 ? this.#nextPort() : port;
    if (this.#listeners.has(chosen)) return undefined;
    this.#listeners.set(chosen, accept);
    this.#usedPorts.add(chosen);
    for (const [callback, awaited] of this.#waiting)
      if (awaited === chosen) this.#process.addImmediate(callback);
    return chosen;
  }

  /** Calls `callback` once a server has listened at a port, even if it has closed since, or after a timeout. */
  waitForServer(port: number, timeoutMs: number, callback: () => void): void {
    if (this.#usedPorts.has(port)) return callback();
    const finish = (): void => {
      stopTimer();
      if (this.#waiting.delete(finish)) callback();
    };
    const stopTimer = this.#process.startTimer(timeoutMs, finish);
    this.#waiting.set(finish, port);
  }

  closeServer(port: number): void {
    this.#listeners.delete(port);
  }

  connect(remote: number, port: number, user: ConnectionUser): Connection {
    const localPort = this.#nextPort();
    const head = { id: `${localPort}.${this.#process.node.random(MAX_NONCE)}`, fromClient: true, port };
    const connection = new Connection(this.#process, { head, remote, remotePort: port, localPort });
    connection.user = user;
    this.#connections.set(connectionKey(remote, head), connection);
    return connection;
  }

  receive(from: number, segment: Segment): void {
    const head = { id: segment.id, fromClient: !segment.fromClient, port: segment.port };
    const connection = this.#connections.get(connectionKey(from, head));
    if (connection === undefined) {
      if (segment.kind !== 'reset' && !this.#accept(from, segment, head))
        this.#process.send(from, { ...head, kind: 'reset', ack: 0 });
      return;
    }
    this.#receivedInStep.add(connection);
    connection.receive(segment);
  }

  /** @returns false if no server listens at the port, or the segment does not open a connection */
  #accept(from: number, { kind, id }: Segment, head: Connection['head']): boolean {
    const accept = this.#listeners.get(head.port);
    if (kind !== 'open' || head.fromClient || accept === undefined) return false;
    const remotePort = Number.parseInt(id, 10);
    const connection = new Connection(this.#process, {
      head,
      remote: from,
      remotePort,
      localPort: head.port,
    });
    connection.user = accept(connection);
    this.#connections.set(connectionKey(from, head), connection);
    return true;
  }

  #nextPort(): number {
    this.#portOffset = (this.#portOffset + 1) % CLIENT_PORTS;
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

function connectionKey(remote: number, { id, fromClient }: Connection['head']): string {
  return `${remote} ${id} ${fromClient}`;
}
