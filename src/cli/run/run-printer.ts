/**
 * Terminal output of `run` for the two kinds of testcase: classic `*.conf` files, which are graded by points,
 * and scenarios, which are judged by checkers.
 */

import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { Judge } from '../../explore/judge.ts';
import { getLastOperationTick } from '../../hosted/clients/clients.ts';
import { must } from '../../lib/assert.ts';
import { list } from '../../lib/words.ts';
import type { ScenarioResult } from '../../report/result.ts';
import type { Paint } from '../../report/terminal/paint.ts';
import { formatShare } from '../../report/terminal/points.ts';
import { formatClassicHead, formatClassicResult } from '../../report/terminal/run.ts';
import { formatScenarioHead, formatScenarioResult, formatScore } from '../../report/terminal/scenario.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { err } from '../output.ts';
import { describeSystemError, isSystemError } from '../system-error.ts';
import type { Testcase } from '../testcase/testcase.ts';

/** A finished run and its output folder. */
export interface FinishedRun {
  readonly scenario: Scenario;
  readonly result: ScenarioResult;
  readonly folder: string;
  /** The command that reproduces the run. */
  readonly command: string;
}

/** The parts of running a testcase that depend on its kind. */
export interface RunPrinter {
  /** Creates the judge that checks the scenario's expectations. `undefined` for classic testcases. */
  createJudge(scenario: Scenario): Judge | undefined;
  /** Formats the lines printed before the run starts. */
  formatHead(testcase: string, scenario: Scenario, paint: Paint): readonly string[];
  /** Formats the lines printed after the run ends. */
  formatResult(run: FinishedRun, paint: Paint): readonly string[];
  /** Formats the score shown in the summary of several runs, such as `40/40` or `5/6 claims met`. */
  formatScore(result: ScenarioResult): string;
}

const CLASSIC_LOG_NAMES = ['dbg.log', 'stats.log', 'msgcount.log'];

/** Prints a classic testcase with its points, and copies its logs to the working directory. */
const classicPrinter: RunPrinter = {
  createJudge: () => undefined,

  formatHead: (testcase, { title, seed, remarks }, paint) =>
    formatClassicHead({ testcase, title, seed, remarks }, paint),

  formatResult({ result, folder, command }, paint) {
    const points = must(result.points, 'points');
    return formatClassicResult({ ...result, points }, { logs: copyLogs(folder), folder, command }, paint);
  },

  formatScore: ({ points }) => formatShare(must(points, 'points')),
};

/**
 * Copies the run's logs to the working directory, and returns the names of those copied. Warns about the
 * rest.
 */
function copyLogs(folder: string): readonly string[] {
  const failures = new Map<string, string>();
  for (const name of CLASSIC_LOG_NAMES) {
    try {
      copyFileSync(join(folder, name), name);
    } catch (error) {
      if (!isSystemError(error)) throw error;
      failures.set(name, describeSystemError(error));
    }
  }
  const reasons = [...new Set(failures.values())].join(', ');
  if (failures.size > 0) err.line(`no ${list([...failures.keys()])} here: ${reasons}; see ${folder}`);
  return CLASSIC_LOG_NAMES.filter((name) => !failures.has(name));
}

/** Prints a scenario with the verdicts of its checkers. */
const scenarioPrinter: RunPrinter = {
  createJudge: (scenario) => new Judge(scenario),

  formatHead: (testcase, { title, why, source, seed, remarks }, paint) =>
    formatScenarioHead({ testcase, title, why, source, seed, remarks }, paint),

  formatResult({ scenario, result, folder, command }, paint) {
    const { workload } = scenario;
    const plannedRequests = workload && {
      operations: workload.operations,
      lastTick: getLastOperationTick(scenario),
    };
    const clientLoad = { clients: workload?.clients ?? 0, planned: plannedRequests };
    return formatScenarioResult(result, clientLoad, { files: `all of it in ${folder}`, command }, paint);
  },

  formatScore,
};

export const PRINTERS: Readonly<Record<Testcase['kind'], RunPrinter>> = {
  classic: classicPrinter,
  scenario: scenarioPrinter,
};
