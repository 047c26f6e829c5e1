/** Orrery through its client, and etcd over gRPC, as their users call them. */
import { randomInt } from 'node:crypto';
import { join } from 'node:path';
import { credentials, Client as GrpcClient } from '@grpc/grpc-js';
import { loadSync, type MethodDefinition, type ServiceDefinition } from '@grpc/proto-loader';
import { must } from '../../../src/base/lib/assert.ts';
import { type Answer, Client } from '../../../src/cluster/client/client.ts';
import { repositoryRoot } from '../../tidy/repository.ts';
import type { Contestant } from './contestant.ts';

export interface Account {
  readonly key: string;
  readonly balance: number;
  readonly rev: string | null;
}

/** All methods are linearizable, and reject if the store fails. */
export interface StoreClient {
  put(key: string, value: string): Promise<unknown>;
  get(key: string): Promise<unknown>;
  /** Returns a function that makes one compare-and-set, which succeeds. */
  prepareSwap(key: string): Promise<() => Promise<unknown>>;
  read(keys: readonly string[]): Promise<readonly Account[]>;
  /** Returns false if an account has changed. */
  write(accounts: readonly Account[]): Promise<boolean>;
  /** Returns a function that waits for a lock and releases it: at one node, or where the client chooses. */
  prepareLock(name: string, node?: number): Promise<() => Promise<unknown>>;
  close(): Promise<unknown>;
}

export function openStoreClient({ name, ports }: Contestant): StoreClient {
  const addresses = ports.map((port) => `127.0.0.1:${port}`);
  return name.startsWith('etcd') ? openEtcd(addresses) : openOrrery(addresses);
}

function openOrrery(nodes: readonly string[]): StoreClient {
  const client = new Client({ nodes, timeoutMs: 30_000, level: 'linearizable' });
  const nodeClients = nodes.map((node) => new Client({ nodes: [node], timeoutMs: 30_000 }));
  const getBody = ({ status, body }: Answer): unknown => {
    if (status !== 200) throw new Error(`status ${status}: ${JSON.stringify(body)}`);
    return body;
  };
  return {
    put: (key, value) => client.put(key, value).then(getBody),
    get: (key) => client.get(key).then(getBody),
    prepareSwap: async (key) => {
      const { etag } = await client.put(key, randomInt(2 ** 40), { level: 'cas' });
      return async () => (await client.put(key, 0, { etag })).status === 200;
    },
    read: (keys) =>
      Promise.all(
        keys.map(async (key) => {
          const { read } = (await client.txn({ read: [key] })).body as {
            read: Record<string, { value: number; rev: string } | null>;
          };
          return { key, balance: read[key]?.value ?? 0, rev: read[key]?.rev ?? null };
        }),
      ),
    write: async (accounts) => {
      const check = accounts.map(({ key, rev }) => ({ key, rev }));
      const put = accounts.map(({ key, balance }) => ({ key, value: balance }));
      return (await client.txn({ check, put })).status === 200;
    },
    prepareLock: async (name, node) => async () => {
      if (node === undefined) return client.lock(name, () => {});
      const at = must(nodeClients[node % nodes.length], 'client');
      const grant = getBody(await at.ask('POST', `/locks/${name}`, { holder: 'bench', wait_ms: 25_000 }));
      return getBody(await at.ask('DELETE', `/locks/${name}`, grant));
    },
    close: () => Promise.all([client, ...nodeClients].map((each) => each.close())),
  };
}

/** Sends Orrery's puts, gets and transactions with the very client that calls etcd. */
export function openOverGrpc(contestant: Contestant): StoreClient {
  const store = openStoreClient(contestant);
  const services = loadSync(join(repositoryRoot, 'src/cluster/server/grpc/store.proto'));
  const methods = { ...services['orrery.v1.Store'], Transact: services['orrery.v1.Atomic']['Transact'] };
  const { send, close } = openChannels(contestant.ports.map((port) => `127.0.0.1:${port}`));
  const level = 'LINEARIZABLE';
  const transact = (request: object) =>
    send<{ committed?: boolean; reads?: { value: string; rev: string }[] }>(methods.Transact, request);
  return {
    ...store,
    put: (key, value) => send(methods['Put'], { key, value: JSON.stringify(value), level }),
    get: (key) => send(methods['Get'], { key, level }),
    read: (keys) =>
      Promise.all(
        keys.map(async (key) => {
          const { reads: [found] = [] } = await transact({ reads: [key] });
          return { key, balance: Number(found?.value ?? 0), rev: found?.rev ?? null };
        }),
      ),
    write: async (accounts) => {
      const checks = accounts.map(({ key, rev }) => ({ key, rev: rev ?? '' }));
      const puts = accounts.map(({ key, balance }) => ({ key, value: String(balance) }));
      return (await transact({ checks, puts })).committed === true;
    },
    close: () => Promise.all([close(), store.close()]),
  };
}

