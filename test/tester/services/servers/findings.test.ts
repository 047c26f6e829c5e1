/** Runs each finding on a real database under its own seed or, with SOAK=1, it and its passing twin under 20 seeds. */
import { join } from 'node:path';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { runAndJudge } from '../../../../src/runner/run/judge-run.ts';
import { loadTestcase } from '../../../../src/tester/load.ts';
import { repositoryRoot } from '../../../tidy/repository.ts';
import { testWith } from './installed.ts';

const SOAK_SEEDS =
  process.env['SOAK'] === '1' ? Array.from({ length: 20 }, (_, index) => index + 1) : undefined;

/** The program, the testcase that shows the finding, and the one with the setting that passes. */
const FINDINGS = [
  ['redis-server', 'redis-that-syncs-each-second-loses-writes', 'redis-that-syncs-always-keeps-writes'],
  ['redis-server', 'sentinel-loses-acknowledged-writes', 'sentinel-with-wait-keeps-acknowledged-writes'],
  ['etcd', 'a-serializable-read-of-etcd-is-stale', 'a-linearizable-read-of-etcd-is-never-stale'],
  [
    'postgres',
    'a-postgres-replica-serves-stale-reads',
    'a-postgres-replica-with-remote-apply-is-never-stale',
  ],
  ['mongod', 'mongodb-with-w-1-rolls-back-writes', 'mongodb-with-w-majority-keeps-writes'],
] as const;

async function runSeeds(name: string) {
  const testcase = loadTestcase(join(repositoryRoot, 'testcases/databases', `${name}.yaml`));
  const runs: { seed: number; met: string; readsSinceFault: number }[] = [];
  for (const seed of SOAK_SEEDS ?? [testcase.seed]) {
    let readsSinceFault = 0;
    const reads = new Set<number>();
    const { judged } = await runInMacrotask(() =>
      runAndJudge(testcase.build(seed), (event) => {
        if (/^(fault-|host-crashed)/.test(event.kind)) {
          reads.clear();
          readsSinceFault = 0;
        }
        if (event.kind === 'requested' && event.operation.kind === 'read') reads.add(event.request);
        if (event.kind === 'gave-up') reads.delete(event.request);
        if (event.kind === 'replied' && event.outcome.kind === 'ok' && reads.has(event.request))
          readsSinceFault += 1;
      }),
    );
    runs.push({ seed, met: judged.met, readsSinceFault });
  }
  return runs;
}

for (const [program, failing, passing] of FINDINGS) {
  // Three members of MongoDB take too long for the suite.
  if (program === 'mongod' && SOAK_SEEDS === undefined) continue;
  testWith([program], `${failing}: the checker finds it`, async (t) => {
    const runs = await runSeeds(failing);
    const seeds = runs.filter(({ met }) => met === 'yes').map(({ seed }) => seed);
    t.log(`found in ${seeds.length} of ${runs.length} runs`);
    t.notDeepEqual(seeds, []);
  });

  if (SOAK_SEEDS === undefined) continue;
  testWith([program], `${passing}: each run passes, and has read values after its last fault`, async (t) => {
    const runs = await runSeeds(passing);
    t.deepEqual(
      runs.filter(({ met, readsSinceFault }) => met !== 'yes' || readsSinceFault === 0),
      [],
    );
  });
}
