import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'ava';
import { runInMacrotask } from '../../../../../src/base/os/run-in-macrotask.ts';
import { loadTestcase, prepareTestcase } from '../../../../../src/runner/open/load.ts';
import { runAndJudge } from '../../../../../src/runner/run/judge-run.ts';
import { dropSnapshots } from '../../../../../src/runner/run/snapshots.ts';
import { application } from '../../../../cli/application.ts';
import { needs, TRACER } from '../../../../needs.ts';
import { IS_SOAK } from '../../../../soak.ts';
import { runFirstOfRow } from '../../grade/run-row.ts';
import { compileRaft, RAFT_BUGS, RAFT_FOLDER, writeRaftScenario } from './raft-store.ts';

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'orrery-raft-')));
test.after.always(() => rmSync(folder, { recursive: true }));

/** Runs a scenario beside the compiled store, and lists the checkers that do not pass. */
async function findFailures(text: string): Promise<string[]> {
  compileRaft(folder);
  const scenario = prepareTestcase({ file: join(folder, 'run.yaml'), text }).build(1);
  const { judged } = await runInMacrotask(() => runAndJudge(scenario));
  dropSnapshots(scenario);
  return judged.rows.filter(({ met }) => !met).map(({ checker, verdict }) => `${checker}: ${verdict}`);
}

for (const bug of RAFT_BUGS) {
  needs(TRACER, 'cc').serial(`the scenario of ${bug} fails only with that bug`, async (t) => {
    const text = readFileSync(join(RAFT_FOLDER, 'scenarios', `${bug}.yaml`), 'utf8');
    t.deepEqual(await findFailures(text), []);
    t.deepEqual(await findFailures(text.replace('./raft', `./raft --bug ${bug}`)), ['register: broken']);
  });
}

needs(TRACER, 'cc').serial('a search finds nothing in the store without a bug', (t) => {
  const budget = IS_SOAK ? ['--runs', '300', '--time', '24h'] : ['--runs', '4'];
  const words = ['explore', writeRaftScenario(folder), '--workers', '1', ...budget];
  const { status, stdout } = spawnSync(application, words, { cwd: folder, encoding: 'utf8' });
  t.is(status, 0, stdout);
});

/** Makes the first run of a row of `grade`. */
async function runRow(name, bug?) {
  const testcase = loadTestcase(writeRaftScenario(folder, bug));
  const result = await runFirstOfRow(testcase, name);
  dropSnapshots(testcase.build(1));
  return result;
}

needs(TRACER, 'cc').serial('grade reads at a new leader before its first commit', async (t) => {
  t.like((await runRow('new-leaders', 'read-before-first-commit')).failures, [{ checker: 'register' }]);
});

needs(TRACER, 'cc').serial(
  "grade counts the writes that a real program's full disk has refused",
  async (t) => {
    const { grade, failures } = await runRow('full');
    t.deepEqual(failures, []);
    t.true(grade.refusedWrites > 0);
  },
);
