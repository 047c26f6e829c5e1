import { isIP } from 'node:net';
import { Duplex } from 'node:stream';
import { must } from '../../../../base/lib/assert.ts';
import type { Origin } from '../../../../sim/trace/socket-event.ts';
import { addErrorDetail } from '../../../../systems/sandbox/error-context.ts';
import { Handle } from '../../../../systems/sandbox/globals/timers.ts';
import type { KeepAlive } from '../../kernel/connection.ts';
import type { SocketHandler, TcpSocket } from '../../kernel/tcp-socket.ts';
import type { ProcessClass } from '../modules/process-class.ts';
import { ServiceProcess } from '../process/service-process.ts';
import { isLocalAddress, lookUp } from './addresses.ts';
import { type ConnectTarget, connectToAny } from './connect-attempts.ts';
import { refuseOptions } from './options.ts';
import { type ConnectOptions, parseConnectArguments, type SocketOptions } from './socket-options.ts';
import { createNodeError, createSystemError, type ErrorCode, parsePort } from './system-error.ts';

/** Source: tcp(7), tcp_keepalive_time. */
const DEFAULT_KEEP_ALIVE_MS = 7_200_000;
/** Source: Node's `socket.setKeepAlive`. */
const KEEP_ALIVE_PROBES = { probes: 10, intervalMs: 1_000 };

type Callback = (...args: unknown[]) => void;

/** The networking state that all sockets of one simulated process share. */
export interface Network {
  /** All open sockets. */
  readonly sockets: Set<SimulatedSocket>;
  readonly process: ServiceProcess;
  /** The defaults for the options `autoSelectFamily` and `autoSelectFamilyAttemptTimeout`. */
  readonly autoSelect: { isEnabled: boolean; attemptTimeoutMs: number };
  /** The process's `net.Socket`. `Socket.current` is the class to instantiate; see `ProcessClass`. */
  readonly Socket: ProcessClass<typeof SimulatedSocket>;
}

const networks = new WeakMap<ServiceProcess, Network>();

export function registerNetwork(network: Network): void {
  networks.set(network.process, network);
}

/** Returns the network of the process whose step is executing. */
export function currentNetwork(): Network {
  return must(networks.get(ServiceProcess.running), 'a network of the process');
}

/**
 * `net.Socket` on the simulated network: a duplex stream over a simulated `TcpSocket`. Node's real
 * `http` module and third-party clients run on top of it.
 */
export class SimulatedSocket extends Duplex implements SocketHandler {
  // The public fields are Node's API.
  connecting = false;
  pending = true;
  bytesRead = 0;
  bytesWritten = 0;
  timeout = 0;
  remoteAddress: string | undefined;
  remotePort: number | undefined;
  remoteFamily: string | undefined;
  localAddress: string | undefined;
  localPort: number | undefined;
  localFamily: string | undefined;
  readonly #network = currentNetwork();
  #connection: TcpSocket | undefined;
  #stopConnecting: (() => void) | undefined;
  #stopIdleTimer: (() => void) | undefined;
  /** The idle time before keep-alive probes start; undefined if keep-alive is off. */
  #keepAliveMs: number | undefined;
  /** A write or `end` that is deferred until the connection opens. */
  #deferredWrite: (() => void) | undefined;
  /** For a TLS socket, the plain socket that it was upgraded from. */
  readonly #handle = new Handle();
  /** Where the program has connected to, and from where in its code. */
  #opening: { readonly target: string; readonly site: Error | undefined } | undefined;
  #plainSocket: SimulatedSocket | undefined;
  /** Where the first of the bytes that wait in the stream were written. */
  #origin: Origin | undefined;

  constructor(options: SocketOptions = {}) {
    const {
      allowHalfOpen = false,
      highWaterMark,
      readableHighWaterMark,
      writableHighWaterMark,
      signal,
    } = options;
    refuseOptions('net.Socket', options, ['fd', 'onread', 'blockList']);
    super({
      allowHalfOpen,
      // `_destroy` emits `close` itself, at the simulated time.
      emitClose: false,
      autoDestroy: true,
      ...({ signal, highWaterMark, readableHighWaterMark, writableHighWaterMark } as object),
    });
    this.#network.sockets.add(this);
    if (options.keepAlive) this.setKeepAlive(true, options.keepAliveInitialDelay);
  }

