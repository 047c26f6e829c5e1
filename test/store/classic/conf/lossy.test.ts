import { join } from 'node:path';
import test from 'ava';
import { formatScenario } from '../../../../src/runner/open/parse/format-scenario.ts';
import { readScenarioFile } from '../../../../src/runner/open/parse/scenario-file.ts';
import { runTestcase } from '../../../../src/runner/open/run-testcase.ts';
import { gradeRun, judgeRun } from '../../../../src/runner/run/judge-run.ts';
import { testcases } from '../../../cli/application.ts';
import { loadTestcase } from '../../../runner/open/loader.ts';
import { IS_SOAK } from '../../../soak.ts';

const load = (name: string, loss?: string) =>
  loadTestcase(join(testcases, `${name}.conf`), { loss, allowLostKeys: true });

for (const [loss, minShare] of [
  ['0.1', 0.999],
  ['0.3', 0.98],
] as const)
  for (const name of ['create', 'read', 'update', 'delete'])
    test(`${name}.conf keeps the promises of a quorum with a loss of ${loss}`, (t) => {
      const testcase = load(name, loss);
      let [ok, asked] = [0, 0];
      for (let seed = 1; seed <= (IS_SOAK ? 200 : 2); seed += 1) {
        const { verdict, requestCounts } = runTestcase({
          testcase,
          scenario: testcase.build(seed),
          folder: undefined,
        });
        t.is(verdict, 'holds', `seed ${seed}`);
        ok += requestCounts.ok;
        asked += requestCounts.asked;
      }
      if (IS_SOAK) t.log(`${ok} of ${asked} operations succeeded`);
      // The other testcases have operations that are meant to fail.
      if (name === 'create') t.true(ok >= minShare * asked, `${ok} of ${asked}`);
    });

test('without resends and anti-entropy, a replica that missed a write stays without it', (t) => {
  const { rows } = judgeRun({ ...load('create', '0.1').build(1), settings: {} });
  t.deepEqual(
    rows.filter(({ met }) => !met).map(({ checker }) => checker),
    ['exact-replicas'],
  );
});

test('a run in which no operation succeeds is undecided', (t) => {
  t.like(judgeRun(load('read', '1').build(1)), {
    met: 'undecided',
    rows: [{ seen: '0 of 106 operations succeeded' }],
  });
});

test('a membership test with a loss runs as with DROP_MSG', (t) => {
  t.deepEqual(load('singlefailure', '0.1').build(1), {
    ...load('msgdropsinglefailure').build(1),
    allowsLostKeys: true,
  });
});

test('the scenario that the player gets for a run with a loss gives the same run', (t) => {
  for (const name of ['read', 'update', 'singlefailure']) {
    const scenario = load(name, '0.1').build(3);
    t.deepEqual(gradeRun(readScenarioFile(formatScenario(scenario), 'a.yaml').build(3)), gradeRun(scenario));
  }
});
