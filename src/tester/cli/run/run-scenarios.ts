/** What `run` does with scenarios that need the tester: it measures baselines, replays findings of `race`, and runs programs. */

import { join } from 'node:path';
import { EXIT, type ExitStatus } from '../../../base/os/exit-status.ts';
import { runInMacrotask } from '../../../base/os/run-in-macrotask.ts';
import { type RunOne, type RunOptions, runAndPrint, runTestcases } from '../../../cli/run/run-testcases.ts';
import { runGuarded } from '../../../runner/open/internal-error.ts';
import { NODE_LOGS } from '../../../runner/open/run-folder.ts';
import type { Testcase } from '../../../runner/open/testcase.ts';
import { dropSnapshots } from '../../../runner/run/snapshots.ts';
import { CustomProtocolError } from '../../../systems/sandbox/custom-protocol-error.ts';
import { isTested } from '../is-tested.ts';
import { playAndPrint } from './print-tested-run.ts';

export async function runScenarios(testcases: readonly Testcase[], options: RunOptions): Promise<ExitStatus> {
  for (const { measureHere } of testcases)
    if (measureHere) await runInMacrotask(() => measureHere(options.outFolder));
  const searches = testcases.filter(
    ({ kind, build, seed }) => kind === 'scenario' && build(seed).race !== undefined,
  );
  const runs = testcases.filter((testcase) => !searches.includes(testcase));
  const raced =
    searches.length === 0 ? undefined : await (await import('../race/race.ts')).raceAll(searches, options);
  const statuses = [...(raced?.statuses ?? [])];
  if (raced === undefined || (runs.length > 0 && !raced.isStopped))
    statuses.push(await runTestcases(runs, options, runOne));
  return statuses.includes(EXIT.failed)
    ? EXIT.failed
    : (statuses.find((status) => status !== EXIT.ok) ?? EXIT.ok);
}

const runOne: RunOne = async (testcase, context) => {
  const { seed, command, folder, print } = context;
  const scenario = await runGuarded(command, () => testcase.build(seed));
  if (scenario.system === undefined)
    return runAndPrint(testcase, context, isTested(scenario) ? playAndPrint : undefined);
  const report = async (): Promise<void> => {
    if (!context.report) return;
    const { runAndWriteServicesReport: write } = await import(
      '../../services/report/write-services-report.ts'
    );
    print([`  report  ${await runGuarded(command, () => write(testcase, scenario, folder, command))}`]);
  };
  const result = await runAndPrint(testcase, { ...context, report: false }, playAndPrint).catch(
    async (error: unknown) => {
      if (!(error instanceof CustomProtocolError)) throw error;
      print([`  logs  ${context.trace ? folder : join(folder, NODE_LOGS)}`]);
      // The page of services also shows a run that an error has ended.
      await report();
      throw error;
    },
  );
  await report();
  dropSnapshots(scenario);
  return result;
};
