import { EventEmitter } from 'node:events';
import type { TcpSocket } from '../../../sim/kernel/tcp-socket.ts';
import type { Listener } from '../../../sim/kernel/tcp-stack.ts';
import { resolveName } from './addresses.ts';
import { currentNetwork, SimulatedSocket, type SocketOptions } from './socket.ts';
import { createSystemError } from './system-error.ts';

type Callback = (...args: unknown[]) => void;
type OnConnection = (socket: SimulatedSocket) => void;

interface ListenOptions {
  readonly port?: number | string;
  readonly host?: string | undefined;
  readonly backlog?: number | undefined;
  readonly reusePort?: boolean;
  readonly path?: string;
  readonly signal?: AbortSignal;
}

/** Source: Node's `server.listen`. */
const DEFAULT_BACKLOG = 511;

/**
 * `net.Server` on the simulated network. It cannot have private fields, because its methods are copied onto
 * the simulated `http.Server`.
 */
export class SimulatedServer extends EventEmitter {
  readonly sockets = new Set<SimulatedSocket>();
  /** Undefined unless the server listens. */
  bound: { readonly listener: Listener; readonly address: string } | undefined = undefined;
  allowHalfOpen = false;

  constructor(options?: SocketOptions | OnConnection, callback?: OnConnection) {
    super();
    const onConnection = typeof options === 'function' ? options : callback;
    if (typeof options === 'object') this.allowHalfOpen = options.allowHalfOpen === true;
    if (onConnection !== undefined) this.on('connection', onConnection);
  }

  get listening(): boolean {
    return this.bound !== undefined;
  }

  listen(...args: unknown[]): this {
    const { process } = currentNetwork();
    const callback = args.findLast((argument) => typeof argument === 'function') as Callback | undefined;
    if (callback !== undefined) this.once('listening', callback);
    const { port, host, backlog = DEFAULT_BACKLOG, reusePort, path, signal } = parseListenOptions(args);
    if (path !== undefined) throw process.refuse('sockets of files are not simulated; listen at a port');
    if (this.bound !== undefined) throw createAlreadyListeningError();
    const [address = '::'] = host ? resolveName(process, host) : [];
    const options = { port: Number(port ?? 0), address, backlog, reusePort };
    const listener = process.kernel.tcp.listen(process.kernelProcess, options, (socket) =>
      this.accept(socket),
    );
    this.bound = listener && { listener, address };
    process.addImmediate(() => {
      if (listener !== undefined) this.emit('listening');
      else this.emit('error', createSystemError('EADDRINUSE', 'listen', { address, port: options.port }));
    });
    signal?.addEventListener('abort', () => this.close());
    return this;
  }

  /** Handles an established connection. */
  accept(connection: TcpSocket): void {
    const socket = SimulatedSocket.accept(connection, { allowHalfOpen: this.allowHalfOpen });
    Object.assign(socket, { server: this });
    this.sockets.add(socket);
    socket.once('close', () => {
      this.sockets.delete(socket);
      this.closeIfDone();
    });
    this.emit('connection', socket);
  }

  close(callback?: Callback): this {
    const { process } = currentNetwork();
    if (this.bound === undefined) {
      const error = Object.assign(new Error('Server is not running.'), { code: 'ERR_SERVER_NOT_RUNNING' });
      if (callback !== undefined) process.addImmediate(() => callback(error));
      return this;
    }
    if (callback !== undefined) this.once('close', () => callback());
    this.bound.listener.close();
    this.bound = undefined;
    this.closeIfDone();
    return this;
  }

  /** Emits `close` if the server has stopped listening and has no sockets left. */
  closeIfDone(): void {
    if (this.bound === undefined && this.sockets.size === 0)
      currentNetwork().process.addImmediate(() => this.emit('close'));
  }

  address(): object | null {
    if (this.bound === undefined) return null;
    const { address, listener } = this.bound;
    return { address, family: address.includes(':') ? 'IPv6' : 'IPv4', port: listener.port };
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

/** Parses the arguments of `listen`: options, a path, or a port with an optional host and backlog. */
function parseListenOptions([first, ...rest]: readonly unknown[]): ListenOptions {
  if (typeof first === 'object' && first !== null) return first;
  if (typeof first === 'string' && Number.isNaN(Number(first))) return { path: first };
  const host = typeof rest[0] === 'string' ? rest[0] : undefined;
  const backlog = rest.find((argument) => typeof argument === 'number');
  return typeof first === 'number' || typeof first === 'string'
    ? { port: first, host, backlog }
    : { host, backlog };
}

function createAlreadyListeningError(): Error {
  const message = 'Listen method has been called more than once without closing.';
  return Object.assign(new Error(message), { code: 'ERR_SERVER_ALREADY_LISTEN' });
}
