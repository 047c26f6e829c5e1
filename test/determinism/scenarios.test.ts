import { join } from 'node:path';
import test from 'ava';
import { runInMacrotask } from '../../src/base/os/run-in-macrotask.ts';
import { findTestcases } from '../../src/runner/open/find.ts';
import { loadTestcase } from '../../src/runner/open/load.ts';
import { testcaseName } from '../../src/runner/open/testcase-name.ts';
import { judgeRun } from '../../src/runner/run/judge-run.ts';
import { needs } from '../needs.ts';
import { repositoryRoot } from '../tidy/repository.ts';
import { listNeeds } from './scenario-needs.ts';

/** Those of real databases run in `test/systems/servers`. */
const scenarios = findTestcases([join(repositoryRoot, 'testcases')], ['.yaml', '.yml']).filter(
  (file) => !testcaseName(file).startsWith('databases/'),
);

test('there are scenarios', (t) => {
  t.true(scenarios.length > 0);
});

for (const file of scenarios) {
  needs(...listNeeds(file)).test(
    `${testcaseName(file)}: every claim is met under its own seed`,
    async (t) => {
      const testcase = loadTestcase(file);
      const { rows } = await runInMacrotask(() => judgeRun(testcase.build(testcase.seed)));
      t.deepEqual(
        rows.filter(({ met }) => !met).map(({ checker, verdict, seen }) => `${checker}: ${verdict}, ${seen}`),
        [],
      );
    },
  );
}
