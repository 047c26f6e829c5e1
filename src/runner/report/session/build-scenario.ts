import type { CustomProtocol } from '../../../sim/scenario/protocol-program.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { BASELINE_SEED, measureBaseline } from '../../baseline/measure-baseline.ts';
import { readScenarioFile } from '../../open/parse/scenario-file.ts';
import { readTestcase } from '../../open/parse/testcase.ts';
import { changeScenario } from '../recording/change-scenario.ts';
import type { RunRequest } from './simulator.ts';

/**
 * Builds the scenario to simulate: parses the request's testcase, applies its changes, and attaches the
 * custom protocol, if any.
 * @throws ScenarioError if the testcase or a change is invalid
 */
export function buildScenario(
  { file, text, seed, changes, protocol }: RunRequest,
  loaded?: CustomProtocol,
): Scenario {
  // Without its code, a scenario fails to run, and says how to load it.
  const addProgram = (scenario: Scenario): Scenario => {
    const named = scenario.protocol ?? (protocol === undefined ? undefined : { file: protocol });
    if (named === undefined) return scenario;
    const { program, ownNode }: Partial<CustomProtocol> = loaded?.file === named.file ? loaded : {};
    return { ...scenario, protocol: { ...named, ...(program && { program }), ...(ownNode && { ownNode }) } };
  };
  const { build, baselineNeeds } = readTestcase(text, file, readScenarioFile);
  const scenario = build(
    seed,
    baselineNeeds && measureBaseline(addProgram(build(BASELINE_SEED)), baselineNeeds),
  );
  return addProgram(changeScenario(scenario, changes));
}
