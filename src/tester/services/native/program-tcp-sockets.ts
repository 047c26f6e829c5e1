import { constants } from 'node:os';
import { LOOPBACK_ADDRESS } from '../../plan/addresses.ts';
import { CONNECT_TIMEOUT_MS } from '../kernel/connection.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { KernelProcess } from '../kernel/process.ts';
import type { TcpSocket } from '../kernel/tcp-socket.ts';
import type { Listener } from '../kernel/tcp-stack.ts';
import { NewConnections } from './new-connections.ts';
import { type ProgramInput, type ServerOutput, toText } from './server-program.ts';

/** With this many unsent bytes the program may be blocked on a write, so it is woken once some are sent. */
const LARGE_BACKLOG_BYTES = 64 * 1024;

/** A socket that the program has open. */
interface ProgramSocket {
  readonly connection: TcpSocket;
  unsentBytes: number;
  isPaused: boolean;
  /** Until the program accepts the connection: the ids of all that wait at its listener. */
  readonly backlog: Set<number> | undefined;
}

interface SocketOwner {
  /** Passes a record to the program. `send` also wakes the program, and `queue` does not. */
  send(kind: ProgramInput['kind'], connection: number, number?: number, bytes?: Uint8Array): void;
  queue(kind: ProgramInput['kind'], connection: number, number: number): void;
  onSocket(socket: TcpSocket): void;
  /** Called when data arrives from another host. */
  onRead(host: number): void;
  onWrite(): void;
}

/** The TCP listeners and connections of an external program on its host's kernel. */
export class ProgramTcpSockets {
  readonly #kernel: Kernel;
  readonly #process: KernelProcess;
  readonly #owner: SocketOwner;
  readonly #sockets = new Map<number, ProgramSocket>();
  readonly #newConnections: NewConnections;
  /** By address and port, as in `0.0.0.0:80`. */
  readonly #listeners = new Map<string, Listener>();
  /** Accepted connections get odd ids. Those that the program opens itself have even ids. */
  #nextAcceptedId = 1;

  constructor(kernel: Kernel, process: KernelProcess, owner: SocketOwner) {
    this.#kernel = kernel;
    this.#process = process;
    this.#owner = owner;
    this.#newConnections = new NewConnections(kernel, (id) => owner.send('check-unread', id));
  }

  get(id: number): TcpSocket | undefined {
    return this.#sockets.get(id)?.connection;
  }

  handle({ kind, connection: id, number, bytes }: ServerOutput): void {
    if (kind === 'listen') this.#listen(number, toText(bytes));
    else if (kind === 'unlisten') this.#unlisten(`${toText(bytes)}:${number}`);
    else if (kind === 'accepted') this.#sockets.get(id)?.backlog?.delete(id);
    else if (kind === 'unread') this.#kernel.onCrowded?.(this.#kernel.host);
    else if (kind === 'connect') this.#connect(id, toText(bytes), /* port */ number);
    else if (kind === 'timeouts') this.#setTimeouts(id, number, toText(bytes));
    else if (kind === 'data') this.#write(id, bytes);
    else if (kind === 'full') this.#setPaused(id, number === 1);
    else if (kind === 'reset') this.#removeSocket(id)?.reset();
    // An `end` either closes the socket, or only shuts down its writing side.
    else if (number === 1) this.#removeSocket(id)?.close();
    else this.#sockets.get(id)?.connection.end();
  }

