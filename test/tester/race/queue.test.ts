import { spawn } from 'node:child_process';
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { APPLICATION_FILE } from '../../../src/base/os/home.ts';
import { needs, TRACER } from '../../needs.ts';
import { redisFor } from '../../runner/search/sweep/redis-server.ts';
import { raceCounter, startUntil } from './counter.ts';

needs(TRACER, 'redis-server').serial(
  'race and explore give their results on the workers of a queue, and outlive the loss of one',
  async (t) => {
    const { url } = await redisFor(t);
    const create = () => raceCounter(t, 'POST', '/add', ['/two']);
    const [own, copy, edited] = [create(), create(), create()];
    appendFileSync(join(edited.cwd, 'orrery.yaml'), '\ntitle: another');
    const startWorker = ({ cwd }: typeof own) => {
      const words = [APPLICATION_FILE, 'worker', '--queue', url, '--workers', '1', '--lease', '3s'];
      const child = spawn(process.execPath, words, { cwd, stdio: 'ignore' });
      t.teardown(() => void child.kill('SIGKILL'));
      return child;
    };
    const lost = startWorker(copy);
    startWorker(edited);
    const { closed } = await startUntil(t, own.cwd, ['race', '--queue', url], 'RACE');
    lost.kill('SIGKILL');
    startWorker(copy);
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
