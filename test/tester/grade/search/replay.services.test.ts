/** The scenario that a worker saves for each run. */

import { dirname, join } from 'node:path';
import test from 'ava';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { playRun, runAndJudge } from '../../../../src/runner/run/judge-run.ts';
import { withTrial } from '../../../../src/tester/explore/search/trial.ts';
import { createGradeExecutor, toGrader } from '../../../../src/tester/grade/grade-tasks.ts';
import { listSituations, planRun } from '../../../../src/tester/grade/search/situations.ts';
import { loadTestcase } from '../../../../src/tester/load.ts';
import { TACTICS } from '../../nemesis/mock-cluster.ts';
import { loadCluster } from '../../services/hosting/small-cluster.ts';
import { formatStoreScenario, LOG_STORE } from './stores.ts';

async function createGrader(t) {
  const testcase = loadCluster(t, formatStoreScenario({ env: 'SYNC: on' }), { 'store.js': LOG_STORE });
  await runInMacrotask(testcase.measureHere);
  const folder = join(dirname(testcase.file), 'out');
  return { testcase, grader: toGrader(createGradeExecutor(testcase, 1), testcase.file, folder) };
}

function replay(command) {
  const { build, seed } = loadTestcase(command.split(' run ')[1]);
  return runInMacrotask(() => runAndJudge(build(seed)));
}

test('the command of a passing run with crash points repeats that run', async (t) => {
  const { testcase, grader } = await createGrader(t);
  const row = listSituations(testcase.build(1)).find(({ name }) => name === 'kill-all');
  const { grade, failures } = await grader.runRow({ ...row, seed: 2, choice: planRun(row, 0), known: [] });
  t.deepEqual(failures, []);
  t.true(grade.crashPoints.some(({ tried }) => tried.length > 0));
  t.like(await replay(grade.command), { digest: grade.digest, judged: { met: 'yes' } });
});

test('the command of an aimed run repeats that run', async (t) => {
  const { testcase, grader } = await createGrader(t);
  const choice = { kinds: ['kill'], actions: [], keepsMajority: false };
  const tactics = { ...TACTICS, effects: ['kill'] };
  const trial = { seed: 2, faults: [], rounds: { kind: 'aimed', tactics } };
  const { tally } = await grader.runTrial(trial, choice, []);
  const { outcome } = await runInMacrotask(() => playRun(withTrial(testcase.buildWith(2, choice), trial)));
  t.notDeepEqual(tally.tested.faults, {});
  t.is((await replay(tally.command)).digest, outcome.digest);
});
