/** The module `tls`. Nothing is encrypted, since nothing can read data on the simulated network. */
import { PassThrough } from 'node:stream';
import { makeCallable } from '../modules/process-class.ts';
import { defineLazily } from '../process/define-lazily.ts';
import type { NetModule } from './net-module.ts';
import { connect } from './net-module.ts';
import { SimulatedServer } from './server.ts';
import { currentNetwork, SimulatedSocket } from './socket.ts';

/** What a socket has after its handshake. */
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

/** `tls.connect`: a new connection, or with the option `socket` one that exists, as for STARTTLS. */
export function connectSecurely(...args: unknown[]): SimulatedSocket {
  const { socket: plain } = (args.find((word) => typeof word === 'object') ?? {}) as {
    readonly socket?: unknown;
  };
  const socket = plain
    ? upgrade(new (currentNetwork().Socket.current)(), plain)
    : connect(...args.filter((word) => typeof word !== 'function'));
  const callback = args.find((word) => typeof word === 'function');
  if (callback !== undefined) socket.once('secureConnect', callback as () => void);
  socket.once(plain ? 'secure' : 'connect', () => socket.emit('secureConnect'));
  return Object.assign(socket, SECURE_MEMBERS);
}

/** Lets a secure socket continue the connection of a plain one. */
function upgrade(secure: SimulatedSocket, plain: unknown): SimulatedSocket {
  if (!(plain instanceof SimulatedSocket))
    throw new Error('TLS over a stream that is no socket is not simulated: pass a socket of net');
  const takeOver = (): void => {
    secure.takeOver(plain);
    currentNetwork().process.addImmediate(() => secure.emit('secure'));
  };
  secure.connecting = true;
  plain.on('error', (error) => secure.destroy(error)).on('close', () => secure.destroy());
  secure.on('close', () => plain.destroy());
  if (plain.pending) plain.once('connect', takeOver);
  else takeOver();
  return secure;
}

class TlsServer extends SimulatedServer {
  constructor(...args: unknown[]) {
    super(typeof args[0] === 'object' ? { ...args[0] } : {});
    const callback = args.find((word) => typeof word === 'function');
    if (callback !== undefined) this.on('secureConnection', callback as () => void);
    this.on('connection', (socket) => this.emit('secureConnection', Object.assign(socket, SECURE_MEMBERS)));
  }

  setSecureContext(): void {}
}

/** Creates the module `tls` of one process. */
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
      /** Some packages read this internal property of a new socket to get the class of Node that wraps streams. */
      readonly _handle = { _parentWrap: new PassThrough() };

      constructor(plain?: unknown) {
        super();
        Object.assign(this, SECURE_MEMBERS);
        if (plain instanceof SimulatedSocket) upgrade(this, plain);
      }
    }
    return makeCallable(TLSSocket);
  });
  return module;
}
