import { runCluster } from '../hosting/small-cluster.ts';

/** `db1` has the data, and syncs it unless it is forgetful. `serve` is the body of the handler of a connection. */
export const formatServer = (serve: string) => `
const fs = require('node:fs'), isFollower = require('node:os').hostname() !== 'db1';
const values = new Map(fs.existsSync('log') && !process.env.FORGETS ? fs.readFileSync('log', 'utf8').split('\\n').map((line) => line.split(' ')) : []);
const isRestarted = fs.existsSync('log');
const set = (key, value) => void (values.set(key, value), fs.appendFileSync('log', key + ' ' + value + '\\n'));
require('node:net').createServer((socket) => {
  const say = (text) => socket.writable && socket.write(text);
  const onLine = (handle, newline = '\\n', unread = '') => socket.on('data', (bytes) => {
    const lines = (unread + bytes).split(newline);
    unread = lines.pop();
    for (const line of lines) handle(...line.split(' '));
  });
  socket.on('error', () => {});
  ${serve};
}).listen(80);`;

export const PLAIN = `onLine((verb, key, value) => say(isFollower ? 'ask db1\\n' : verb === 'SET' ? set(key, value) ?? 'OK\\n' : (values.get(key) ?? 'NONE') + '\\n'))`;
export const REQUESTS = "put: 'SET {key} {value}', read: 'GET {key}'";

export const formatScenario = (
  workload: string,
  { forgets = false, hosts = 2, rest = '', delay = 0 } = {},
) => `
services: { db: { file: store.js, hosts: ${hosts}, port: 80, env: { ${forgets ? 'FORGETS: 1' : ''} } } }
timeFrom: ready
workload: { every: 100, once: 1/2, ${workload} }
faults: [{ at: ${delay + 450}, kill: db1, until: ${delay + 460} }]
heal: ${delay + 900}
recovery: 1500
expect: { register: linearizable }
${rest}`;

/** The store must pass, and must lose writes once it forgets them in a restart. */
export async function checkBothVerdicts(t, workload: string, files, options = {}) {
  const { unmet, scenario } = await runCluster(t, formatScenario(workload, options), files);
  t.is(unmet, '', JSON.stringify(scenario.baseline));
  // The second run also shows that a saved finding has all that was learned.
  const rest = `${options.rest ?? ''}\nbaseline: ${JSON.stringify(scenario.baseline.norm)}`;
  const forgetful = await runCluster(t, formatScenario(workload, { ...options, rest, forgets: true }), files);
  t.regex(forgetful.unmet, /acknowledged-writes broken/);
  return scenario.baseline.norm.responses;
}