  /** Creates the socket of an accepted connection. */
  static accept(connection: TcpSocket, options: SocketOptions): SimulatedSocket {
    const socket = new (currentNetwork().Socket.current)(options);
    socket.#attach(connection);
    return socket;
  }

  connect(...args: unknown[]): this {
    const { options, callback } = parseConnectArguments(args);
    if (callback !== undefined) this.once('connect', callback as Callback);
    // A path names a Unix domain socket.
    if (typeof options.path === 'string')
      throw ServiceProcess.running.refuse(
        'sockets of files are not simulated; connect to a port of a service',
      );
    refuseOptions('net.connect', options, ['localPort']);
    const port = parsePort(options.port);
    if (this.destroyed) this.#reopen();
    this.connecting = true;
    this.#network.process.handles.add(this.#handle);
    if (options.timeout !== undefined) this.setTimeout(options.timeout);
    if (options.keepAlive === true) this.setKeepAlive(true, options.keepAliveInitialDelay);
    const { process, autoSelect } = this.#network;
    const { lookup, family, hints, localAddress } = options;
    const hostname = options.host || 'localhost';
    // A workload without an adapter connects for each request, and has no code of the user to point at.
    const hasUserCode = process.plan.use !== 'workload' || process.plan.adapter !== undefined;
    this.#opening = { target: `${hostname}:${port}`, site: hasUserCode ? new Error() : undefined };
    const all = (options.autoSelectFamily ?? autoSelect.isEnabled) && !family && !localAddress;
    const attemptTimeoutMs = options.autoSelectFamilyAttemptTimeout ?? autoSelect.attemptTimeoutMs;
    lookUp(process, hostname, { lookup, family, hints, all }, (result) => {
      if (this.destroyed) return;
      // As in Node, there is no lookup for a host that is given as an IP address.
      if (result instanceof Error) this.emit('lookup', result, undefined, undefined, hostname);
      else if (result[0] !== hostname) this.emit('lookup', null, result[0], isIP(result[0] ?? ''), hostname);
      if (result instanceof Error) this.destroy(result);
      else if (!this.destroyed) this.#dial({ addresses: result, port, attemptTimeoutMs }, options);
    });
    return this;
  }

