import type { ServiceProcess } from '../process/service-process.ts';
import { resolveName } from './addresses.ts';
import { createSystemError } from './system-error.ts';

/** The address family of all simulated hosts. */
const IPV4 = 4;

type Callback = (error: Error | null, ...results: unknown[]) => void;

interface LookupOptions {
  readonly all?: boolean;
}

/** Creates the `dns` module of a simulated process. It resolves only the names of hosts and services. */
export function createDns(process: ServiceProcess): object {
  const resolveOrThrow = (name: string, syscall: string): readonly string[] => {
    const addresses = resolveName(process, name);
    if (addresses.length === 0) throw createSystemError('ENOTFOUND', syscall, { hostname: name });
    return addresses;
  };
  const lookupAll = (name: string) =>
    resolveOrThrow(name, 'getaddrinfo').map((address) => ({ address, family: IPV4 }));
  const lookup = async (name: string, options?: LookupOptions | number): Promise<unknown> => {
    const addresses = lookupAll(name);
    return typeof options === 'object' && options.all === true ? addresses : addresses[0];
  };
  const resolve4 = async (name: string): Promise<readonly string[]> => resolveOrThrow(name, 'queryA');
  const lookupWithCallback = (
    name: string,
    options: LookupOptions | Callback,
    lastArgument?: Callback,
  ): void => {
    const callback = lastArgument ?? (options as Callback);
    process.addImmediate(() => {
      let addresses: ReturnType<typeof lookupAll>;
      try {
        addresses = lookupAll(name);
      } catch (error) {
        return callback(error as Error);
      }
      // Outside the `try`, so that a callback that throws is not called again with its own error.
      if (typeof options === 'object' && options?.all === true) callback(null, addresses);
      else callback(null, addresses[0]?.address, IPV4);
    });
  };
  const reverse = async (address: string): Promise<readonly string[]> => {
    const route = process.kernel.findRoute(address);
    if (route === undefined) throw createSystemError('ENOTFOUND', 'getHostByAddr', { hostname: address });
    return [process.kernel.names.getName(route.host)];
  };
  const reverseWithCallback = (address: string, callback: Callback): void => {
    reverse(address).then((names) => callback(null, names), callback);
  };
  const resolveWithCallback = (name: string, ...rest: unknown[]): void => {
    const callback = rest.at(-1) as Callback;
    resolve4(name).then((addresses) => callback(null, addresses), callback);
  };
  const promises = { resolve: resolve4, resolve4, reverse };
  const callbacks = {
    resolve: resolveWithCallback,
    resolve4: resolveWithCallback,
    reverse: reverseWithCallback,
  };
  return {
    lookup: lookupWithCallback,
    ...callbacks,
    Resolver: defineResolver(callbacks),
    promises: { lookup, ...promises, Resolver: defineResolver(promises) },
    getServers: () => [],
    setServers: () => {},
    setDefaultResultOrder: () => {},
    getDefaultResultOrder: () => 'verbatim',
    // Flags for the `hints` option of `lookup`, which ignores them.
    ADDRCONFIG: 1024,
    V4MAPPED: 2048,
    ALL: 256,
    NOTFOUND: 'ENOTFOUND',
    NODATA: 'ENODATA',
  };
}

/** Returns a `Resolver` class with these query methods, which take callbacks or return promises. */
function defineResolver(queries: object) {
  return class Resolver {
    constructor() {
      Object.assign(this, queries);
    }
    // There are no name servers to choose, and no queries in flight to cancel.
    setServers(): void {}
    cancel(): void {}
  };
}
