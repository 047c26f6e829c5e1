import { BASELINE_SEED, measureBaseline } from '../../runner/baseline/measure-baseline.ts';
import { readScenarioFile } from '../../runner/open/parse/scenario-file.ts';
import { readTestcase } from '../../runner/open/parse/testcase.ts';
import { changeScenario } from '../../runner/report/recording/change-scenario.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { addProgram } from './fetch-protocol.ts';
import type { RunRequest } from './simulator.ts';

/**
 * Builds the scenario to simulate: parses the request's testcase, applies its changes, and attaches the
 * custom protocol, if any.
 * @throws ScenarioError if the testcase or a change is invalid
 */
export function buildScenario({ file, text, seed, changes, protocol }: RunRequest): Scenario {
  const { build, baselineNeeds } = readTestcase(text, file, readScenarioFile);
  const scenario = build(
    seed,
    baselineNeeds && measureBaseline(addProgram(build(BASELINE_SEED)), baselineNeeds),
  );
  return addProgram(changeScenario(scenario, changes), protocol);
}
