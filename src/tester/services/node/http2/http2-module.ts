import http2 from 'node:http2';
import type { ModuleContext } from '../modules/module-context.ts';
import { connect as connectSocket } from '../net/net-module.ts';
import { refuseOptions } from '../net/options.ts';
import { SimulatedServer } from '../net/server.ts';
import { currentNetwork, type SimulatedSocket } from '../net/socket.ts';
import { makeSecure } from '../net/tls-module.ts';
import { ServiceProcess } from '../process/service-process.ts';
import { checkSettings, Session } from './session.ts';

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
    refuseOptions('http2.connect', options, ['pskCallback']);
    const url = new URL(authority);
    const defaultPort = url.protocol === 'https:' ? 443 : 80;
    const port = url.port === '' ? defaultPort : Number(url.port);
    const socket =
      options?.createConnection?.(url, options) ?? connectSocket({ ...options, host: url.hostname, port });
    const session = new Session(process, socket, url);
    if (callback !== undefined) session.once('connect', callback);
    return session;
  };
  const createServer = (...args: readonly unknown[]): Http2Server => {
    if (args.some((argument) => typeof argument === 'function')) refuseRequests();
    const options = (args[0] ?? {}) as { readonly settings?: object };
    checkSettings(options.settings);
    return new Http2Server(options);
  };
  const createSecureServer = (...args: readonly unknown[]): Http2Server => {
    const server = createServer(...args);
    makeSecure(server, args[0]);
    return server;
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
    createSecureServer,
    Http2ServerRequest: http2.Http2ServerRequest,
    Http2ServerResponse: http2.Http2ServerResponse,
  };
}

function refuseRequests(): never {
  throw ServiceProcess.running.refuse("requests of http2 are not simulated: listen to 'stream', or use http");
}

class Http2Server extends SimulatedServer {
  timeout = 0;

  constructor(options: object) {
    super({ ...options, allowHalfOpen: true });
    this.on('newListener', (event) => event === 'request' && refuseRequests());
    this.on('connection', (socket: SimulatedSocket) => {
      const session = new Session(currentNetwork().process, socket);
      session.on('stream', (...args: unknown[]) => this.emit('stream', ...args));
      session.on('error', (error: Error) => this.emit('sessionError', error, session));
      if (this.timeout > 0)
        session.setTimeout(this.timeout, () => this.emit('timeout', session) || session.destroy());
      this.emit('session', session);
    });
  }

  setTimeout(ms: number, callback?: () => void): this {
    this.timeout = ms;
    return callback === undefined ? this : this.on('timeout', callback);
  }

  updateSettings(settings: object): void {
    checkSettings(settings);
  }
}
