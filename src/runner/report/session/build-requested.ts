import type { CustomProtocol } from '../../../scenario/protocol-program.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { Baseline } from '../../../tester/plan/baseline.ts';
import type { BaselineNeeds } from '../../../tester/scenario/expand/baseline.ts';
import { type ParsedScenarioFile, readScenarioFile } from '../../../tester/scenario/read.ts';
import { readTestcase } from '../../open/parse/testcase.ts';
import { changeScenario } from '../recording/change-scenario.ts';
import type { RunRequest } from './simulator.ts';

/** What only `orrery play` can give a run: its code, and the measuring of its baseline, which runs that code. */
interface Server {
  readonly protocol: CustomProtocol | undefined;
  /**
   * Builds the requested testcase as the terminal does with `--protocol`. Returns undefined unless it serves that node.
   * @param isInText whether the testcase names the node, and so has its settings
   */
  readonly buildWithNode: (file: string | undefined, isInText: boolean) => Scenario | undefined;
  readonly measure: (build: (seed: number) => Scenario, needs: BaselineNeeds) => Baseline;
}

/**
 * Builds the scenario to simulate: parses the request's testcase, applies its changes, and attaches the
 * custom protocol, if any.
 * @throws ScenarioError if the testcase or a change is invalid
 */
export function buildRequested(
  { file, text, seed, changes, protocol }: RunRequest,
  served?: Server,
): Scenario {
  const { build, baselineNeeds, ownNode }: ParsedScenarioFile = readTestcase(text, file, readScenarioFile);
  const nodeFile = protocol ?? ownNode?.file;
  const withNode = served?.buildWithNode(nodeFile, ownNode !== undefined);
  if (withNode !== undefined) return changeScenario(withNode, changes);
  // Without its code, a scenario fails to run, and says how to load it.
  const addProgram = (scenario: Scenario): Scenario => {
    const named = scenario.protocol ?? (nodeFile === undefined ? undefined : { file: nodeFile });
    if (named === undefined) return scenario;
    const program = served?.protocol?.file === named.file ? served.protocol.program : undefined;
    return { ...scenario, protocol: { ...named, ...(program && { program }) } };
  };
  const baseline = baselineNeeds && served?.measure((runSeed) => addProgram(build(runSeed)), baselineNeeds);
  return changeScenario(addProgram(build(seed, baseline)), changes);
}
