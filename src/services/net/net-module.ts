import { BlockList, isIP, isIPv4, isIPv6, SocketAddress } from 'node:net';
import { ProcessClass } from '../modules/process-class.ts';
import { defineLazily } from '../process/define-lazily.ts';
import { ATTEMPT_TIMEOUT_MS } from './connect-attempts.ts';
import { SimulatedServer } from './server.ts';
import type { ConnectOptions } from './socket.ts';
import { currentNetwork, SimulatedSocket } from './socket.ts';

/** The part of the module that other simulated modules use. */
export interface NetModule {
  readonly Socket: typeof SimulatedSocket;
  readonly Server: typeof SimulatedServer;
  readonly createServer: (...args: ConstructorParameters<typeof SimulatedServer>) => SimulatedServer;
}

/** Creates the `net` module of a simulated process, whose sockets and servers use the simulated network. */
export function createNet(): NetModule {
  // The empty subclass gives this process its own prototype, so that a service's patches to it do not reach
  // other processes.
  const Server = new ProcessClass(SimulatedServer, () => class Server extends SimulatedServer {});
  const module = {
    createServer: (...args: ConstructorParameters<typeof SimulatedServer>) => new Server.current(...args),
    connect,
    createConnection: connect,
    isIP,
    isIPv4,
    isIPv6,
    BlockList,
    SocketAddress,
    getDefaultAutoSelectFamily: () => true,
    setDefaultAutoSelectFamily: () => {},
    getDefaultAutoSelectFamilyAttemptTimeout: () => ATTEMPT_TIMEOUT_MS,
    setDefaultAutoSelectFamilyAttemptTimeout: () => {},
  };
  const { Socket } = currentNetwork();
  defineLazily(module, 'Socket', () => Socket.exported);
  // `Stream` is Node's old name for `Socket`.
  defineLazily(module, 'Stream', () => Socket.exported);
  defineLazily(module, 'Server', () => Server.exported);
  return module as typeof module & NetModule;
}

/**
 * Creates one process's `net.Socket` class. The subclass is empty for the same reason as that of `Server`.
 */
export function createSocketClass(): ProcessClass<typeof SimulatedSocket> {
  return new ProcessClass(SimulatedSocket, () => class Socket extends SimulatedSocket {});
}

/** Implements `net.connect` for the process that is currently running. */
export function connect(...args: unknown[]): SimulatedSocket {
  const [first] = args;
  const options = typeof first === 'object' && first !== null ? (first as ConnectOptions) : {};
  return new (currentNetwork().Socket.current)(options).connect(...args);
}
