import type { Baseline } from '../../../sim/scenario/baseline.ts';
import type { BaselineNeeds } from '../../../sim/scenario/expand/baseline.ts';
import type { CustomProtocol } from '../../../sim/scenario/protocol-program.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { readScenarioFile } from '../../open/parse/scenario-file.ts';
import { readTestcase } from '../../open/parse/testcase.ts';
import { changeScenario } from '../recording/change-scenario.ts';
import type { RunRequest } from './simulator.ts';

/** What only `orrery play` can give a run: its code, and the measuring of its baseline, which runs that code. */
export interface ServedCode {
  readonly protocol: CustomProtocol | undefined;
  readonly measure: (build: (seed: number) => Scenario, needs: BaselineNeeds) => Baseline;
}

/**
 * Builds the scenario to simulate: parses the request's testcase, applies its changes, and attaches the
 * custom protocol, if any.
 * @throws ScenarioError if the testcase or a change is invalid
 */
export function buildScenario(
  { file, text, seed, changes, protocol }: RunRequest,
  served?: ServedCode,
): Scenario {
  const loaded = served?.protocol;
  // Without its code, a scenario fails to run, and says how to load it.
  const addProgram = (scenario: Scenario): Scenario => {
    const named = scenario.protocol ?? (protocol === undefined ? undefined : { file: protocol });
    if (named === undefined) return scenario;
    const { program, ownNode }: Partial<CustomProtocol> = loaded?.file === named.file ? loaded : {};
    return { ...scenario, protocol: { ...named, ...(program && { program }), ...(ownNode && { ownNode }) } };
  };
  const { build, baselineNeeds } = readTestcase(text, file, readScenarioFile);
  const baseline = baselineNeeds && served?.measure((runSeed) => addProgram(build(runSeed)), baselineNeeds);
  return changeScenario(addProgram(build(seed, baseline)), changes);
}
