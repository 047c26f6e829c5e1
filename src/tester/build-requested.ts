import { readTestcase } from '../runner/open/parse/testcase.ts';
import { changeScenario } from '../runner/report/recording/change-scenario.ts';
import type { RunRequest } from '../runner/report/session/simulator.ts';
import type { Baseline } from '../sim/scenario/baseline.ts';
import type { BaselineNeeds } from '../sim/scenario/expand/baseline.ts';
import type { CustomProtocol } from '../sim/scenario/protocol-program.ts';
import type { Scenario } from '../sim/scenario/scenario.ts';
import { readScenarioFile } from './scenario/read.ts';

/**
 * Builds the scenario that the player asks for: parses the request's testcase, attaches the custom protocol, if any, and
 * applies the changes. Only `orrery play` has the code, and can measure a baseline, which runs that code.
 * @throws ScenarioError if the testcase or a change is invalid
 */
export function buildRequested(
  { file, text, seed, changes, protocol }: RunRequest,
  loaded?: CustomProtocol,
  measure?: (build: (seed: number) => Scenario, needs: BaselineNeeds) => Baseline,
): Scenario {
  // Without its code, a scenario fails to run, and says how to load it.
  const addProgram = (scenario: Scenario): Scenario => {
    const named = scenario.protocol ?? (protocol === undefined ? undefined : { file: protocol });
    if (named === undefined) return scenario;
    const { program, ownNode }: Partial<CustomProtocol> = loaded?.file === named.file ? loaded : {};
    return { ...scenario, protocol: { ...named, ...(program && { program }), ...(ownNode && { ownNode }) } };
  };
  const { build, baselineNeeds } = readTestcase(text, file, readScenarioFile);
  const baseline = baselineNeeds && measure?.((runSeed) => addProgram(build(runSeed)), baselineNeeds);
  return changeScenario(addProgram(build(seed, baseline)), changes);
}
