/** The result of `orrery explore` for programs. */

import type { CodeCoverage } from '../../runner/report/code-coverage.ts';
import { createFindingTest, createSearchTest, formatJUnitSuites } from '../../runner/report/junit.ts';
import { shortenKey } from '../../runner/search/accepted/failure-key.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { describeTrial } from './fault-exploration.ts';
import type { ExploreFinding, FaultExploration } from './search/search.ts';

interface ReportedFailure extends Pick<ExploreFinding, 'checker' | 'text' | 'runCount' | 'isAccepted'> {
  /** The short form of `failure`. Either line accepts it. */
  readonly key: string;
  /** As in the summary of a sweep. */
  readonly failure: string;
  readonly seed: number;
  readonly faults: readonly string[];
  readonly places: readonly string[];
  /** Explains its scenario. An accepted failure has none. */
  readonly command?: string;
}

/** What `--json` prints. */
export interface ExploreReport extends Omit<FaultExploration, 'findings'> {
  readonly findings: readonly ReportedFailure[];
  readonly codeCoverage?: CodeCoverage | undefined;
}

export function createExploreReport(
  exploration: FaultExploration,
  scenario: Scenario,
  getCommand: (finding: ExploreFinding) => string,
): ExploreReport {
  const findings = exploration.findings.map((finding): ReportedFailure => {
    const { checker, text, runCount, isAccepted, trial, places } = finding;
    return {
      key: shortenKey(finding.key),
      failure: finding.key,
      checker,
      text,
      runCount,
      isAccepted,
      seed: trial.seed,
      faults: describeTrial(trial, scenario),
      places: [...places],
      ...(!isAccepted && { command: getCommand(finding) }),
    };
  });
  return { ...exploration, findings };
}

export function formatExploreJUnit(name: string, { findings, verdict, doubts }: ExploreReport): string {
  const tests = findings.map(({ key, isAccepted, text, faults, command }) =>
    createFindingTest({ key, isFailing: !isAccepted, message: text, text: [...faults, command].join('\n') }),
  );
  return formatJUnitSuites('explore', [{ name, tests: [...tests, createSearchTest(verdict, doubts)] }]);
}
