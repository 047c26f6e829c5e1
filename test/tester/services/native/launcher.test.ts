import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import test from 'ava';
import { application, temporaryFolder, testcases } from '../../../cli/application.ts';
import { IS_SOAK } from '../../../soak.ts';

const KILLS = IS_SOAK ? 25 : 10;

/** Processes that have this text in their environment, which they inherit. */
function processesWith(mark: string): readonly string[] {
  return readdirSync('/proc').filter((name) => {
    try {
      return /^\d+$/.test(name) && readFileSync(`/proc/${name}/environ`, 'latin1').includes(mark);
    } catch {
      return false;
    }
  });
}

test('no program and no file of it outlives a simulator that is killed, at whatever moment', async (t) => {
  const folder = temporaryFolder(t);
  const mark = `ORRERY_KILLED=${folder}`;
  const testcase = join(testcases, 'programs/a-broadcast-reaches-all-nodes.yaml');
  let withPrograms = 0;
  for (let nth = 0; nth < KILLS; nth += 1) {
    const run = spawn(application, [testcase, '--out', join(folder, 'out')], {
      stdio: 'ignore',
      env: { PATH: process.env['PATH'], TMPDIR: folder, ORRERY_KILLED: folder },
    });
    // Half of them somewhere in the start of the run, the others once a program is there.
    if (nth % 2 === 0) await wait((500 * nth) / KILLS);
    else while (processesWith(mark).length < 3 && run.exitCode === null) await wait(5);
    if (processesWith(mark).length > 2) withPrograms += 1;
    run.kill('SIGKILL');
    if (run.exitCode === null && run.signalCode === null) await once(run, 'exit');
    for (let tries = 0; processesWith(mark).length > 0 && tries < 200; tries += 1) await wait(25);
    t.deepEqual(processesWith(mark), []);
  }
  t.true(withPrograms >= KILLS / 4);
  // Who dies before there is a guard may leave its empty folder.
  const left = readdirSync(folder).filter((name) => name.startsWith('orrery-programs-'));
  t.deepEqual(
    left.flatMap((name) => readdirSync(join(folder, name)).filter((file) => !file.startsWith('pipe'))),
    [],
  );
});
