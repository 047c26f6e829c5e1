import type { FileExtension } from '../../../scenario/file/scenario-fields.ts';
import type { CustomProtocol } from '../../../scenario/protocol-program.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { readScenarioFile } from '../../open/parse/scenario-file.ts';
import { type ParsedTestcase, readTestcase } from '../../open/parse/testcase.ts';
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
  readonly buildMeasured: (attach: (scenario: Scenario) => Scenario) => Scenario | undefined;
}

/**
 * Builds the scenario to simulate: parses the request's testcase, applies its changes, and attaches the
 * custom protocol, if any.
 * @throws ScenarioError if the testcase or a change is invalid
 */
export function buildRequested(request: RunRequest, extension?: FileExtension, served?: Server): Scenario {
  const { seed, changes, protocol } = request;
  const { build, ownNode } = readRequested(request, extension);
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
  return changeScenario(served?.buildMeasured(addProgram) ?? addProgram(build(seed)), changes);
}

export function readRequested({ file, text }: RunRequest, extension?: FileExtension): ParsedTestcase {
  return readTestcase(text, file, () => readScenarioFile(text, file, extension));
}
