/** Small programs with and without mistakes in their use of files. Each scenario expects that nothing goes wrong. */
import { join } from 'node:path';
import test from 'ava';
import { runInMacrotask } from '../../../../../src/base/os/run-in-macrotask.ts';
import { judgeRun } from '../../../../../src/runner/run/judge-run.ts';
import { loadTestcase } from '../../../../../src/tester/load.ts';
import { repositoryRoot } from '../../../../tidy/repository.ts';
import { loadPrograms } from '../run-programs.ts';

/** Returns what the first run that does not pass has seen, or undefined if all seeds pass. */
async function findFailure(name: string, seedCount: number): Promise<string | undefined> {
  const testcase = loadTestcase(join(repositoryRoot, `test/tester/services/node/fs/cases/${name}.yaml`));
  for (let seed = 1; seed <= seedCount; seed += 1) {
    const { met, rows } = await runInMacrotask(() => judgeRun(testcase.build(seed)));
    if (met !== 'yes') return rows.map(({ seen }) => seen).join('; ');
  }
  return undefined;
}

test('a rename without a sync is found by a crash, and by the default swarm', async (t) => {
  t.regex(`${await findFailure('rename-by-hand', 1)}`, /the settings are whole/);
  t.regex(`${await findFailure('rename', 20)}`, /the settings are whole/);
});

test('a swarm finds a program that trusts a read to be quick', async (t) => {
  t.regex(`${await findFailure('slow-read', 100)}`, /the settings are there/);
});

test('the calls that packages for atomic writes and lock files use all work', async (t) => {
  t.is(await findFailure('file-calls', 1), undefined);
});

test('a run does not pass if its program has caught a call that is not simulated', async (t) => {
  t.regex(`${await findFailure('refusal-caught', 1)}`, /symlink is not simulated/);
});

test('faults of file calls are refused for the store', (t) => {
  for (const field of ['eio', 'spikes']) {
    const faults = [{ at: 1, disk: { host: 'n1', [field]: true } }];
    t.throws(() => loadPrograms(t, {}, { services: undefined, faults }), { message: /only services make/ });
  }
});
