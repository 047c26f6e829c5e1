/** The simulated `tls` module. There is no handshake or encryption: secure sockets are plain sockets. */

import type { EventEmitter } from 'node:events';
import { PassThrough } from 'node:stream';
import { makeCallable } from '../modules/process-class.ts';
import { defineLazily } from '../process/define-lazily.ts';
import { ServiceProcess } from '../process/service-process.ts';
import { connect, type NetModule } from './net-module.ts';
import { refuseOptions } from './options.ts';
import { SimulatedServer } from './server.ts';
import { currentNetwork, SimulatedSocket } from './socket.ts';

/** The members that a `TLSSocket` has after a successful handshake. */
const SECURE_MEMBERS = {
  encrypted: true,
  authorized: true,
  alpnProtocol: false,
  getCipher: () => ({ name: 'TLS_AES_256_GCM_SHA384', version: 'TLSv1.3' }),
  getPeerCertificate: () => ({}),
  getProtocol: () => 'TLSv1.3',
  getSession: () => undefined,
  isSessionReused: () => false,
};

/** Implements `tls.connect`. Opens a connection, or upgrades the one in `options.socket`, as for STARTTLS. */
export function connectSecurely(...args: unknown[]): SimulatedSocket {
  const { socket: plainSocket } = (args.find((argument) => typeof argument === 'object') ?? {}) as {
    readonly socket?: unknown;
  };
  for (const argument of args) refuseOptions('tls.connect', argument, ['pskCallback']);
  // The callback is withheld from `connect`, since it belongs to the `secureConnect` event.
  const socket = plainSocket
    ? upgrade(new (currentNetwork().Socket.current)(), plainSocket)
    : connect(...args.filter((argument) => typeof argument !== 'function'));
  const callback = args.find((argument) => typeof argument === 'function');
  if (callback !== undefined) socket.once('secureConnect', callback as () => void);
  socket.once(plainSocket ? 'secure' : 'connect', () => socket.emit('secureConnect'));
  return Object.assign(socket, SECURE_MEMBERS);
}

/** Moves a plain socket's connection to a secure socket, once it is connected. */
function upgrade(secureSocket: SimulatedSocket, plainSocket: unknown): SimulatedSocket {
  if (!(plainSocket instanceof SimulatedSocket))
    throw ServiceProcess.running.refuse(
      'TLS over a stream that is no socket is not simulated: pass a socket of net',
    );
  const takeOver = (): void => {
    secureSocket.takeOver(plainSocket);
    currentNetwork().process.addImmediate(() => secureSocket.emit('secure'));
  };
  // Defers writes until the connection has been taken over.
  secureSocket.connecting = true;
  plainSocket.on('error', (error) => secureSocket.destroy(error)).on('close', () => secureSocket.destroy());
  secureSocket.on('close', () => plainSocket.destroy());
  if (plainSocket.pending) plainSocket.once('connect', takeOver);
  else takeOver();
  return secureSocket;
}

/** Makes the connections of a server look secure. Refuses the options that need a real handshake. */
export function makeSecure(server: EventEmitter, options: unknown): void {
  refuseOptions('a TLS server', options, ['requestCert', 'SNICallback', 'ALPNCallback', 'pskCallback']);
  server.on('connection', function (this: EventEmitter, socket: object) {
    this.emit('secureConnection', Object.assign(socket, SECURE_MEMBERS));
  });
}

class TlsServer extends SimulatedServer {
  constructor(...args: unknown[]) {
    super(typeof args[0] === 'object' ? { ...args[0] } : {});
    const callback = args.find((argument) => typeof argument === 'function');
    if (callback !== undefined) this.on('secureConnection', callback as () => void);
    makeSecure(this, args[0]);
  }

  /** Without effect, since certificates are not simulated. */
  setSecureContext(): void {}
}

/** Creates the `tls` module of a simulated process. */
export function createTls(net: NetModule): object {
  const module = {
    connect: connectSecurely,
    createServer: (...args: unknown[]) => new TlsServer(...args),
    createSecureContext: () => ({}),
    checkServerIdentity: () => undefined,
    rootCertificates: [],
    DEFAULT_MIN_VERSION: 'TLSv1.2',
    DEFAULT_MAX_VERSION: 'TLSv1.3',
  };
  defineLazily(module, 'Server', () => makeCallable(class Server extends TlsServer {}));
  defineLazily(module, 'TLSSocket', () => {
    class TLSSocket extends net.Socket {
      /** Some packages read this internal property to get at Node's stream wrapper class. */
      readonly _handle = { _parentWrap: new PassThrough() };

      constructor(plainSocket?: unknown) {
        super();
        Object.assign(this, SECURE_MEMBERS);
        if (plainSocket instanceof SimulatedSocket) upgrade(this, plainSocket);
      }
    }
    return makeCallable(TLSSocket);
  });
  return module;
}
