import { EventEmitter } from 'node:events';
import { type Connection, type ConnectionHandler, IGNORE_EVENTS } from '../../../sim/kernel/connection.ts';
import { currentNetwork, SimulatedSocket, type SocketOptions } from './socket.ts';
import { createSystemError } from './system-error.ts';

type Callback = (...args: unknown[]) => void;
type OnConnection = (socket: SimulatedSocket) => void;

interface ListenOptions {
  readonly port?: number | string;
  readonly path?: string;
  readonly signal?: AbortSignal;
}

/**
 * `net.Server` on the simulated network. It cannot have private fields, because its methods are copied onto
 * the simulated `http.Server`.
 */
export class SimulatedServer extends EventEmitter {
  readonly sockets = new Set<SimulatedSocket>();
  port: number | undefined = undefined;
  allowHalfOpen = false;

  constructor(options?: SocketOptions | OnConnection, callback?: OnConnection) {
    super();
    const onConnection = typeof options === 'function' ? options : callback;
    if (typeof options === 'object') this.allowHalfOpen = options.allowHalfOpen === true;
    if (onConnection !== undefined) this.on('connection', onConnection);
  }

  get listening(): boolean {
    return this.port !== undefined;
  }

  listen(...args: unknown[]): this {
    const { process, stack } = currentNetwork();
    const callback = args.findLast((argument) => typeof argument === 'function') as Callback | undefined;
    if (callback !== undefined) this.once('listening', callback);
    const { port, path, signal } = parseListenOptions(args[0]);
    if (path !== undefined) throw new Error('sockets of files are not simulated; listen at a port');
    if (this.port !== undefined) throw createAlreadyListeningError();
    const requestedPort = Number(port ?? 0);
    this.port = stack.listen(requestedPort, (connection) => this.accept(connection));
    const isPortInUse = this.port === undefined;
    process.addImmediate(() => {
      if (isPortInUse)
        this.emit('error', createSystemError('EADDRINUSE', 'listen', { address: '::', port: requestedPort }));
      else this.emit('listening');
    });
    signal?.addEventListener('abort', () => this.close());
    return this;
  }

  /** Handles an incoming connection. Once the handshake completes, emits `connection` with a new socket. */
  accept(connection: Connection): ConnectionHandler {
    const onOpen = (): void => {
      const socket = SimulatedSocket.accept(connection, { allowHalfOpen: this.allowHalfOpen });
      Object.assign(socket, { server: this });
      this.sockets.add(socket);
      socket.once('close', () => {
        this.sockets.delete(socket);
        this.closeIfDone();
      });
      this.emit('connection', socket);
    };
    // Once the connection opens, its socket replaces this handler.
    return { ...IGNORE_EVENTS, onOpen };
  }

  close(callback?: Callback): this {
    const { process, stack } = currentNetwork();
    if (this.port === undefined) {
      const error = Object.assign(new Error('Server is not running.'), { code: 'ERR_SERVER_NOT_RUNNING' });
      if (callback !== undefined) process.addImmediate(() => callback(error));
      return this;
    }
    if (callback !== undefined) this.once('close', () => callback());
    stack.closeServer(this.port);
    this.port = undefined;
    this.closeIfDone();
    return this;
  }

  /** Emits `close` if the server has stopped listening and has no sockets left. */
  closeIfDone(): void {
    if (this.port === undefined && this.sockets.size === 0)
      currentNetwork().process.addImmediate(() => this.emit('close'));
  }

  address(): object | null {
    return this.port === undefined ? null : { address: '::', family: 'IPv6', port: this.port };
  }

  getConnections(callback: (error: null, count: number) => void): this {
    currentNetwork().process.addImmediate(() => callback(null, this.sockets.size));
    return this;
  }

  // Without effect: open handles do not decide when a simulated process ends.
  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }
}

function parseListenOptions(first: unknown): ListenOptions {
  if (typeof first === 'object' && first !== null) return first;
  if (typeof first === 'string' && Number.isNaN(Number(first))) return { path: first };
  return typeof first === 'number' || typeof first === 'string' ? { port: first } : {};
}

function createAlreadyListeningError(): Error {
  const message = 'Listen method has been called more than once without closing.';
  return Object.assign(new Error(message), { code: 'ERR_SERVER_ALREADY_LISTEN' });
}