  /** Prepares a closed socket for another `connect`, as programs do that reconnect with one object. */
  #reopen(): void {
    (this as this & { _undestroy(): void })._undestroy();
    this.#network.sockets.add(this);
    this.#connection = undefined;
    this.#deferredWrite = undefined;
    this.bytesRead = 0;
    this.bytesWritten = 0;
  }

  #dial(target: ConnectTarget, options: ConnectOptions): void {
    const { process } = this.#network;
    const { localAddress: address } = options;
    if (address && !isLocalAddress(process, address))
      return void this.destroy(createSystemError('EADDRNOTAVAIL', 'bind', { address }));
    this.#stopConnecting = connectToAny(process, target, (result) => {
      if (result instanceof Error) return void this.destroy(result);
      this.#attach(result);
      this.#restartIdleTimer();
      this.emit('connect');
      this.emit('ready');
      this.#continueWriting();
    });
  }

  /** Takes over the connection and unread data of `source`, for a TLS upgrade. It gets no more data. */
  takeOver(source: SimulatedSocket): void {
    const connection = source.#connection;
    if (connection === undefined || source.destroyed) return void this.destroy();
    this.#plainSocket = source;
    this.#network.process.handles.delete(source.#handle);
    this.#keepAliveMs = source.#keepAliveMs;
    this.#attach(connection);
    source.removeAllListeners('data');
    if (source.readableLength > 0) this.push(source.read());
    this.#continueWriting();
  }

  #continueWriting(): void {
    const write = this.#deferredWrite;
    this.#deferredWrite = undefined;
    write?.();
  }

  // `onData`, `onEnd` and `onError` are called by the connection, and are not part of Node's API.
  onData(text: string): boolean {
    const bytes = Buffer.from(text, 'latin1');
    this.#restartIdleTimer();
    this.bytesRead += bytes.length;
    // A destroyed socket drops the data instead of pausing the connection.
    if (this.destroyed) return true;
    const { origins } = this.#network.process;
    const connection = this.#connection;
    return origins === undefined || !connection?.connection.identity.isClient
      ? this.push(bytes)
      : origins.handleRead(
          (event) => connection.observe(event),
          () => this.push(bytes),
        );
  }

  onEnd(): void {
    this.push(null);
    // As in Node, trigger `end` even if nothing is reading the stream.
    if (this.readableLength === 0) this.read(0);
  }

  onError(code: ErrorCode): void {
    // Node has stopped reading at the end of the peer's data, so only its next write can fail.
    if (code !== 'EPIPE') this.destroy(createSystemError(code, 'read'));
  }

  /** Source: `writeAfterFIN` in Node's lib/net.js. */
  override write(chunk: unknown, encoding?: unknown, callback?: unknown): boolean {
    this.#origin ??= this.#network.process.origins?.findOrigin();
    if (this.allowHalfOpen || !this.writableEnded || !this.readableEnded)
      return super.write(chunk, encoding as BufferEncoding, callback as Callback);
    const error = createNodeError('EPIPE', 'This socket has been ended by the other party');
    const done = typeof encoding === 'function' ? encoding : callback;
    if (typeof done === 'function') this.#network.process.addImmediate(() => done(error));
    this.destroy(error);
    return false;
  }

  override _read(): void {
    this.#connection?.resume();
  }

  override _write(chunk: Buffer | string, encoding: BufferEncoding, done: (error?: Error) => void): void {
    if (this.connecting) {
      this.#deferredWrite = () => this._write(chunk, encoding, done);
      return;
    }
    if (this.#connection === undefined) return done(createNodeError('ERR_SOCKET_CLOSED', 'Socket is closed'));
    const bytes = (typeof chunk === 'string' ? Buffer.from(chunk, encoding) : chunk).toString('latin1');
    this.bytesWritten += bytes.length;
    if (
      this.#origin !== undefined &&
      (this.#connection.connection.identity.isClient || this.#network.process.kernel.observer?.breakpoint)
    )
      this.#connection.observe({ kind: 'writing', origin: this.#origin });
    this.#origin = undefined;
    this.#connection.write(bytes, (code) => {
      this.#restartIdleTimer();
      done(code && createSystemError(code, 'write'));
    });
    if (this.#connection.waitingBytes > 0) this.#restartIdleTimer();
  }

  override _writev(
    chunks: { chunk: Buffer; encoding: BufferEncoding }[],
    done: (error?: Error) => void,
  ): void {
    const buffers = chunks.map(({ chunk, encoding }) =>
      typeof chunk === 'string' ? Buffer.from(chunk, encoding) : chunk,
    );
    this._write(Buffer.concat(buffers), /* ignored for a buffer */ 'latin1', done);
  }

  override _final(done: () => void): void {
    if (this.connecting) {
      this.#deferredWrite = () => this._final(done);
      return;
    }
    this.#connection?.end();
    // Node hears of a finished shutdown in a later turn of its event loop.
    this.#network.process.addImmediate(done);
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    addErrorDetail(error, () => this.#describePeer());
    this.connecting = false;
    this.pending = true;
    this.#network.sockets.delete(this);
    this.#network.process.handles.delete(this.#handle);
    this.#stopConnecting?.();
    this.#stopIdleTimer?.();
    this.#connection?.close();
    done(error);
    this.#network.process.addImmediate(() => this.emit('close', error !== null));
  }

  #describePeer(): string {
    const { process } = this.#network;
    const peer = this.#connection && process.kernel.names.getName(this.#connection.remoteHost);
    if (this.#opening === undefined) return `on a connection with ${peer ?? 'a peer'}`;
    const line = this.#opening.site ? process.findUserLine(this.#opening.site) : '';
    return `on the connection to ${this.#opening.target}${peer ? ` (${peer})` : ''}${line && `, opened at ${line}`}`;
  }

  resetAndDestroy(): this {
    if (this.connecting) return this.once('connect', () => this.resetAndDestroy());
    this.#connection?.reset();
    return this.destroy();
  }

  /** Closes the socket when all data has been written. */
  destroySoon(): void {
    if (this.writable) this.end();
    if (this.writableFinished) this.destroy();
    else this.once('finish', () => this.destroy());
  }

  setTimeout(ms: number, callback?: Callback): this {
    this.timeout = ms;
    if (callback !== undefined && ms > 0) this.once('timeout', callback);
    else if (callback !== undefined) this.removeListener('timeout', callback);
    this.#stopIdleTimer?.();
    this.#stopIdleTimer = undefined;
    this.#restartIdleTimer();
    return this;
  }

  /** As in Node, the delay counts in whole seconds, and 0 keeps the previous value or the default. */
  setKeepAlive(isEnabled = false, delayMs = 0): this {
    const wholeSecondsMs = 1_000 * Math.floor(delayMs / 1_000);
    const idleMs = wholeSecondsMs || (this.#keepAliveMs ?? DEFAULT_KEEP_ALIVE_MS);
    this.#keepAliveMs = isEnabled ? idleMs : undefined;
    this.#connection?.setKeepAlive(this.#keepAlive);
    return this;
  }

  get #keepAlive(): KeepAlive | undefined {
    return this.#keepAliveMs === undefined ? undefined : { idleMs: this.#keepAliveMs, ...KEEP_ALIVE_PROBES };
  }

  #restartIdleTimer(): void {
    // Activity also resets the underlying socket's timeout. Source: `_unrefTimer` in Node's lib/net.js.
    if (this.#plainSocket !== undefined) this.#plainSocket.#restartIdleTimer();
    if (this.timeout <= 0 || this.destroyed) return;
    this.#stopIdleTimer?.();
    const waitingBytes = this.#connection?.waitingBytes ?? 0;
    this.#stopIdleTimer = this.#network.process.startTimer(
      Math.max(1, Math.trunc(this.timeout)),
      () => {
        this.#stopIdleTimer = undefined;
        // A long write that advances is activity. Source: `_onTimeout` in Node's lib/net.js.
        if (waitingBytes > (this.#connection?.waitingBytes ?? 0)) this.#restartIdleTimer();
        else this.emit('timeout');
      },
      new Handle().unref(),
    );
  }

  #attach(connection: TcpSocket): void {
    const { remoteAddress, remotePort, localAddress, localPort } = connection;
    this.#connection = connection;
    this.#network.process.handles.add(this.#handle);
    connection.handler = this;
    connection.setKeepAlive(this.#keepAlive);
    this.connecting = false;
    this.pending = false;
    this.remoteAddress = remoteAddress;
    this.remotePort = remotePort;
    this.remoteFamily = 'IPv4';
    this.localAddress = localAddress;
    this.localPort = localPort;
    this.localFamily = 'IPv4';
  }

  /** Not part of Node's API. */
  get connectionKey(): string {
    return this.#connection?.key ?? '';
  }

  get readyState(): string {
    if (this.connecting) return 'opening';
    if (this.readable) return this.writable ? 'open' : 'readOnly';
    return this.writable ? 'writeOnly' : 'closed';
  }

  get bufferSize(): number {
    return this.writableLength;
  }

  address(): object {
    return this.localAddress === undefined
      ? {}
      : { address: this.localAddress, family: 'IPv4', port: this.localPort };
  }

  /** Without effect: Nagle's algorithm is not simulated. */
  setNoDelay(): this {
    return this;
  }

  ref(): this {
    this.#handle.ref();
    return this;
  }

  unref(): this {
    this.#handle.unref();
    return this;
  }
}
