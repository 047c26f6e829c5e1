/** Has a flow written for a new scenario, and takes the project's own tests instead if they reach more. */

import { stringify } from 'yaml';
import { EXIT, type ExitStatus } from '../../../base/os/exit-status.ts';
import { applicationCommand } from '../../../base/os/home.ts';
import { runInMacrotask } from '../../../base/os/run-in-macrotask.ts';
import { UserError } from '../../../base/os/user-error.ts';
import { out } from '../../../cli/output.ts';
import { isUserError } from '../../../runner/open/internal-error.ts';
import type { DraftedScenario } from '../../init/entry.ts';
import { isWriting } from '../../race/flow/description.ts';
import { measureFlow } from '../../race/flow/flow-coverage.ts';
import { UntestableError } from '../../race/play/flow.ts';
import { writeFlow } from '../flow/flow.ts';
import { listRequestsOfTests, TESTS_BUDGET_SECONDS } from './run-tests.ts';
import { FILE, writeScenario } from './scenario-file.ts';

type Application = Pick<DraftedScenario, 'client' | 'apiTests' | 'testsText'>;

interface ChosenFlow {
  /** The new text of the scenario, if the tests become its client. */
  readonly text?: string;
  readonly nextSteps: readonly string[];
}

/** The last step for an application that starts, and whose scenario is saved. */
export async function finishApplication(application: Application): Promise<ExitStatus> {
  const { client, apiTests } = application;
  const chosen = await chooseFlow(FILE, application);
  if (chosen?.text !== undefined) writeScenario(chosen.text);
  out.lines(
    chosen?.nextSteps ?? [
      'It starts. Nothing else has been tested yet. Next:',
      `  write requests to ${client.url} into flow.sh, and give ${client.name} the command: sh flow.sh`,
      ...(apiTests === undefined
        ? []
        : [`  or make ${apiTests} the flow, with the client in the file's last comment`]),
      `  ${applicationCommand()} ${FILE}`,
    ],
  );
  return EXIT.ok;
}

/** Returns undefined if there is no flow. The scenario is of use without one too. */
async function chooseFlow(
  file: string,
  { apiTests, testsText }: Application,
): Promise<ChosenFlow | undefined> {
  const written = await unlessFailing(`${applicationCommand()} flow has written nothing`, () =>
    writeFlow(file, {}, { isReplaceable: true }),
  );
  if (written === undefined) return undefined;
  if (written.isInterrupted)
    throw new UserError(EXIT.undecided, `interrupted; to go on, run ${applicationCommand()} flow`);
  const { description, source, reachedCount } = written;
  const own = reachedCount > 0 ? written : undefined;
  if (apiTests === undefined || reachedCount === description.operations.filter(isWriting).length) return own;
  out.line(`Running ${apiTests}, which may reach more, for at most ${TESTS_BUDGET_SECONDS} s.`);
  const startedAt = performance.now();
  const progress = {
    getSeconds: () => (performance.now() - startedAt) / 1000,
    print: (line: string) => out.line(line),
  };
  const requests = await unlessFailing('The tests cannot be the flow', () =>
    runInMacrotask(() => listRequestsOfTests(file, testsText, progress)),
  );
  if (requests === undefined) return own;
  const { knownWriterCount, lacking } = measureFlow(description, requests);
  const testedCount = knownWriterCount - lacking.length;
  out.line(`The tests reach ${testedCount} of those operations.`);
  if (testedCount <= reachedCount) return own;
  return {
    text: testsText + stringify({ race: { openapi: source } }),
    nextSteps: [`They are now the client of ${file}. Next:`, `  ${applicationCommand()} race`],
  };
}

async function unlessFailing<Result>(
  consequence: string,
  work: () => Promise<Result>,
): Promise<Result | undefined> {
  try {
    return await work();
  } catch (error) {
    if (!isUserError(error) && !(error instanceof UntestableError)) throw error;
    out.line(
      `${consequence}: ${error instanceof UntestableError ? error.message.split('\n')[0] : error.message}`,
    );
    return undefined;
  }
}
