/** `explore` for services, with its workers and files. */

import { join } from 'node:path';
import { must } from '../../base/lib/assert.ts';
import { formatCount } from '../../base/lib/words.ts';
import { Budget } from '../../base/os/budget.ts';
import { writeFile } from '../../base/os/make-folder.ts';
import { runInOrder } from '../../base/os/run-in-order.ts';
import { formatMovedScenario } from '../open/moved-scenario.ts';
import { formatRunCommand } from '../open/run-command.ts';
import type { Testcase } from '../open/testcase.ts';
import { createExploreReport, type ExploreReport, formatExploreJUnit } from '../report/explore-result.ts';
import { shortenKey } from '../search/accepted/failure-key.ts';
import { exploreFaults } from '../search/explore/explore-faults.ts';
import { exploreRounds } from '../search/explore/rounds/explore-rounds.ts';
import type { ExploreFinding, FaultExploration } from '../search/explore/search.ts';
import { withTrial } from '../search/explore/trial.ts';
import { formatJson, OUT_ADVICE, ResultFiles } from './result-files.ts';
import type { SearchSettings } from './settings.ts';
import { createWorkers } from './task-workers.ts';

export interface ExploreSearch extends SearchSettings {
  readonly outFolder: string;
  readonly maxRuns: number;
  /** Whether a client may exit with any status after a fault. */
  readonly ignoresStatus: boolean;
  /** @param command explains it */
  readonly onFinding: (finding: ExploreFinding, command: string) => void;
}

const RANDOM_PATIENCE = 100;
const SHRINK_LIMITS = { maxRuns: 40, timeBudgetMs: 15_000 };

export async function searchFaults(
  testcase: Testcase,
  seed: number,
  search: ExploreSearch,
): Promise<{ readonly exploration: FaultExploration; readonly report: ExploreReport }> {
  const { signal } = search;
  const accepted = search.getAccepted(testcase.file);
  const folder = join(search.outFolder, 'explore', testcase.name);
  const getPath = (finding: ExploreFinding): string => join(folder, `${shortenKey(finding.key)}.yaml`);
  const getCommand = (finding: ExploreFinding): string =>
    formatRunCommand(getPath(finding), finding.trial.seed, 'explain');
  const toReport = (exploration: FaultExploration): ExploreReport =>
    createExploreReport(exploration, testcase.build(seed), getCommand);
  // The folder holds nothing but scenarios, so that all its files can be run.
  const files = new ResultFiles<ExploreReport>(
    { [`${folder}.json`]: formatJson },
    search.junitFile,
    (report) => formatExploreJUnit(testcase.name, report),
  );
  const { roundLimits } = testcase.build(seed);
  const explore: typeof exploreFaults = (options) =>
    roundLimits ? exploreRounds(options, roundLimits) : exploreFaults(options);
  const budget = new Budget(search.timeLimitMs, signal);
  const workers = createWorkers('explore', testcase, seed, search);
  try {
    const exploration = await explore({
      seed,
      signal,
      accepted,
      runners: workers.map(
        (worker) => async (trial) => must((await worker.run({ trial })).result, 'a result'),
      ),
      isOutOfBudget: (runCount) => runCount >= search.maxRuns || budget.isSpent,
      patience: RANDOM_PATIENCE,
      ignores: ({ checker }) => search.ignoresStatus && checker === 'clients',
      onProgress: (done, planned) =>
        search.onProgress?.(() => (roundLimits ? formatCount(done, 'run') : `${done} of ${planned}  runs`)),
      onFinding: (finding, soFar) => {
        const failing = withTrial(testcase.build(finding.trial.seed), finding.trial);
        writeFile(
          getPath(finding),
          formatMovedScenario(failing, testcase.file, getPath(finding)),
          OUT_ADVICE,
        );
        files.update(toReport(soFar));
        search.onFinding(finding, getCommand(finding));
      },
    });
    const report = toReport(exploration);
    files.finish(report);
    // An endless loop is found by the real clock, so it takes long and need not repeat.
    const shrinkable = exploration.findings.filter(
      ({ isEndlessLoop, isAccepted }) => !isEndlessLoop && !isAccepted,
    );
    await runInOrder(shrinkable, {
      workers: workers.map(
        (worker) => (finding: ExploreFinding) =>
          worker.run({
            trial: finding.trial,
            shrink: { checker: finding.checker, outputPath: getPath(finding), ...SHRINK_LIMITS },
          }),
      ),
      signal,
      shouldStop: () => false,
      onResult: (finding, { shrunk }) => shrunk && writeFile(getPath(finding), shrunk, OUT_ADVICE),
    });
    return { exploration, report };
  } finally {
    for (const worker of workers) worker.close();
  }
}
