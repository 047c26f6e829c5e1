/** Small stores that speak lines over TCP, which is the cheapest way to simulate. */

export const SERVE = `
const serve = (handle) => require('node:net').createServer((socket) => {
  socket.on('error', () => {}).on('data', async (line) => socket.write(await handle(...String(line).trim().split(' ')) + '\\n'));
}).listen(80);`;

/** One host with a log, which it syncs if SYNC is set. */
export const LOG_STORE = `${SERVE}
const fs = require('node:fs'), log = fs.openSync('log', 'a');
const values = new Map([...fs.readFileSync('log', 'utf8').matchAll(/<(\\w+) (\\w+)>/g)].map((match) => match.slice(1)));
serve((key, value) => {
  if (value === undefined) return values.get(key) ?? 'not found';
  try {
    fs.writeSync(log, '<' + key + ' ' + value + '>');
    if (process.env.SYNC) fs.fsyncSync(log);
  } catch { return 'error'; }
  values.set(key, value);
  return 'OK';
});`;

/** The first two live hosts have all data, in memory. With STABILIZE, they copy it to a host that becomes one of them. */
export const PAIR_STORE = `${SERVE}
const values = new Map(), seen = new Map(), waiting = new Map(), hosts = process.env.PEERS.split(','), me = require('node:os').hostname();
const socket = require('node:dgram').createSocket('udp4').bind(81);
const send = (host, message) => socket.send(JSON.stringify({ from: me, ...message }), 81, host);
const listReplicas = () => hosts.filter((host) => Date.now() - (seen.get(host) ?? Date.now()) < 500).slice(0, 2);
socket.on('message', (text) => {
  const { from, pairs = [], key, id, reply } = JSON.parse(text);
  seen.set(from, Date.now());
  for (const pair of pairs) values.set(...pair);
  if (key) send(from, { id, reply: values.get(key) ?? 'not found' });
  if (reply) waiting.get(id)(reply);
});
let known = listReplicas();
setInterval(() => {
  for (const host of hosts) send(host, { pairs: process.env.STABILIZE && listReplicas().includes(host) && !known.includes(host) ? [...values] : [] });
  known = listReplicas();
}, 200);
const call = (host, message) => new Promise((resolve) => send(host, { ...message, id: waiting.set(waiting.size, resolve).size - 1 }));
serve(async (key, value) => {
  if (value === undefined) return call(listReplicas()[0], { key });
  await Promise.all(listReplicas().map((host) => call(host, { key, pairs: [[key, value]] })));
  return 'OK';
});`;

export const formatStoreScenario = ({
  hosts = 1,
  env = '',
  rest = 'swarm: { rounds: 2, failover: 300 }',
}) => `
services: { db: { file: store.js, hosts: ${hosts}, port: 80, env: { PEERS: '\${peers}', ${env} } } }
workload: { once: 1, tcp: { put: '{key} {value}', read: '{key}' } }
recovery: 3000
${rest}`;
