import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import test, { type ExecutionContext } from 'ava';
import { APPLICATION_FILE } from '../../../../src/base/os/home.ts';
import { gradeStores } from '../../../../src/tester/grade/grade-search.ts';
import type { GradeReport } from '../../../../src/tester/grade/report/report.ts';
import { needs } from '../../../needs.ts';
import { connect } from '../../../runner/search/queue/scripted-queue.ts';
import { freezeAmidJob } from '../../../runner/search/queue/watch-redis.ts';
import { redisFor } from '../../../runner/search/sweep/redis-server.ts';
import { IS_SOAK } from '../../../soak.ts';
import { formatStoreScenario, LOG_STORE } from '../../grade/search/stores.ts';
import { createFiles } from '../../services/native/files/run-command.ts';

const FILES = {
  'ann/orrery.yaml': formatStoreScenario({ rest: '' }),
  'ann/store.js': LOG_STORE,
  'bob/orrery.yaml': '{',
};

const ROWS = IS_SOAK ? [] : ['--rows', 'no-fault,kill,kill-all,crash,crash-all'];

function start(t: ExecutionContext, cwd: string, ...words: string[]) {
  const child = spawn(process.execPath, [APPLICATION_FILE, ...words], { cwd });
  t.teardown(() => void child.kill('SIGKILL'));
  let log = '';
  child.stderr.on('data', (chunk) => {
    log += chunk;
  });
  const stdout = child.stdout.setEncoding('utf8').toArray();
  const ended = once(child, 'close').then(async ([status]) => ({
    status,
    log,
    stdout: (await stdout).join(''),
  }));
  const waitFor = async (pattern: RegExp): Promise<void> => {
    while (!pattern.test(log) && child.exitCode === null)
      await Promise.race([once(child.stderr, 'data'), ended]);
    t.regex(log, pattern);
  };
  return { child, ended, waitFor };
}

needs('redis-server').serial(
  'two workers give the table and findings of one machine, although one is killed',
  async (t) => {
    const { url } = await redisFor(t);
    const [own, copy] = [createFiles(t, FILES), createFiles(t, FILES)];
    const grade = (...flags: string[]) =>
      start(t, own, 'grade', '.', '--seeds', '1', '--json', ...ROWS, ...flags);
    const collect = async ({ ended }: ReturnType<typeof start>) => {
      const { status, stdout } = await ended;
      const { stores }: GradeReport = JSON.parse(stdout);
      const findings = stores.flatMap(({ failures }) =>
        failures.map(({ file }) => readFileSync(join(own, file), 'utf8')),
      );
      rmSync(join(own, 'out'), { recursive: true });
      return { status, stores, findings };
    };
    const startWorker = () => start(t, copy, 'worker', '--queue', url, '--workers', '1', '--lease', '2s');
    const [lost] = [startWorker(), startWorker()];
    const local = await collect(grade('--workers', '1'));
    t.like(local, { status: 1, stores: [{ verdict: 'failed' }, { verdict: 'undecided' }] });
    t.like(local.stores[0]?.codeCoverage, { files: [{ file: 'ann/store.js' }], notMeasured: [] });
    const remote = grade('--queue', url);
    await remote.waitFor(/ann, store 1 of 2: \d+ rows planned.*no fault: .* \(1 run so far\)/s);
    await freezeAmidJob(await connect(t, url), lost.child);
    lost.child.kill('SIGKILL');
    await remote.waitFor(/is silent/);
    t.deepEqual(await collect(remote), local);
  },
);

test.serial('neither an internal error nor an interrupt drops a store from the table', async (t) => {
  const folder = createFiles(t, FILES);
  const stop = new AbortController();
  const bugs: unknown[] = [];
  const stores = ['a', 'b', 'c'].map((name) => ({ name, file: join(folder, 'ann/orrery.yaml') }));
  const { report } = await gradeStores(stores, {
    ...{
      workers: 1,
      timeLimitMs: undefined,
      firstSeed: 1,
      seedCount: 1,
      outFolder: folder,
      signal: stop.signal,
    },
    getAccepted: () => new Set(),
    onStart: () => {},
    onRun: () => {},
    onBug: (error) => bugs.push(error),
    withWorkers: async () => {
      if (bugs.length === 0) throw new TypeError('on purpose');
      stop.abort();
    },
  });
  t.true(stop.signal.aborted);
  t.deepEqual(
    report.stores.map(({ name, verdict }) => `${name} ${verdict}`),
    ['a undecided', 'b undecided', 'c undecided'],
  );
  t.regex(report.stores[0]?.error ?? '', /a bug in Orrery.*on purpose/);
});
