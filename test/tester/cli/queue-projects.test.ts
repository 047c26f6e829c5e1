/** Workers run their own copy of a project, and only if it has the same contents. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { ExecutionContext } from 'ava';
import { Broker } from '../../../src/runner/search/queue/broker.ts';
import { SearchRegistry } from '../../../src/runner/search/queue/registry.ts';
import { application } from '../../cli/application.ts';
import { follow } from '../../cli/follow.ts';
import { needs } from '../../needs.ts';
import { freezeAmidJob } from '../../runner/search/queue/watch-redis.ts';
import { redisFor } from '../../runner/search/sweep/redis-server.ts';
import { repositoryRoot } from '../../tidy/repository.ts';
import { writeProject } from '../services/hosting/run-project.ts';
import { TRACER } from '../tracer.ts';

function start(t: ExecutionContext, cwd: string, ...args: string[]) {
  const child = spawn(application, args, { cwd, stdio: ['ignore', 'pipe', 'pipe'] });
  t.teardown(() => child.kill('SIGKILL'));
  const output = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr'] as const)
    child[name].on('data', (part) => {
      output[name] += part;
    });
  return { child, output, closed: once(child, 'close') };
}

const startWorker = (t: ExecutionContext, cwd: string, url: string) =>
  start(t, cwd, 'worker', '--queue', url, '--workers', '1', '--lease', '2s');

async function until(condition: () => boolean): Promise<void> {
  const signal = AbortSignal.timeout(120_000);
  while (!condition()) await pause(10, undefined, { signal });
}

const STORE = `const values = new Map();
require('node:http').createServer(async (request, response) => {
  const value = await require('node:stream/consumers').text(request);
  if (request.method === 'GET') return response.writeHead(values.has(request.url) ? 200 : 404).end(values.get(request.url));
  if (require('./keeps.js')) values.set(request.url, value);
  response.end();
}).listen(80);`;

needs('redis-server').serial(
  'a sweep of services gives the result of a local one, although one worker is killed and one has another source',
  async (t) => {
    const { url } = await redisFor(t);
    const scenario = `services: { db: { file: store.js, port: 80, env: { TOKEN: a-private-value } } }
workload: { kind: registers }
swarm: { rounds: 1, faults: [crash], failover: 300, busy: false }`;
    const copy = (keeps = true) =>
      dirname(writeProject(t, scenario, { 'store.js': STORE, 'keeps.js': `module.exports = ${keeps};` }));
    const own = copy();
    const args = ['sweep', 'orrery.yaml', '--seeds', '1..24', '--no-shrink', '--json'];
    const sweep = start(t, own, ...args, '--queue', url);
    startWorker(t, copy(false), url);
    await until(() => /takes no part: its keeps\.js is another one/.test(sweep.output.stderr));

    const broker = await Broker.connect(url, () => {});
    t.teardown(() => broker.close());
    const sent = JSON.stringify(await new SearchRegistry(broker).list());
    t.regex(sent, /"baseline"/);
    t.notRegex(sent, /a-private-value|createServer/);

    const lost = startWorker(t, copy(), url);
    const journal = join(own, 'out/sweep/orrery/journal.ndjson');
    await until(() => existsSync(journal) && readFileSync(journal, 'utf8').split('\n').length > 2);
    await freezeAmidJob(broker, lost.child);
    lost.child.kill('SIGKILL');
    startWorker(t, copy(), url);
    const local = await follow([...args, '--workers', '1', '--out', 'here'], own);
    t.deepEqual([(await sweep.closed)[0], sweep.output.stdout], [local.status, local.stdout]);
  },
);

needs('redis-server').serial('a sweep of an own node gives the result of a local one', async (t) => {
  const { url } = await redisFor(t);
  const read = (path: string) => readFileSync(join(repositoryRoot, 'testcases', path), 'utf8');
  const files = { 'node.ts': read('reference-node/reference-node.ts') };
  const [own, copy] = [files, files].map((one) => dirname(writeProject(t, '', one)));
  writeFileSync(join(own, 'create.conf'), read('create.conf'));
  const args = ['sweep', 'create.conf', '--protocol', 'node.ts', '--seeds', '1..2', '--no-shrink', '--json'];
  startWorker(t, copy, url);
  const sweep = start(t, own, ...args, '--queue', url);
  const local = await follow([...args, '--workers', '1', '--out', 'here'], own);
  t.deepEqual([(await sweep.closed)[0], sweep.output.stdout], [0, local.stdout]);
});

needs(TRACER, 'redis-server').serial(
  'a worker names the file that a command uses, and that it has with other contents',
  async (t) => {
    const { url } = await redisFor(t);
    const scenario = `services: { app: { command: "sh -c 'node --env-file=.env dist/main.js conf/\${index}.ini'" } }
clients: { user: { command: "true" } }`;
    const files = {
      'dist/main.js': '',
      'dist/lib/store.js': '',
      'conf/1.ini': '',
      '.env': '',
      'notes.js': '',
    };
    const copy = (changed = {}) => dirname(writeProject(t, scenario, { ...files, ...changed }));
    const search = start(t, copy(), 'explore', 'orrery.yaml', '--runs', '1', '--queue', url);
    const names = ['conf/1.ini', 'dist/lib/store.js'];
    for (const name of names) startWorker(t, copy({ [name]: ';' }), url);
    await until(() => names.every((name) => search.output.stderr.includes(`its ${name} is another one`)));
    startWorker(t, copy({ '.env': 'A=1', 'notes.js': ';' }), url);
    const [status] = await search.closed;
    t.is(search.output.stderr.match(/takes no part/g)?.length, 2);
    // The third worker has made the run, whose client talks to nobody.
    t.regex(`${status} ${search.output.stdout}`, /^2 .* 1 run: .*undecided: user1 reaches no service/s);
  },
);
