import { catchError } from '../../base/lib/attempt.ts';
import { InternalError } from '../../runner/open/internal-error.ts';
import { formatRunCommand } from '../../runner/open/run-command.ts';
import type { Testcase } from '../../runner/open/testcase.ts';
import { simulate } from '../../runner/run/simulate.ts';
import { hasNodeProcesses } from '../../scenario/protocol-program.ts';
import { CustomProtocolError } from '../../systems/sandbox/custom-protocol-error.ts';
import { err } from '../output.ts';

export function warnIfUnrepeatable(testcases: readonly Testcase[], seed: number): void {
  const warning = describeUnrepeatable(testcases, seed);
  if (warning !== undefined) err.line(`warning: ${warning}`);
}

/** Plays one run twice if the nodes are processes, since nothing keeps those from the real clock and real randomness. */
export function describeUnrepeatable(testcases: readonly Testcase[], seed: number): string | undefined {
  // `read` has joins, crashes, timeouts and repairs, so it runs most of a node's code.
  const testcase = testcases.find(({ name }) => name === 'read') ?? testcases[0];
  if (testcase?.protocol === undefined || !hasNodeProcesses(testcase.build(seed).protocol)) return undefined;
  const command = formatRunCommand(testcase, seed, 'verify');
  const play = (): string | Error =>
    InternalError.guard(command, () =>
      catchError(CustomProtocolError, () => `${simulate(testcase.build(seed)).digest}`),
    );
  const first = play();
  // The grade reports an error anyway, and an endless loop would cost seconds again.
  if (first instanceof Error || play() === first) return undefined;
  return `two runs of one seed differ, so this grade may not repeat; take the time and all randomness from Orrery. To find the difference: ${command}`;
}
