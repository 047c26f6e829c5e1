/** A small replicated store whose bugs are switched on by variables. It prints what it really does with each value. */
import type { ExecutionContext } from 'ava';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { runAndJudge } from '../../../../src/runner/run/judge-run.ts';
import { loadTestcase } from '../../../../src/tester/load.ts';
import { writeProject } from './run-project.ts';

/** db1 orders the writes, and the others fetch them. A connection carries one line of JSON in each direction. */
const STORE = `
const fs = require('node:fs');
const net = require('node:net');
const zlib = require('node:zlib');
const { env } = process;
const me = require('node:os').hostname();
const isRestarted = fs.existsSync('started');
fs.writeFileSync('started', '', { flush: true });
if (isRestarted && env.CANNOT_START) { console.log('the manifest is corrupt'); process.exit(3); }
if (isRestarted && env.PANICS) { console.log('panic: EOF'); for (let i = 0; i < 120; i++) console.log('\\terrors.go:' + i); process.exit(2); }
if (!isRestarted && env.EXITS_ONCE) setTimeout(() => { throw new Error('out of luck'); }, 300);

const pack = (text) => (env.COMPRESS ? zlib.deflateSync(text.repeat(9)) : Buffer.from(text)).toString(env.ENCODING ?? 'utf8');
const unpack = (text) => {
  const bytes = Buffer.from(text, env.ENCODING ?? 'utf8');
  const all = (env.COMPRESS ? zlib.inflateSync(bytes) : bytes).toString();
  return env.COMPRESS ? all.slice(0, all.length / 9) : all;
};
const entries = [];
const log = fs.openSync('data.log', 'a');
for (const line of fs.readFileSync('data.log', 'utf8').split('\\n')) try { entries.push(JSON.parse(unpack(line))); } catch {}
fs.fsyncSync(log);
function append(entry) {
  console.log('received', entry[1]);
  const line = '\\n' + pack(JSON.stringify(entry)) + '\\n';
  for (const part of [line.slice(0, -9), line.slice(-9)]) fs.writeSync(log, part);
  console.log('written', entry[1]);
  if (!(env.NO_SYNC ?? '').includes(me)) { fs.fsyncSync(log); console.log('synced', entry[1]); }
  entries.push(entry);
}
function answer({ key, value, from }) {
  if (from !== undefined) return entries.slice(from).map((entry) => pack(JSON.stringify(entry)));
  if (isRestarted && env.REFUSES?.includes(value ? 'writes' : 'reads')) return { error: 'bucket not found' };
  if (me !== 'db1' && (value || env.LEADER_READS)) return { error: 'not the leader' };
  if (value) append([key, value]);
  return { value: entries.findLast((entry) => entry[0] === key)?.[1] };
}
net.createServer((socket) => {
  let text = '';
  socket.on('error', () => {}).on('data', (data) => (text += data).endsWith('\\n') && socket.end(JSON.stringify(answer(JSON.parse(text)))));
}).listen(80);
if (me !== 'db1') setInterval(async () => {
  const from = entries.length;
  const lines = await require('./ask.js')('db1', { from }).catch(() => []);
  if (from === entries.length && !(isRestarted && env.STOPS_COPYING)) for (const line of lines) append(JSON.parse(unpack(line)));
}, Number(env.LAG ?? 300));`;

export const CLUSTER_FILES = {
  'store.js': STORE,
  'ask.js': `module.exports = async (host, message, signal) => {
    const socket = require('node:net').connect(80, host);
    signal?.addEventListener('abort', () => socket.destroy(signal.reason));
    socket.write(JSON.stringify(message) + '\\n');
    const reply = JSON.parse(Buffer.concat(await socket.toArray()));
    if (reply.error) throw new Error(reply.error);
    return reply;
  };`,
  'client.js': `const ask = require('./ask.js');
    exports.read = async ({ host, key, signal }) => (await ask(host, { key }, signal)).value;
    exports.put = ({ key, value, signal }) => ask('db1', { key, value }, signal);
    if (process.env.LEADER) exports.leads = ({ host }) => host === process.env.LEADER;`,
};

export const POWER_FAILURE = 'faults: [{ at: 1000, crash: all, unsynced: lost, until: 1100 }]';

/** @param env the variables of the store, in YAML */
export function formatCluster(env: string, rest = POWER_FAILURE, program = 'file: store.js'): string {
  return `
services:
  db: { ${program}, hosts: 3, port: 80, env: { ${env} } }
timeFrom: ready
workload: { adapter: client.js, once: 2/3, every: 200, timeout: 500 }
heal: 2000
recovery: 12000
${allowStaleReads(rest)}`;
}

/** The followers of this store lag. */
export function allowStaleReads(rest: string): string {
  if (rest.includes('register:')) return rest;
  return rest.includes('expect: {')
    ? rest.replace('expect: {', '$& register: unchecked,')
    : `${rest}\nexpect: { register: unchecked }`;
}

export function loadCluster(t: ExecutionContext, text: string, files = {}) {
  return loadTestcase(writeProject(t, text, { ...CLUSTER_FILES, ...files }));
}

/** `unmet` has the checkers that did not pass, each with its verdict and reason. */
export async function runCluster(t: ExecutionContext, text: string, files = {}, seed = 1) {
  const testcase = loadCluster(t, text, files);
  await runInMacrotask(() => testcase.measureHere?.());
  const scenario = testcase.build(seed);
  let endTick = 0;
  const actions: object[] = [];
  const run = await runInMacrotask(() =>
    runAndJudge(scenario, (event) => {
      endTick = event.tick;
      if (event.kind === 'noted' && event.note.kind === 'action') actions.push(event);
    }),
  );
  const rows = run.judged.rows.filter(({ met }) => !met);
  return {
    ...run,
    endTick,
    actions,
    unmet: rows.map((row) => `${row.checker} ${row.verdict}: ${row.witness?.why ?? row.seen}`).join('\n'),
  };
}
