/** Reads scenario files with the fields of the tester. */

import * as runner from '../../runner/open/parse/scenario-file.ts';
import type { ParsedTestcase } from '../../runner/open/parse/testcase.ts';
import type { ScenarioFile } from '../../scenario/file/scenario-fields.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { type RoundChoice, withRounds } from '../nemesis/plan/expand.ts';
import type { Baseline } from '../plan/baseline.ts';
import type { ProcessPlan } from '../plan/services.ts';
import { type BaselineNeeds, findBaselineNeeds } from './expand/baseline.ts';
import { planServicesWithReruns } from './expand/services.ts';
import { buildWithBaseline, TESTER_EXTENSION } from './extension.ts';

declare module '../../runner/open/parse/testcase.ts' {
  interface ParsedTestcase {
    /** The distinct programs that services run, which the caller must also load. */
    readonly services?: readonly ProcessPlan[];
    /** Set if the caller must measure a baseline, and pass it to `build`. */
    readonly baselineNeeds?: BaselineNeeds | undefined;
  }
}

export interface ParsedScenarioFile extends ParsedTestcase {
  readonly build: (seed?: number, baseline?: Baseline, choice?: RoundChoice) => Scenario;
}

/** @throws ScenarioError if the file is invalid */
export function readScenarioFile(text: string, fileName: string): ParsedScenarioFile {
  const { content, ...parsed } = runner.readScenarioFile(text, fileName, TESTER_EXTENSION);
  const { seed, date } = content;
  const plans = new Map(
    planServicesWithReruns(content).flatMap(({ process }) =>
      process ? [[process.service, { ...process, ...(date && { date }) }]] : [],
    ),
  );
  return {
    ...parsed,
    ...(plans.size === 0 ? {} : { services: [...plans.values()] }),
    build: (runSeed = seed, baseline, choice) =>
      buildWithBaseline(withRounds(content, choice), runSeed, baseline),
    baselineNeeds: findBaselineNeeds(content),
  };
}

/** @throws ScenarioError if the file is invalid */
export function parseScenario(text: string, fileName: string): ScenarioFile {
  return runner.parseScenario(text, fileName, TESTER_EXTENSION);
}
