import type { ExecutionContext } from 'ava';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { loadCluster, runCluster } from '../hosting/small-cluster.ts';

/** Each host sends its writes to the others. `hook` runs first for each request, and may respond instead. */
export const formatStore = (hook: string) => `
const fs = require('node:fs'), me = require('node:os').hostname(), values = new Map();
const isRestarted = fs.existsSync('started');
fs.writeFileSync('started', '', { flush: true });
const socket = require('node:dgram').createSocket('udp4').on('message', (text) => {
  if (text.length === 1) return share([...values]);
  for (const [key, value] of JSON.parse(text)) values.set(key, value);
});
const tell = (text) => process.env.PEERS.split(',').forEach((host) => host === me || socket.send(text, 81, host));
const share = (pairs) => tell(JSON.stringify(pairs));
socket.bind(81, () => isRestarted && tell('?'));
require('node:http').createServer(async (request, response) => {
  const body = await require('node:stream/consumers').text(request).catch(() => {});
  const key = request.url, shard = Number.parseInt(key.slice(2)) % 3, isWrite = request.method === 'PUT';
  const send = (status, text, headers) => response.writeHead(status, headers).end(text);
  ${hook};
  if (request.method === 'DELETE') return send(values.delete(key) ? 200 : 404);
  if (!isWrite) return send(values.has(key) ? 200 : 404, values.get(key));
  values.set(key, body);
  share([[key, body]]);
  send(200);
}).listen(80);`;

export const RESTART = 'faults: [{ at: 150, kill: db2, until: 160 }]';

export const formatHooked = ({ hosts = 2, workload = 'once: 1', rest = '', program = 'file: store.js' }) => `
services: { db: { ${program}, hosts: ${hosts}, port: 80, env: { PEERS: '\${peers:{host}}' } } }
timeFrom: ready
workload: { every: 100, ${workload} }
${rest.includes('swarm') ? '' : 'heal: 500'}
recovery: 1500
${rest}`;

export async function runHooked(t: ExecutionContext, hook: string, options = {}, files = {}) {
  const run = await runCluster(t, formatHooked(options), { 'store.js': formatStore(hook), ...files });
  return { ...run, lines: run.scenario.baseline?.lines?.join('\n') ?? '' };
}

export function measureHooked(t: ExecutionContext, options, files = {}) {
  const { measureHere } = loadCluster(t, formatHooked(options), { 'store.js': formatStore(''), ...files });
  return runInMacrotask(measureHere);
}
