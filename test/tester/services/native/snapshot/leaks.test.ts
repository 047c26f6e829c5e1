import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { dropSnapshots } from '../../../../../src/runner/run/snapshots.ts';
import { getLauncher } from '../../../../../src/systems/process/launcher.ts';
import { repositoryRoot } from '../../../../tidy/repository.ts';
import { createFiles } from '../files/run-command.ts';
import { listOwnProcesses, readOrEmpty } from '../processes.ts';
import { tracedSerially } from '../tracer/traced.ts';
import { chooseFault, loadVariants, runFromSnapshot } from './runs.ts';
import { compileStates, planStates } from './states.ts';

const IS_SOAK = Boolean(process.env['SOAK']);
const RUNS = IS_SOAK ? 2000 : 40;
const KILLS = IS_SOAK ? 40 : 2;

/** Pipes to tracers, logs and snapshots are all in the launcher's folder. */
function countOwnDescriptors(folder: string): number {
  return readdirSync('/proc/self/fd').filter((descriptor) => {
    try {
      return readlinkSync(`/proc/self/fd/${descriptor}`).startsWith(folder);
    } catch {
      return false;
    }
  }).length;
}

async function measureUse(): Promise<{ counts: object; residentKb: number; heapKb: number; diskKb: number }> {
  // The tracer of a restarted program ends by itself.
  await sleep(500);
  const processes = listOwnProcesses().filter(
    (pid) => !readOrEmpty(`/proc/${pid}/comm`).startsWith('esbuild'),
  );
  const sum = (measure: (pid: string) => number): number =>
    processes.reduce((total, pid) => total + measure(pid), 0);
  const { folder } = getLauncher();
  const counts = {
    processes: processes.length,
    descriptors: sum((pid) => readdirSync(`/proc/${pid}/fd`).length) + countOwnDescriptors(folder),
    files: execFileSync('find', [folder], { encoding: 'utf8' }).split('\n').length,
  };
  setFlagsFromString('--expose-gc');
  (runInNewContext('gc') as () => void)();
  return {
    counts,
    residentKb: sum((pid) => Number(/RssAnon:\s*(\d+)/.exec(readOrEmpty(`/proc/${pid}/status`))?.[1] ?? 0)),
    heapKb: process.memoryUsage().heapUsed / 1024,
    diskKb: Number.parseInt(execFileSync('du', ['-sk', folder], { encoding: 'utf8' }), 10),
  };
}

tracedSerially(`after ${RUNS} runs, as much is in use as after 20`, 'cc --version', async (t) => {
  const build = loadVariants(compileStates(t), planStates());
  const runSeeds = async (from: number, to: number): Promise<void> => {
    for (let seed = from; seed <= to; seed += 1)
      t.is((await runFromSnapshot(build(seed, seed % 5 === 0 ? chooseFault(seed) : {}))).notes, '');
    // The folder is as the last run has left it.
    await runFromSnapshot(build(1));
  };
  await runSeeds(1, 20);
  const early = await measureUse();
  await runSeeds(21, RUNS);
  const late = await measureUse();
  t.log(JSON.stringify({ early, late }));
  t.true(early.residentKb > 0);
  t.deepEqual(late.counts, early.counts);
  t.true(late.diskKb <= early.diskKb + 16);
  t.true(late.residentKb <= early.residentKb + 512);
  // The engine goes on compiling for a while.
  t.true(late.heapKb <= early.heapKb + 4096);
  dropSnapshots(build(1));
  await sleep(500);
  t.deepEqual(
    listOwnProcesses().filter((pid) => readOrEmpty(`/proc/${pid}/comm`) === 'states\n'),
    [],
  );
  t.deepEqual(
    readdirSync(getLauncher().folder).filter((name) => name.startsWith('host')),
    [],
  );
});

function listProcessesWith(text: string): readonly string[] {
  return readdirSync('/proc').filter(
    (pid) => /^\d+$/.test(pid) && readOrEmpty(`/proc/${pid}/environ`).includes(text),
  );
}

tracedSerially(
  'killing a sweep with snapshots leaves no process and no folder',
  'cc --version',
  async (t) => {
    const folder = compileStates(t);
    const TMPDIR = createFiles(t, {});
    writeFileSync(join(folder, 'run.json'), JSON.stringify(planStates('', { MARK: TMPDIR })));
    for (let count = 0; count < KILLS; count += 1) {
      const args = [
        'sweep',
        'run.json',
        '--seeds',
        `${1_000_000 + count}`,
        '--workers',
        '1',
        '--out',
        `out${count}`,
      ];
      const sweep = spawn(join(repositoryRoot, 'Application'), args, {
        cwd: folder,
        env: { ...process.env, TMPDIR },
        stdio: 'ignore',
      });
      const exited = once(sweep, 'exit');
      while (sweep.exitCode === null && listProcessesWith(`MARK=${TMPDIR}`).length === 0) await sleep(10);
      // From the first set-up to well after the first restores.
      await sleep(((count + 1) * 617) % 1500);
      t.is(sweep.exitCode, null);
      sweep.kill('SIGKILL');
      await exited;
      for (let tries = 0; listProcessesWith(TMPDIR).length > 0 && tries < 200; tries += 1) await sleep(50);
      t.deepEqual(listProcessesWith(TMPDIR), []);
      t.deepEqual(readdirSync(TMPDIR), []);
    }
  },
);
