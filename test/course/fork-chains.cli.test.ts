import { join } from 'node:path';
import { changeScenario } from '../../src/runner/report/recording/change-scenario.ts';
import { playScenario } from '../../src/runner/report/recording/played-run.ts';
import { ORRERY_CACHE, temporaryFolder, testcases } from '../cli/application.ts';
import { LINUX, needs } from '../needs.ts';
import { checkChains } from '../runner/report/session/fork-chains.ts';
import { LOADER } from './loader.ts';
import { writeCompleteSolution } from './solution-folder.ts';

needs('c++', LINUX).serial('the same holds with a solution of the course', (t) => {
  const folder = temporaryFolder(t);
  Object.assign(process.env, { ORRERY_CACHE });
  return checkChains(t, LOADER, folder, writeCompleteSolution(join(folder, 'mp2')));
});

needs('c++', LINUX).serial('a fork is decided although a solution answers no read in it', (t) => {
  Object.assign(process.env, { ORRERY_CACHE });
  const protocol = writeCompleteSolution(join(temporaryFolder(t), 'mp2'));
  for (const file of ['update.conf', 'delete.conf']) {
    const original = LOADER.loadTestcase(join(testcases, file), { protocol }).build(1);
    const fork = changeScenario(original, [{ at: 400, crash: 'n1' }]);
    t.is(playScenario(fork).playback.outcome.verdict, 'holds', file);
  }
});
