import type { ExitStatus } from '../../base/os/exit-status.ts';
import { type ExploreOptions, explore } from '../../cli/explore/explore.ts';
import type { OpenedRun } from '../../cli/open-run.ts';
import { warn } from '../../cli/output.ts';
import { choosePaint } from '../../cli/paint.ts';
import { EXIT_BY_SEARCH_VERDICT, SearchConsole } from '../../cli/search-console.ts';
import { formatJson } from '../../runner/drive/result-files.ts';
import { formatRunCommand } from '../../runner/open/run-command.ts';
import { formatCaveats } from '../../runner/report/caveats.ts';
import { formatCodeCoverage } from '../../runner/report/code-coverage.ts';
import { formatLabeled } from '../../runner/report/terminal/coverage.ts';
import { formatHeadline } from '../../runner/report/terminal/run.ts';
import { playRun } from '../../runner/run/judge-run.ts';
import { searchFaults } from '../explore/explore-search.ts';
import { formatExploreFinding, formatFaultExploration } from '../explore/fault-exploration.ts';
import type { ExploreFinding } from '../explore/search/search.ts';
import { isCalm } from '../explore/search/trial.ts';
import { readNearFinding } from '../grade/read-finding.ts';
import { findPromise } from '../grade/search/checks.ts';
import { findScripts } from '../plan/scenario.ts';
import { formatComparison, formatShrinking } from '../race/report/finding.ts';
import { adviseOnMemory, formatBaseline } from '../services/report/baseline.ts';
import { listGaps } from '../services/report/gaps.ts';
import { withQueue } from './search-queue.ts';

/** The search of a cluster goes on until its time is up, and must not look like a hang in a log. */
const LOG_INTERVAL_MS = 30_000;

const STATUS_HINT = 'If the clients may fail under faults, --ignore-status looks only for other failures.';

/** Implements `explore` for a scenario with services. */
export async function exploreServices(run: OpenedRun, options: ExploreOptions): Promise<ExitStatus> {
  const { testcase, scenario } = run;
  if (options.asksForPackets)
    return explore(run, options, () => (findScripts(scenario) ? playRun(scenario).scenario : scenario));
  const { seed } = scenario;
  const { maxRuns, ignoresStatus, outFolder } = options;
  const near = options.near === undefined ? undefined : readNearFinding(options.near, testcase, warn);
  // `grade` also checks what the scenario does not promise.
  const checker = near?.record.row && near.record.key.replace(/-\w+$/, '');
  if (checker && findPromise(scenario, checker) === undefined)
    warn(
      `${testcase.file} does not promise ${checker}, so this search may overlook the failure; add it to expect, or use grade`,
    );
  const paint = await choosePaint(options.color);
  const terminal = new SearchConsole(options);
  const onFinding = (finding: ExploreFinding, command: string): void =>
    terminal.print([
      '',
      ...formatExploreFinding(finding, scenario, paint),
      `         ${paint.faint(command)}`,
    ]);
  const { exploration, report, scenarios } = await terminal.attend(() => {
    terminal.print([formatHeadline(testcase.name, scenario.title, seed, paint), ...formatBaseline(scenario)]);
    return withQueue(options, { search: 'explore', testcase, seed }, terminal.settings, (settings) =>
      searchFaults(testcase, seed, { ...settings, maxRuns, ignoresStatus, outFolder, onFinding, near }),
    );
  }, scenario.roundLimits && LOG_INTERVAL_MS);
  const failing = exploration.findings.filter(({ isAccepted }) => !isAccepted);
  const hasFailedClient = failing.some(({ checker, trial }) => checker === 'clients' && !isCalm(trial));
  const tested = exploration.rounds?.tested;
  const notes =
    failing.length === 0
      ? listGaps(scenario, tested)
      : adviseOnMemory(
          scenario,
          failing.map(({ checker }) => checker),
          tested,
        );
  const lines = [
    '',
    ...formatFaultExploration(exploration, paint),
    ...failing.map((finding, index) => {
      const command = formatRunCommand(scenarios.getPath(finding), finding.trial.seed, 'shrink');
      return paint.faint(
        `  failure ${index + 1} ${formatShrinking(scenarios.shrunk.get(finding.key), command)}`,
      );
    }),
    ...(near ? formatComparison(near.record, exploration) : []),
    ...notes.flatMap((note) => formatLabeled('note', note)),
    ...(hasFailedClient ? [`  ${STATUS_HINT}`] : []),
    ...formatCaveats(exploration.caveats),
    ...formatCodeCoverage(report.codeCoverage),
  ];
  terminal.warnOfAcceptedKeys('explore');
  terminal.printResult(lines, formatJson(report));
  return EXIT_BY_SEARCH_VERDICT[exploration.verdict];
}
