import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import test from 'ava';
import { runInMacrotask } from '../../src/base/os/run-in-macrotask.ts';
import { findTestcases } from '../../src/runner/open/find.ts';
import type { Loader } from '../../src/runner/open/load.ts';
import { testcaseName } from '../../src/runner/open/testcase-name.ts';
import { judgeRun } from '../../src/runner/run/judge-run.ts';
import { type Need, needs } from '../needs.ts';
import { repositoryRoot } from '../tidy/repository.ts';

/**
 * Those of real databases run in `test/tester/services/servers`. Whether git passes depends on its version, so only its guide
 * runs it, without faults.
 */
export const SCENARIOS = findTestcases([join(repositoryRoot, 'testcases')], ['.yaml', '.yml']).filter(
  (file) => !testcaseName(file).startsWith('databases/') && testcaseName(file) !== 'embedded/git',
);

/** Whether a scenario has services or programs, which only the tester runs. */
export function isOfTester(file: string): boolean {
  return /^services:|\bcommand: /m.test(readFileSync(resolve(repositoryRoot, file), 'utf8'));
}

export function declareScenarios(
  chosen: readonly string[],
  { loadTestcase }: Loader,
  listNeeds: (file: string) => readonly (Need | string)[] = () => [],
): void {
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
