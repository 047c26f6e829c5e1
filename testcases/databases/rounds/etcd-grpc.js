// An adapter that calls etcd through grpc-js.
import { fileURLToPath } from 'node:url';
import { credentials, loadPackageDefinition } from '@grpc/grpc-js';
import { loadSync } from '@grpc/proto-loader';

const { KV } = loadPackageDefinition(loadSync(fileURLToPath(new URL('etcd.proto', import.meta.url)))).etcdserverpb;
const OPTIONS = { 'grpc.enable_retries': 0, 'grpc.max_reconnect_backoff_ms': 1000 };
const clients = {};

function call(method, request, { host, port, signal }) {
  clients[host] ??= new KV(`${host}:${port}`, credentials.createInsecure(), OPTIONS);
  return new Promise((resolve, reject) => {
    const pending = clients[host][method](request, (error, response) => (error ? reject(error) : resolve(response)));
    signal.addEventListener('abort', () => pending.cancel());
  });
}

export const put = ({ key, value, ...context }) => call('Put', { key: Buffer.from(key), value: Buffer.from(value) }, context);
export const read = async ({ key, ...context }) => (await call('Range', { key: Buffer.from(key) }, context)).kvs?.[0].value;
