import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { hashText } from '../../base/lib/hash.ts';
import { EXIT, type ExitStatus } from '../../base/os/exit-status.ts';
import { writeFile } from '../../base/os/make-folder.ts';
import { runInOrder } from '../../base/os/run-in-order.ts';
import { type ExploreFinding, exploreFaults } from '../../runner/explore/explore-faults.ts';
import { withTrial } from '../../runner/explore/trial.ts';
import { formatScenario } from '../../runner/open/parse/format-scenario.ts';
import { formatRunCommand } from '../../runner/open/run-command.ts';
import type { Testcase } from '../../runner/open/testcase.ts';
import {
  formatExploreFinding,
  formatFaultExploration,
} from '../../runner/report/terminal/fault-exploration.ts';
import { formatHeadline } from '../../runner/report/terminal/run.ts';
import { createExploreWorkers, type ExploreWorker } from '../../runner/sweep/explore-worker.ts';
import { relocateScenarioPaths } from '../../systems/protocol/load/relocate.ts';
import { out } from '../output.ts';
import { choosePaint } from '../paint.ts';
import { ProgressLine } from '../progress-line.ts';

export interface ServiceExploreOptions {
  readonly budgetMs: number;
  readonly maxRuns: number;
  readonly workers: number | undefined;
  /** Whether a client may exit with any status after a fault. */
  readonly ignoresStatus: boolean;
  readonly outFolder: string;
  readonly color: boolean | undefined;
}

const EXIT_BY_VERDICT = { passed: EXIT.ok, failed: EXIT.failed, undecided: EXIT.undecided };
const RANDOM_PATIENCE = 100;
const SHRINK_LIMITS = { maxRuns: 40, timeBudgetMs: 15_000 };
const STATUS_HINT = 'If the clients may fail under faults, --ignore-status looks only for other failures.';

/** Implements `explore` for a scenario with services. */
export async function exploreServices(
  testcase: Testcase,
  seed: number,
  options: ServiceExploreOptions,
): Promise<ExitStatus> {
  const { budgetMs, maxRuns, workers: workerCount = availableParallelism(), ignoresStatus } = options;
  const scenario = testcase.build(seed);
  const paint = await choosePaint(options.color);
  const progress = new ProgressLine(0);
  const print = (lines: readonly string[]): void => {
    progress.clear();
    out.lines(lines);
  };
  const folder = join(options.outFolder, 'explore', testcase.name);
  const paths = new Map<ExploreFinding, string>();
  const save = (path: string, text: string): void =>
    writeFile(path, text, 'choose another folder with --out DIR');
  print([formatHeadline(testcase.name, scenario.title, seed, paint)]);
  const workers = createExploreWorkers(testcase, workerCount);
  try {
    const deadline = performance.now() + budgetMs;
    const exploration = await exploreFaults({
      seed,
      runners: workers.map(({ run }) => run),
      isOutOfBudget: (runCount) => runCount >= maxRuns || performance.now() > deadline,
      patience: RANDOM_PATIENCE,
      ignores: ({ checker }) => ignoresStatus && checker === 'clients',
      onProgress: (plannedCount) => progress.step('runs', plannedCount),
      // Saved at once, so that an interrupted search leaves its findings.
      onFinding: (finding) => {
        const path = join(folder, `${nameFinding(finding)}.yaml`);
        const failing = withTrial(testcase.build(finding.trial.seed), finding.trial);
        save(path, formatScenario(relocateScenarioPaths(failing, testcase.file, path)));
        paths.set(finding, path);
        const command = formatRunCommand(path, finding.trial.seed, 'explain');
        print(['', ...formatExploreFinding(finding, scenario, paint), `         ${paint.faint(command)}`]);
      },
    });
    const shrink =
      (worker: ExploreWorker) =>
      ([{ trial, checker }, outputPath]: readonly [ExploreFinding, string]) =>
        worker.shrink(trial, { checker, outputPath, ...SHRINK_LIMITS });
    // An endless loop is found by the real clock, so it takes long and need not repeat.
    const shrinkable = [...paths].filter(([{ isEndlessLoop }]) => !isEndlessLoop);
    await runInOrder(shrinkable, {
      workers: workers.map(shrink),
      shouldStop: () => false,
      onResult: ([, path], shrunk) => shrunk && save(path, shrunk.text),
    });
    print(['', ...formatFaultExploration(exploration, paint)]);
    if (paths.size > 0)
      print([paint.faint('  The saved scenarios are shrunk, so their faults may be milder.')]);
    if (exploration.findings.some(({ checker, trial }) => checker === 'clients' && trial.faults.length > 0))
      print([`  ${STATUS_HINT}`]);
    return EXIT_BY_VERDICT[exploration.verdict];
  } finally {
    for (const worker of workers) worker.close();
  }
}

/** A failure gets the same name in every search, so that no search replaces the file of another failure. */
function nameFinding({ checker, key }: ExploreFinding): string {
  return `${checker}-${(hashText(key, 0) >>> 0).toString(16).padStart(8, '0')}`;
}
