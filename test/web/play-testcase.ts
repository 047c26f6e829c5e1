import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ScenarioChange } from '../../src/runner/report/recording/change.ts';
import { type PlayedRun, playScenario } from '../../src/runner/report/recording/played-run.ts';
import { buildRequested } from '../../src/runner/report/session/build-requested.ts';
import { repositoryRoot } from '../tidy/repository.ts';

/** A testcase by its path below `testcases/`, or its text, as the page takes it. */
export function playTestcase(
  file: string,
  seed: number | undefined = 1,
  changes: readonly ScenarioChange[] = [],
  text = readFileSync(join(repositoryRoot, 'testcases', file), 'utf8'),
): PlayedRun {
  return playScenario(buildRequested({ file, text, seed, changes }));
}
