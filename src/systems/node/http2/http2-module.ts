import http2 from 'node:http2';
import type { ModuleContext } from '../modules/module-context.ts';
import { connect as connectSocket } from '../net/net-module.ts';
import { SimulatedServer } from '../net/server.ts';
import { currentNetwork, type SimulatedSocket } from '../net/socket.ts';
import { ServiceProcess } from '../process/service-process.ts';
import { Session } from './session.ts';

interface ConnectOptions {
  readonly createConnection?: (authority: URL, options: object) => SimulatedSocket;
}

/**
 * Creates the `http2` module of a simulated process. It supports the core API of sessions and streams, but
 * not the request/response compatibility API.
 */
export function createHttp2({ process }: ModuleContext): object {
  const connect = (authority: string | URL, ...rest: readonly (ConnectOptions | (() => void))[]): Session => {
    const options = rest.find(
      (argument): argument is ConnectOptions => typeof argument === 'object' && argument !== null,
    );
    const callback = rest.find((argument) => typeof argument === 'function');
    const url = new URL(authority);
    const defaultPort = url.protocol === 'https:' ? 443 : 80;
    const port = url.port === '' ? defaultPort : Number(url.port);
    const socket = options?.createConnection?.(url, options) ?? connectSocket({ host: url.hostname, port });
    const session = new Session(process, socket, 'client');
    if (callback !== undefined) session.once('connect', callback);
    return session;
  };
  const createServer = (...args: readonly unknown[]): Http2Server => {
    if (args.some((argument) => typeof argument === 'function'))
      throw ServiceProcess.running.refuse(
        "requests of http2 are not simulated: listen to 'stream', or use http",
      );
    return new Http2Server();
  };
  const { constants, sensitiveHeaders, getDefaultSettings, getPackedSettings, getUnpackedSettings } = http2;
  return {
    constants,
    sensitiveHeaders,
    getDefaultSettings,
    getPackedSettings,
    getUnpackedSettings,
    connect,
    createServer,
    // TLS is not simulated, so a secure server is a plain one.
    createSecureServer: createServer,
    Http2ServerRequest: http2.Http2ServerRequest,
    Http2ServerResponse: http2.Http2ServerResponse,
  };
}

class Http2Server extends SimulatedServer {
  constructor() {
    super({ allowHalfOpen: true });
    this.on('connection', (socket: SimulatedSocket) => {
      const session = new Session(currentNetwork().process, socket, 'server');
      session.on('stream', (...args: unknown[]) => this.emit('stream', ...args));
      session.on('error', (error: Error) => this.emit('sessionError', error, session));
      this.emit('session', session);
    });
  }

  /** Part of Node's API. Idle timeouts are not simulated. */
  setTimeout(): this {
    return this;
  }
}