  /** Sockets that share an address and a port have one listener, with the backlog of the first. */
  #listen(port: number, record: string): void {
    const [address, backlog, id, parent, ...words] = record.trim().split(' ');
    const process = { id: Number(id), parent: Number(parent), command: words.join(' ') };
    this.#kernel.observer?.onProcessListen?.(this.#kernel.host, port, process);
    const key = `${address}:${port}`;
    if (this.#listeners.has(key)) return;
    const waiting = new Set<number>();
    // The tracer has checked for conflicts.
    const options = {
      port,
      address,
      backlog: Number(backlog),
      reusePort: true,
      countHeld: () => waiting.size,
    };
    const listener = this.#kernel.tcp.listen(this.#process, options, (socket) =>
      this.#accept(socket, waiting),
    );
    if (listener !== undefined) this.#listeners.set(key, listener);
  }

  #unlisten(key: string): void {
    this.#listeners.get(key)?.close();
    this.#listeners.delete(key);
  }

  #setTimeouts(id: number, userTimeoutMs: number, keepAlive: string): void {
    const socket = this.#sockets.get(id)?.connection;
    if (socket === undefined) return;
    const [idle = 0, interval = 0, probes = 0] = keepAlive.split(' ').map(Number);
    socket.connection.userTimeoutMs = userTimeoutMs === 0 ? undefined : userTimeoutMs;
    socket.setKeepAlive(
      idle === 0 ? undefined : { idleMs: idle * 1000, intervalMs: interval * 1000, probes },
    );
  }

  #write(id: number, bytes: Uint8Array): void {
    const socket = this.#sockets.get(id);
    if (socket === undefined) return;
    this.#newConnections.remove(id);
    this.#owner.onWrite();
    socket.unsentBytes += bytes.length;
    socket.connection.write(toText(bytes), () => this.#handleSent(id, socket, bytes.length));
  }

  #setPaused(id: number, isPaused: boolean): void {
    const socket = this.#sockets.get(id);
    if (socket === undefined) return;
    socket.isPaused = isPaused;
    if (!isPaused) socket.connection.resume();
  }

  /** Forgets a socket and returns its connection, or undefined if it was closed already. */
  #removeSocket(id: number): TcpSocket | undefined {
    const socket = this.#sockets.get(id);
    this.#sockets.delete(id);
    this.#newConnections.remove(id);
    socket?.backlog?.delete(id);
    return socket?.connection;
  }

  #handleSent(id: number, socket: ProgramSocket, size: number): void {
    const wasBacklogged = socket.unsentBytes >= LARGE_BACKLOG_BYTES;
    socket.unsentBytes -= size;
    if (wasBacklogged) this.#owner.send('sent', id, size);
    else this.#owner.queue('sent', id, size);
  }

  #accept(connection: TcpSocket, backlog: Set<number>): void {
    const id = this.#nextAcceptedId;
    this.#nextAcceptedId += 2;
    backlog.add(id);
    this.#newConnections.add(id);
    this.#register(id, connection, backlog);
    const peer = `${this.#getPeerAddress(connection)} ${connection.remotePort} ${connection.localAddress}\n`;
    this.#owner.send('accept', id, connection.localPort, Buffer.from(peer));
  }

  /**
   * Returns the client address that the program sees. Many servers accept only local clients by default, so
   * unless addresses are real, clients from other services appear as 127.0.0.1. Hosts of the same service see
   * each other's true addresses, which they may need for clustering.
   */
  #getPeerAddress({ remoteHost, remoteAddress }: TcpSocket): string {
    const { names, plan, network } = this.#kernel;
    const isSameService = names.plans[remoteHost - 1]?.process?.service === plan.service;
    return isSameService || network.addresses === 'real' ? remoteAddress : LOOPBACK_ADDRESS;
  }

  #connect(id: number, address: string, port: number): void {
    const route = this.#kernel.findTcpRoute(address, port);
    // If no host has this address, its packets are lost and the attempt times out.
    if (route === undefined)
      this.#process.startTimer(CONNECT_TIMEOUT_MS, () =>
        this.#owner.send('reset', id, constants.errno.ETIMEDOUT),
      );
    else this.#register(id, this.#kernel.tcp.connect(this.#process, route, port));
  }

  #register(id: number, connection: TcpSocket, backlog?: Set<number>): void {
    const socket: ProgramSocket = { connection, unsentBytes: 0, isPaused: false, backlog };
    this.#sockets.set(id, socket);
    this.#owner.onSocket(connection);
    // The tracer has told the program that its write succeeded.
    connection.keepsPendingWrites = true;
    connection.handler = {
      onOpen: () => this.#owner.send('open', id, connection.localPort),
      onData: (text) => {
        if (connection.remoteHost !== this.#kernel.host) this.#owner.onRead(connection.remoteHost);
        this.#newConnections.addInput(id);
        this.#owner.send('data', id, 0, Buffer.from(text, 'latin1'));
        return !socket.isPaused;
      },
      onEnd: () => this.#owner.send('end', id),
      onError: (code) => {
        this.#removeSocket(id)?.close();
        this.#owner.send('reset', id, constants.errno[code]);
      },
    };
  }
}
