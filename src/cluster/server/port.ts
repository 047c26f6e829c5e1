import { createServer, type Server, type Socket } from 'node:net';
import { createServer as createSecureServer, type TLSSocket } from 'node:tls';
import { ConnectionLimit, formatRemote, readMaxConnections } from './connection-limit.ts';
import { getErrorCode } from './error-details.ts';
import { SECRET_BYTES } from './grpc/pipe.ts';
import type { Log } from './log.ts';
import { ServeError } from './serve-error.ts';
import type { Tls, TlsFiles } from './tls.ts';

/** The first bytes of the HTTP/2 connection preface. No HTTP/1 method starts with them (RFC 9113, §3.4). */
const HTTP2_PREFACE = 'PRI';
/** Idle time before the OS starts sending TCP keep-alive probes. */
const KEEP_ALIVE_MS = 30_000;
/** How many connections may wait to be accepted. Node's default is 511. */
const ACCEPT_BACKLOG = 4_096;

/** One connection handler per protocol. `Port` looks them up anew for each connection. */
export interface ConnectionHandlers {
  readonly http: (socket: Socket) => void;
  /** HTTP/2 connections that are allowed to act as peers. */
  readonly grpcPeers: (socket: Socket) => void;
  /** HTTP/2 connections without a valid peer certificate. They may only use the client API. */
  readonly grpcClients: (socket: Socket) => void;
  /** Raw connections that carry peer messages (see `Pipe`), and are allowed to act as peers. */
  readonly pipes: (socket: Socket) => void;
}

/**
 * A node's single listening port, shared by clients and peers. It sniffs the first bytes of each connection
 * to tell HTTP/1, HTTP/2 (gRPC) and peer pipes apart, and passes the socket to the matching handler.
 */
export class Port {
  readonly #server: Server;
  readonly #connections: ConnectionLimit;
  readonly #tls: TlsFiles | undefined;

  /**
   * @param tls undefined if TLS is off. If it has a CA, peers must present a certificate signed by that CA.
   * @param firstByteTimeoutMs a new connection that stays silent this long is closed
   */
  constructor(
    handlers: ConnectionHandlers,
    tls: TlsFiles | undefined,
    firstByteTimeoutMs: number,
    log?: Log,
  ) {
    this.#connections = new ConnectionLimit(readMaxConnections(), log);
    const socketOptions = { noDelay: true, keepAlive: true, keepAliveInitialDelay: KEEP_ALIVE_MS };
    const accept = (socket: Socket, { isTrusted }: { readonly isTrusted: boolean }): void =>
      detectProtocol(socket, firstByteTimeoutMs, (prefix) => {
        if (prefix === HTTP2_PREFACE)
          return isTrusted ? handlers.grpcPeers(socket) : handlers.grpcClients(socket);
        // A pipe starts with the length of its secret, a byte that no HTTP request starts with.
        if (prefix.charCodeAt(0) !== SECRET_BYTES) return handlers.http(socket);
        if (!isTrusted) return void socket.destroy();
        this.keepPeer(formatRemote(socket));
        handlers.pipes(socket);
      });
    this.#tls = tls;
    // Without TLS there are no certificates, so any connection may act as a peer.
    if (tls === undefined)
      this.#server = createServer(socketOptions, (socket) => accept(socket, { isTrusted: true }));
    else {
      const server = createSecureServer(
        { ...socketOptions, ...createTlsOptions(tls.current, firstByteTimeoutMs) },
        (socket) => {
          socket.on('error', () => socket.destroy());
          accept(socket, { isTrusted: tls.current.ca === undefined || hasValidCertificate(socket) });
        },
      );
      // node:tls reports a handshake that has timed out, but leaves its socket open.
      server.on('tlsClientError', (_, socket) => socket.destroy());
      tls.onRenewed((renewed) => server.setSecureContext(renewed));
      this.#server = server;
    }
    this.#server.on('connection', (socket: Socket) => {
      this.#connections.add(socket);
      socket.on('error', () => socket.destroy());
    });
  }

  /** Starts listening and resolves with the actual port, as `port` may be 0. Rejects with `ServeError`. */
  listen(host: string, port: number): Promise<number> {
    return new Promise((resolve, reject) => {
      this.#server.once('error', (error) => reject(toListenError(error, host, port)));
      this.#server.listen({ host, port, backlog: ACCEPT_BACKLOG }, () => {
        const address = this.#server.address();
        resolve(typeof address === 'object' && address !== null ? address.port : port);
      });
    });
  }

  /** Marks the connection from this `ip:port` as a peer's, which no client displaces. */
  keepPeer(remote: string): void {
    this.#connections.keepPeer(remote);
  }

  /** Stops accepting connections. Existing ones stay open until `destroyConnections`. */
  close(): void {
    this.#server.close();
    this.#tls?.close();
  }

  destroyConnections(): void {
    this.#connections.destroyAll();
  }
}

/** A resumed TLS 1.3 session is `authorized` even if it never had a certificate (nodejs/node#35317). */
function hasValidCertificate(socket: TLSSocket): boolean {
  return socket.authorized && socket.getPeerCertificate()?.raw !== undefined;
}

function createTlsOptions(tls: Tls, firstByteTimeoutMs: number) {
  return {
    ...tls,
    handshakeTimeout: firstByteTimeoutMs,
    // Ask for a certificate but do not require one: clients have none, and only peer access depends on it.
    requestCert: tls.ca !== undefined,
    rejectUnauthorized: false,
    // The server's order wins. Browsers offer both and get HTTP/1.1; gRPC clients offer only h2.
    ALPNProtocols: ['http/1.1', 'h2'],
  };
}

/** Peeks at the first bytes of a connection without consuming them, and passes them to `onPrefix`. */
function detectProtocol(
  socket: Socket,
  firstByteTimeoutMs: number,
  onPrefix: (prefix: string) => void,
): void {
  socket.setTimeout(firstByteTimeoutMs, () => socket.destroy());
  const readPrefix = (firstBytes: Buffer): void => {
    const prefix = firstBytes.toString('latin1', 0, HTTP2_PREFACE.length);
    socket.pause();
    if (firstBytes.length < HTTP2_PREFACE.length && HTTP2_PREFACE.startsWith(prefix)) {
      // Too short to decide: put the bytes back. Read again after a timer, so that more can arrive meanwhile.
      socket.unshift(firstBytes);
      setTimeout(() => socket.once('data', readPrefix).resume(), 1);
      return;
    }
    socket.setTimeout(0);
    socket.removeAllListeners('timeout');
    socket.unshift(firstBytes);
    onPrefix(prefix);
    // Resume only after the handler has attached its listeners, so that it misses no bytes.
    process.nextTick(() => socket.resume());
  };
  socket.once('data', readPrefix);
}

function toListenError(error: Error, host: string, port: number): ServeError {
  return new ServeError(`cannot listen on ${host}:${port}: ${explainListenError(error)}`, { cause: error });
}

function explainListenError(error: Error): string {
  switch (getErrorCode(error)) {
    case 'EADDRINUSE':
      return 'it is in use: stop the other process, or choose another port with --listen';
    case 'EACCES':
      return 'the system does not permit it: choose a port above 1023 with --listen';
    case 'EADDRNOTAVAIL':
    case 'ENOTFOUND':
      return 'this machine has no such address';
    default:
      return error.message;
  }
}
