import dns from 'node:dns';
import { isIP } from 'node:net';
import { promisify } from 'node:util';
import type { ServiceProcess } from '../process/service-process.ts';
import { resolveInFamily, resolveName } from './addresses.ts';
import { refuseCall } from './options.ts';
import { createSystemError } from './system-error.ts';

type Callback = (error: Error | null, ...results: unknown[]) => void;
/** A query that returns its result at once, or throws. */
type Query = (name: string, option?: unknown) => unknown;
/** Turns a query into a function that takes a callback, or into one that returns a promise. */
type Adapter = (query: Query) => (name: string, ...rest: unknown[]) => unknown;

/** The time to live of all records. Source: the DNS server of Docker. */
const TTL_SECONDS = 600;
/** The error codes, such as `NOTFOUND`, and the flags for the `hints` of `lookup`, which change nothing here. */
const CONSTANTS = Object.fromEntries(Object.entries(dns).filter(([name]) => /^[A-Z\d_]+$/.test(name)));
/** The types of records that no host has, as the names of their queries spell them. */
const ABSENT_TYPES = ['Aaaa', 'Caa', 'Cname', 'Mx', 'Naptr', 'Ns', 'Ptr', 'Soa', 'Srv', 'Txt'];

/** Creates the `dns` module of a simulated process. It resolves only the names of hosts and services. */
export function createDns(process: ServiceProcess): object {
  const withPromise: Adapter = (query) => async (name, option) => query(name, option);
  const withCallback =
    (query: Query, toArguments = (result: unknown): unknown[] => [result]) =>
    (name: string, ...rest: unknown[]): void => {
      const callback = rest.pop() as Callback;
      process.addImmediate(() => {
        let result: unknown;
        try {
          result = query(name, rest[0]);
        } catch (error) {
          return callback(error as Error);
        }
        // Outside the `try`, so that a callback that throws is not called again with its own error.
        callback(null, ...toArguments(result));
      });
    };
  const lookup: Query = (hostname, option) => {
    const { family = option, all } = (option ?? {}) as dns.LookupOptions;
    const addresses = resolveInFamily(process, hostname, family);
    if (addresses.length === 0) throw createSystemError('ENOTFOUND', 'getaddrinfo', { hostname });
    const results = addresses.map((address) => ({ address, family: isIP(address) }));
    return all ? results : results[0];
  };
  const servers: NameServers = { addresses: [] };
  let resultOrder = 'verbatim';
  const createModule = (adapt: Adapter) => ({
    ...CONSTANTS,
    ...createResolver(process, servers, adapt),
    lookup: adapt(lookup),
    lookupService: () => refuseCall('dns.lookupService'),
    Resolver: class Resolver {
      constructor() {
        Object.assign(this, createResolver(process, { addresses: [] }, adapt));
      }
      // Without effect: queries take no time, and send no packets.
      cancel(): void {}
      setLocalAddress(): void {}
    },
    // The order changes no result, since a name has addresses of one family.
    getDefaultResultOrder: () => resultOrder,
    setDefaultResultOrder: (order: string) => {
      resultOrder = order;
    },
  });
  const promises = createModule(withPromise);
  const lookupWithCallback = withCallback(lookup, (result) =>
    Array.isArray(result) ? [result] : Object.values(result as dns.LookupAddress),
  );
  return {
    ...createModule(withCallback),
    lookup: Object.assign(lookupWithCallback, { [promisify.custom]: promises.lookup }),
    promises,
  };
}

/** The name servers that a program has chosen. */
interface NameServers {
  addresses: readonly string[];
}

/** Creates the methods of a resolver. The name of a host or a service has only A records. */
function createResolver(process: ServiceProcess, servers: NameServers, adapt: Adapter): object {
  const findAddresses = (hostname: string, syscall: string): readonly string[] => {
    const addresses = resolveName(process, hostname);
    if (addresses.length === 0) throw createSystemError('ENOTFOUND', syscall, { hostname });
    return addresses;
  };
  const resolve4: Query = (hostname, option) => {
    const addresses = findAddresses(hostname, 'queryA');
    const { ttl } = (option ?? {}) as Partial<dns.ResolveOptions>;
    return ttl ? addresses.map((address) => ({ address, ttl: TTL_SECONDS })) : addresses;
  };
  const queryAbsent =
    (type: string): Query =>
    (hostname) => {
      findAddresses(hostname, `query${type}`);
      throw createSystemError('ENODATA', `query${type}`, { hostname });
    };
  const resolve: Query = (hostname, type = 'A') => {
    if (type === 'A') return resolve4(hostname);
    const absent = ABSENT_TYPES.find((name) => name.toUpperCase() === type);
    return absent === undefined
      ? refuseCall(`dns.resolve of ${type} records`)
      : queryAbsent(absent)(hostname);
  };
  const reverse: Query = (address) => {
    const route = process.kernel.findRoute(address);
    if (route === undefined) throw createSystemError('ENOTFOUND', 'getHostByAddr', { hostname: address });
    return [process.kernel.names.getName(route.host)];
  };
  const absentQueries = ABSENT_TYPES.map(
    (type) => [`resolve${type === 'Aaaa' ? 6 : type}`, queryAbsent(type)] as const,
  );
  const queries = [...Object.entries({ resolve, resolve4, reverse }), ...absentQueries].map(
    ([name, query]) => [
      name,
      adapt((hostname, option) =>
        servers.addresses.length > 0 ? refuseCall(`dns.${name} after setServers`) : query(hostname, option),
      ),
    ],
  );
  return {
    resolveAny: () => refuseCall('dns.resolveAny'),
    ...Object.fromEntries(queries),
    getServers: () => [...servers.addresses],
    setServers: (addresses: readonly string[]) => {
      servers.addresses = [...addresses];
    },
  };
}
