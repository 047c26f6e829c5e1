import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { runInMacrotask } from '../../src/base/os/run-in-macrotask.ts';
import { findTestcases } from '../../src/runner/open/find.ts';
import { testcaseName } from '../../src/runner/open/testcase-name.ts';
import { judgeRun } from '../../src/runner/run/judge-run.ts';
import { loadTestcase } from '../../src/tester/load.ts';
import { type Need, needs, REDIS, TRACER } from '../needs.ts';
import { repositoryRoot } from '../tidy/repository.ts';

/**
 * Those of real databases run in `test/tester/services/servers`. Whether git passes depends on its version, so only its guide
 * runs it, without faults.
 */
const scenarios = findTestcases([join(repositoryRoot, 'testcases')], ['.yaml', '.yml']).filter(
  (file) => !testcaseName(file).startsWith('databases/') && testcaseName(file) !== 'embedded/git',
);

export function declareScenarios({ withPrograms }: { readonly withPrograms: boolean }): void {
  const chosen = scenarios.filter((file) => listNeeds(file).includes(TRACER) === withPrograms);
  test('there are scenarios', (t) => {
    t.true(chosen.length > 0);
  });

  for (const file of chosen) {
    needs(...listNeeds(file)).test(
      `${testcaseName(file)}: every claim is met under its own seed`,
      async (t) => {
        const testcase = loadTestcase(file);
        const { rows } = await runInMacrotask(() => judgeRun(testcase.build(testcase.seed)));
        t.deepEqual(
          rows
            .filter(({ met }) => !met)
            .map(({ checker, verdict, seen }) => `${checker}: ${verdict}, ${seen}`),
          [],
        );
      },
    );
  }
}

/** What a machine must have to run a scenario of `testcases`. */
function listNeeds(file: string): readonly (Need | string)[] {
  const text = readFileSync(file, 'utf8');
  const programs: (Need | string)[] = text.match(/(?<=\bcommand: )[\w-]+/g) ?? [];
  if (/\buse: postgres\b/.test(text)) programs.push('initdb');
  if (/\buse: redis\b/.test(text)) programs.push(REDIS);
  return programs.length === 0 ? [] : [TRACER, ...programs];
}