/** Sends all calls to the member that leads now, which saves etcd a hop. */
export async function openAtEtcdLeader({ ports }: Contestant): Promise<StoreClient> {
  for (const port of ports) {
    const metrics = await (await fetch(`http://127.0.0.1:${port}/metrics`)).text();
    if (/^etcd_server_is_leader 1$/m.test(metrics)) return openEtcd([`127.0.0.1:${port}`]);
  }
  throw new Error('etcd has no leader');
}

/** By default, the calls go to each address in turn. */
function openChannels(addresses: readonly string[]) {
  const channels = addresses.map(
    (address) => new GrpcClient(address, credentials.createInsecure(), { 'grpc.enable_http_proxy': 0 }),
  );
  let callCount = 0;
  const send = <Reply>(method: MethodDefinition<object, object>, request: object, node = callCount++) =>
    new Promise<Reply>((resolve, reject) => {
      must(channels[node % channels.length], 'channel').makeUnaryRequest(
        method.path,
        method.requestSerialize,
        method.responseDeserialize,
        request,
        (error, reply) => (error ? reject(error) : resolve(reply as Reply)),
      );
    });
  return { send, close: async () => channels.map((channel) => channel.close()) };
}

const ETCD_SERVICES = {
  Put: 'etcdserverpb.KV',
  Range: 'etcdserverpb.KV',
  Txn: 'etcdserverpb.KV',
  LeaseGrant: 'etcdserverpb.Lease',
  Lock: 'v3lockpb.Lock',
  Unlock: 'v3lockpb.Lock',
};
const COMPARE_MOD_REVISION = 2;

interface EtcdClient extends StoreClient {
  /** Writes all in one transaction. */
  putAll(entries: readonly { readonly key: string; readonly value: string }[]): Promise<unknown>;
}

export function openEtcd(addresses: readonly string[]): EtcdClient {
  const methods = loadSync(join(repositoryRoot, 'test/bench/live/etcd.proto'), { longs: String })[
    'Etcd'
  ] as ServiceDefinition;
  const { send, close } = openChannels(addresses);
  const call = <Reply>(method: keyof typeof ETCD_SERVICES, request: object, node?: number) =>
    send<Reply>(
      { ...must(methods[method], method), path: `/${ETCD_SERVICES[method]}/${method}` },
      request,
      node,
    );
  const client: EtcdClient = {
    putAll: (entries) => call('Txn', { success: entries.map((requestPut) => ({ requestPut })) }),
    put: (key, value) => call('Put', { key, value }),
    get: (key) => call('Range', { key }),
    prepareSwap: async (key) => {
      const accounts = await client.read([key]);
      return () => client.write(accounts);
    },
    read: (keys) =>
      Promise.all(
        keys.map(async (key) => {
          const { kvs: [found] = [] } = await call<{ kvs?: { value: string; modRevision: string }[] }>(
            'Range',
            { key },
          );
          return { key, balance: Number(found?.value ?? 0), rev: found?.modRevision ?? null };
        }),
      ),
    write: async (accounts) => {
      const compare = accounts.map(({ key, rev }) => ({
        key,
        target: COMPARE_MOD_REVISION,
        modRevision: rev ?? '0',
      }));
      const success = accounts.map(({ key, balance }) => ({ requestPut: { key, value: String(balance) } }));
      return (await call<{ succeeded?: boolean }>('Txn', { compare, success })).succeeded === true;
    },
    prepareLock: async (name, node) => {
      const { id: lease } = await call<{ id: string }>('LeaseGrant', { ttl: 3_600 });
      return async () => call('Unlock', await call<{ key: string }>('Lock', { name, lease }, node), node);
    },
    close,
  };
  return client;
}
