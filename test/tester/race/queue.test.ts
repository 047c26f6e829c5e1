import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { APPLICATION_FILE } from '../../../src/base/os/home.ts';
import { needs } from '../../needs.ts';
import { connect } from '../../runner/search/queue/scripted-queue.ts';
import { freezeAmidJob, listKeysLeft } from '../../runner/search/queue/watch-redis.ts';
import { redisFor } from '../../runner/search/sweep/redis-server.ts';
import { TRACER } from '../tracer.ts';
import { ENVIRONMENT, raceCounter, startUntil } from './counter.ts';

function start(t: ExecutionContext, cwd: string, ...words: string[]) {
  const child = spawn(process.execPath, [APPLICATION_FILE, ...words], { cwd, env: ENVIRONMENT });
  t.teardown(() => void child.kill('SIGKILL'));
  return child;
}

const startWorker = (t: ExecutionContext, cwd: string, url: string) =>
  start(t, cwd, 'worker', '--queue', url, '--workers', '1', '--lease', '3s');

needs(TRACER, 'redis-server').serial(
  'race and explore give their results on the workers of a queue, and outlive the loss of one',
  async (t) => {
    const { url } = await redisFor(t);
    const create = () => raceCounter(t, 'POST', '/add', ['/two']);
    const [own, copy, edited] = [create(), create(), create()];
    appendFileSync(join(edited.cwd, 'orrery.yaml'), '\ntitle: another');
    const lost = startWorker(t, copy.cwd, url);
    startWorker(t, edited.cwd, url);
    const { closed } = await startUntil(t, own.cwd, ['race', '--queue', url], 'RACE');
    lost.kill('SIGKILL');
    startWorker(t, copy.cwd, url);
    t.is((await closed)[0], 1);
    const { findings, coverage } = JSON.parse(own.read('out/race/summary.json'));
    t.like(JSON.parse(own.run('race', '--json', '--workers', '1').stdout), { findings, coverage });
    const explore = (...flags: string[]) =>
      own.run('explore', 'orrery.yaml', '--runs', '3', '--json', ...flags);
    const remote = explore('--queue', url);
    t.regex(remote.stderr, /takes no part: its orrery.yaml is another one/);
    t.deepEqual(JSON.parse(remote.stdout), JSON.parse(explore('--workers', '1').stdout));
  },
);

for (const words of [['race'], ['explore', 'orrery.yaml', '--runs', '12']])
  needs(TRACER, 'redis-server').serial(
    `${words[0]} gives the local result although its worker is stopped amid a task, continued too late, and killed`,
    async (t) => {
      t.timeout(180_000);
      const { url } = await redisFor(t);
      const broker = await connect(t, url);
      const { cwd, run } = raceCounter(t, 'POST', '/add', ['/two']);
      const lost = startWorker(t, cwd, url);
      const search = start(t, cwd, ...words, '--json', '--queue', url);
      const [stdout, closed] = [search.stdout.toArray(), once(search, 'close')];
      let log = '';
      search.stderr.on('data', (part) => {
        log += part;
      });
      await freezeAmidJob(broker, lost);
      while (!log.includes(`/${lost.pid}/1 is silent`)) await once(search.stderr, 'data');
      lost.kill('SIGCONT');
      await freezeAmidJob(broker, lost);
      lost.kill('SIGKILL');
      startWorker(t, cwd, url);
      const [status] = await closed;
      t.is(log.match(/is silent/g)?.length, 2);
      const local = run(...words, '--json', '--workers', '1');
      // A new process repeats the runs that the lost one had cached.
      const parse = (text: string) => ({ ...JSON.parse(text), runCount: 0 });
      t.deepEqual([status, parse((await stdout).join(''))], [local.status, parse(local.stdout)]);
      t.deepEqual(await listKeysLeft(broker), []);
    },
  );
