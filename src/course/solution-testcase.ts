/** Loads a testcase whose `--protocol` is the folder of a solution. */

import { basename } from 'node:path';
import { joinWithOr } from '../base/lib/words.ts';
import { badInput, badUsage } from '../base/os/user-error.ts';
import type { LoaderParts } from '../runner/open/load.ts';
import { withOwnNode } from '../runner/open/own-node-testcase.ts';
import type { Testcase, TestcaseText } from '../runner/open/testcase.ts';
import { prepareVariedTestcase } from '../runner/open/varied-testcase.ts';
import { getVariation, SCENARIO_NAMES } from '../runner/run/variation.ts';
import { SOLUTION_VERBS } from '../scenario/own-node.ts';
import { needsStore } from '../scenario/scenario.ts';
import { listWrites } from '../sim/workloads/workload-plan.ts';
import { buildSolution } from './solution/build.ts';
import { findSolution, isSolution } from './solution/find-solution.ts';
import { PACKET_KINDS } from './solution/packets.ts';
import { createSolutionProgram } from './solution/solution-run.ts';

/** The framework logs the ID of a node as a signed byte. */
const MAX_SOLUTION_NODES = 127;

export const COURSE_PARTS: LoaderParts = { prepareNode: prepareSolutionTestcase };

function prepareSolutionTestcase(source: TestcaseText, path: string): Testcase | undefined {
  if (!isSolution(path)) return undefined;
  const { file, set = {} } = source;
  const setting = Object.keys(set).find((name) => !SCENARIO_NAMES.includes(name));
  if (setting !== undefined)
    throw badUsage(`--set ${setting}: edit the solution instead, or choose ${joinWithOr(SCENARIO_NAMES)}`);
  const plain = prepareVariedTestcase(source);
  const scenario = plain.build(plain.seed);
  if (scenario.hosts.length > MAX_SOLUTION_NODES)
    throw badUsage(
      `${file} has ${scenario.hosts.length} nodes; allowed for a solution: ${MAX_SOLUTION_NODES}`,
    );
  const verb = [
    ...listWrites(scenario.workload?.kind),
    ...scenario.acts.flatMap((act) => (act.kind === 'request' ? act.operation.kind : [])),
  ].find((kind) => !SOLUTION_VERBS.includes(kind));
  if (verb !== undefined)
    throw badInput(
      `${file} sends ${verb}, which a solution lacks; allowed: ${joinWithOr(SOLUTION_VERBS)}, or a workload with kind: crud`,
    );
  const { membership, store } = findSolution(path);
  const folder = needsStore(scenario) ? store : (membership ?? store);
  if (folder === undefined)
    throw badInput(
      `${path} has no MP2Node.cpp, which ${file} needs; run a testcase such as singlefailure.conf`,
    );
  const executable = buildSolution(folder, 'hosted');
  const ownNode = { settings: {}, isSolution: true, packetKinds: PACKET_KINDS };
  const protocol = { file: path, program: createSolutionProgram(executable), ownNode };
  return {
    ...plain,
    ...getVariation(source),
    // The name of the executable changes with its sources.
    source: { ...source, program: basename(executable) },
    build: (seed) => withOwnNode(plain.build(seed), protocol, { file, isShipped: false }, []),
  };
}
