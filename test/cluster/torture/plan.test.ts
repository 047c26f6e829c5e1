import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { planTorture } from '../../../src/cluster/torture/plan.ts';
import { TortureError } from '../../../src/cluster/torture/torture-error.ts';
import { readScenarioFile } from '../../../src/runner/open/parse/scenario-file.ts';
import { judgeRun } from '../../../src/runner/run/judge-run.ts';
import { repositoryRoot } from '../../tidy/repository.ts';

const FILE = 'testcases/quorum/an-acknowledged-write-survives-one-crash.yaml';

function read(file = FILE) {
  return readScenarioFile(readFileSync(join(repositoryRoot, file), 'utf8'), file).build(7);
}

test('the faults of a drill are stretched for real clusters, and repeated until its end', (t) => {
  const short = planTorture(read(), { timeMs: 50_000 });
  t.deepEqual(
    short.acts.map(({ at, kind }) => [at, kind]),
    [
      [12_000, 'crash'],
      [30_000, 'restart'],
      [50_000, 'heal'],
    ],
  );
  const long = planTorture(read(), { timeMs: 100_000 });
  t.is(long.acts.filter(({ kind }) => kind === 'crash').length, 2);
  const numbers = long.acts.map(({ number }) => number);
  t.is(new Set(numbers).size, numbers.length);
});

test('the plan of a drill is a scenario that the simulator can run, too', (t) => {
  const planned = planTorture(read(), { timeMs: 4_000 });
  t.is(planned.profile, 'lan');
  t.is(
    judgeRun({ ...planned, workload: planned.workload && { ...planned.workload, operations: 60 } }).met,
    'yes',
  );
});

test('a cluster smaller than the scenario requires is refused, and a larger one gets additional nodes', (t) => {
  t.throws(() => planTorture(read('testcases/consistency/no-increment-is-lost.yaml'), { nodeCount: 2 }), {
    instanceOf: TortureError,
    message: /--nodes is 2, but the scenario refers to n3; allowed: 3 or more/,
  });
  t.is(planTorture(read(), { nodeCount: 7 }).hosts.length, 7);
});
