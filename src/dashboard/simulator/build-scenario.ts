import { changeScenario } from '../../explore/recorded/change-scenario.ts';
import { readScenarioFile } from '../../scenario/file/read.ts';
import { readTestcase } from '../../scenario/read.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { addProgram } from './fetch-protocol.ts';
import type { RunRequest } from './simulator.ts';

/** Parses the testcase of a request and applies its changes. @throws ScenarioError at the first error */
export function buildScenario({ file, text, seed, changes }: RunRequest): Scenario {
  return addProgram(changeScenario(readTestcase(text, file, readScenarioFile).build(seed), changes));
}
