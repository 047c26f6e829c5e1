/** Implements `--debug`, which opens a run of a solution of the course in a debugger. */

import { catchError } from '../base/lib/attempt.ts';
import { joinWithAnd } from '../base/lib/words.ts';
import { EXIT, type ExitStatus } from '../base/os/exit-status.ts';
import { badInput, badUsage } from '../base/os/user-error.ts';
import { err } from '../cli/output.ts';
import type { RunFlags } from '../cli/run/run-testcases.ts';
import { findTestcases } from '../runner/open/find.ts';
import type { Loader } from '../runner/open/load.ts';
import { CLASSIC_EXTENSIONS } from '../runner/open/parse/testcase.ts';
import { simulate } from '../runner/run/simulate.ts';
import { needsStore } from '../scenario/scenario.ts';
import { CustomProtocolError } from '../systems/sandbox/custom-protocol-error.ts';
import { buildSolution } from './solution/build.ts';
import { findDebugger, runDebugger } from './solution/debugger.ts';
import { findSolution, isSolution } from './solution/find-solution.ts';
import { listMissingFrameworkFiles } from './solution/own-framework.ts';
import { recordCommands } from './solution/solution-process.ts';

const FIRST_STEPS =
  'To stop at a line, type: b MP1Node.cpp:80. Then start with run; bt shows the stack, and p NAME a variable.';

/** `debug` is `network` for Orrery's network, or `framework` for the solution's own. */
export function debugSolution(flags: RunFlags, { loadTestcase }: Loader): ExitStatus {
  const { debug: place, paths, seed, protocol, loss, set } = flags;
  if (place !== 'network' && place !== 'framework')
    throw badUsage(`--debug is '${place}'; allowed: network or framework`);
  if (protocol === undefined || !isSolution(protocol))
    throw badUsage('--debug is for a solution of the course; pass its folder with --protocol');
  const [file, ...others] = findTestcases(paths, CLASSIC_EXTENSIONS);
  if (file === undefined || others.length > 0) throw badUsage('--debug opens one run; name one testcase');
  findDebugger();
  const testcase = loadTestcase(file, flags);
  if (place === 'framework' && (testcase.kind !== 'classic' || (loss ?? set) !== undefined))
    throw badUsage('the own framework plays only a .conf file, without --loss or --set; use --debug network');
  const scenario = testcase.build(seed ?? testcase.seed);
  const { membership, store } = findSolution(protocol);
  const folder = (needsStore(scenario) ? store : (membership ?? store)) ?? protocol;
  const missing = place === 'framework' ? listMissingFrameworkFiles(folder) : [];
  if (missing.length > 0)
    throw badInput(`${folder} lacks the framework's ${joinWithAnd(missing)}; use --debug network`);
  const program = buildSolution(folder, place === 'network' ? 'hosted' : 'framework', 'variables');
  const play = (): void => void catchError(CustomProtocolError, () => simulate(scenario, {}));
  const commands = place === 'network' ? recordCommands(play) : undefined;
  err.line(FIRST_STEPS);
  runDebugger(program, scenario, commands);
  return EXIT.ok;
}
