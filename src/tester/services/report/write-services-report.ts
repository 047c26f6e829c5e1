import { formatRunCommand } from '../../../runner/open/run-command.ts';
import { pageParts } from '../../../runner/report/pages/page-parts.ts';
import { createFrame, type RunReport, savePage } from '../../../runner/report/pages/write-report.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { RunTraffic } from '../explain/traffic/run-traffic.ts';
import { describeServicesRun, recordServices } from './describe-services-run.ts';
import { formatServicesPage } from './services-page.ts';

export interface ServicesReport extends RunReport {
  /** The file from which the paths in the recording's scenario count, if it is not the testcase's. */
  readonly scenarioFile?: string;
  /** Its `failure`, `clash` and `focus` are what the page opens at. */
  readonly traffic?: RunTraffic | undefined;
}

/** With more requests and statements, a page has no player, since a browser would take seconds to open it. */
const MAX_EXCHANGES = 200_000;

/** Writes `report.html` for a run of services to `folder`, and returns its path. */
export function writeServicesReport(folder: string, report: ServicesReport): string {
  const { recording, testcase, scenarioFile = testcase.file, story, traffic } = report;
  const run = describeServicesRun(recording, scenarioFile, { checker: story?.checker, traffic });
  const runJson = run.traffic.exchanges.length <= MAX_EXCHANGES ? JSON.stringify(run) : undefined;
  return savePage(folder, formatServicesPage(run, createFrame(report, folder, runJson), pageParts()));
}

/** Reruns a testcase, writes `report.html` to the run's output folder, and returns its path. */
export function runAndWriteServicesReport(
  testcase: RunReport['testcase'],
  scenario: Scenario,
  folder: string,
  command: string,
): string {
  const playCommand = formatRunCommand(testcase, scenario.seed, 'play');
  return writeServicesReport(folder, { testcase, command, playCommand, ...recordServices(scenario) });
}
