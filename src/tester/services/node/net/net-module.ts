import { BlockList, isIP, isIPv4, isIPv6, SocketAddress } from 'node:net';
import { ProcessClass } from '../modules/process-class.ts';
import { defineLazily } from '../process/define-lazily.ts';
import { SimulatedServer } from './server.ts';
import { currentNetwork, type SimulatedSocket } from './socket.ts';
import type { ConnectOptions } from './socket-options.ts';

/** Source: Node's `net.setDefaultAutoSelectFamilyAttemptTimeout`. */
const MIN_ATTEMPT_TIMEOUT_MS = 10;

/** The part of the module that other simulated modules use. */
export interface NetModule {
  readonly Socket: typeof SimulatedSocket;
  readonly Server: typeof SimulatedServer;
  readonly createServer: (...args: ConstructorParameters<typeof SimulatedServer>) => SimulatedServer;
}

/** Creates the `net` module of a simulated process, whose sockets and servers use the simulated network. */
export function createNet(): NetModule {
  const serverClass = new ProcessClass(SimulatedServer, () => class Server extends SimulatedServer {});
  const { Socket: socketClass, autoSelect } = currentNetwork();
  const module = {
    createServer: (...args: ConstructorParameters<typeof SimulatedServer>) =>
      new serverClass.current(...args),
    connect,
    createConnection: connect,
    isIP,
    isIPv4,
    isIPv6,
    BlockList,
    SocketAddress,
    getDefaultAutoSelectFamily: () => autoSelect.isEnabled,
    setDefaultAutoSelectFamily: (isEnabled: boolean) => {
      autoSelect.isEnabled = isEnabled;
    },
    getDefaultAutoSelectFamilyAttemptTimeout: () => autoSelect.attemptTimeoutMs,
    setDefaultAutoSelectFamilyAttemptTimeout: (ms: number) => {
      autoSelect.attemptTimeoutMs = Math.max(ms, MIN_ATTEMPT_TIMEOUT_MS);
    },
  };
  // Reading `exported` gives this process a subclass that it can patch, so put that off. See `ProcessClass`.
  defineLazily(module, 'Socket', () => socketClass.exported);
  // `Stream` is Node's old name for `Socket`.
  defineLazily(module, 'Stream', () => socketClass.exported);
  defineLazily(module, 'Server', () => serverClass.exported);
  return module as typeof module & NetModule;
}

/** Implements `net.connect` for the process that is currently running. */
export function connect(...args: unknown[]): SimulatedSocket {
  const [first] = args;
  const options = typeof first === 'object' && first !== null ? (first as ConnectOptions) : {};
  return new (currentNetwork().Socket.current)(options).connect(...args);
}
