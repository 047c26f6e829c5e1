import { join } from 'node:path';
import { toPlainText } from '../../../base/lib/terminal-codes.ts';
import { writeFile } from '../../../base/os/make-folder.ts';
import { maskText } from '../../../base/os/secrets.ts';
import { formatPassedFinding } from '../../../cli/format-passed-finding.ts';
import { err } from '../../../cli/output.ts';
import { copyLogs } from '../../../cli/run/copy-logs.ts';
import { type FinishedRun, RUN_FORMATTERS } from '../../../cli/run/run-formatter.ts';
import { createActFormatter, type PrintedRun, RunPrinter } from '../../../cli/run/run-printer.ts';
import type { RunContext } from '../../../cli/run/run-testcases.ts';
import { NODE_LOGS, OUTPUT_FILE } from '../../../runner/open/run-folder.ts';
import type { PlanResult } from '../../../runner/open/run-plan.ts';
import { runTestcase } from '../../../runner/open/run-testcase.ts';
import { hasClassicLogs, type Testcase } from '../../../runner/open/testcase.ts';
import { fitSections } from '../../../runner/report/terminal/fit-sections.ts';
import type { Played } from '../../../runner/run/improviser.ts';
import { isService } from '../../../runner/run/scenario-kind.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { RareEvent } from '../../../sim/trace/event.ts';
import { findScripts } from '../../plan/scenario.ts';
import { adviseOnMemory, formatBaseline } from '../../services/report/baseline.ts';
import { listGaps, recommendFaults } from '../../services/report/gaps.ts';
import { rescueLogs } from '../../services/report/rescue-logs.ts';
import { formatFailedRun } from './format-failed-run.ts';
import { RunProgress } from './run-progress.ts';

const MAX_FAILURE_LINES = 60;

/** Runs a scenario of the tester, and prints its acts, its result and the story of its failure. */
export function playAndPrint(testcase: Testcase, context: RunContext): PrintedRun {
  const { seed, command, folder, quiet, print, paint } = context;
  const scenario = testcase.build(seed);
  // The `why` of a finding is its violation, which the run reports itself.
  const printer = new RunPrinter(
    testcase,
    scenario.finding ? { ...scenario, why: '' } : scenario,
    print,
    paint,
  );
  const head = printer.printHead(formatBaseline(scenario));
  // The acts of a cluster wait for the verdict, since a failure needs most of the screen.
  const isCluster = scenario.workload?.target !== undefined && scenario.recoveryTicks !== undefined;
  const heldActs: string[] = [];
  let result: PlanResult;
  try {
    result = play(testcase, scenario, context, (lines) => {
      if (isCluster) return void heldActs.push(...lines);
      if (lines.length > 0) err.clearProgress();
      print(lines);
    });
  } catch (error) {
    print(heldActs);
    throw error;
  }
  const failed = result.rows.flatMap(({ checker, met, witness }) => (witness && !met ? [checker] : []));
  const notes =
    result.verdict === 'holds'
      ? [...recommendFaults(scenario), ...listGaps(scenario, result.tested)]
      : adviseOnMemory(scenario, failed, result.tested);
  const copiedLogs = hasClassicLogs(testcase) ? copyLogs(folder) : [];
  const run = { scenario, result, folder, copiedLogs, command, notes };
  const hasStory = failed.length > 0 && !quiet && scenario.system !== undefined;
  if (hasStory && isCluster) return printOnOneScreen(testcase, run, [head, heldActs], context);
  print(heldActs);
  const summary = printer.printResult(run);
  if (hasStory) {
    const { story, evidence = [], footer } = formatFailedRun(testcase, scenario, result.judged, paint);
    print([...story, ...evidence, ...footer]);
  } else if (result.verdict !== 'broken')
    print(formatPassedFinding(testcase.file, scenario, `${result.digest}`));
  return summary;
}

function play(
  testcase: Testcase,
  scenario: Scenario,
  { folder, trace: isTraced, paint }: RunContext,
  printActs: RunContext['print'],
): PlanResult {
  const formatter = createActFormatter(scenario, paint);
  // The details of a fault are in its act, which a script chooses only during the run.
  const heldEvents: RareEvent[] | undefined = findScripts(scenario) && [];
  const onPlayed = (played: Played): void => {
    const late = createActFormatter(played.scenario, paint);
    printActs([...(heldEvents ?? []).flatMap((event) => late.add(event)), ...late.end()]);
  };
  const result = rescueLogs(scenario, join(folder, NODE_LOGS), (log) => {
    const onRareEvent = (event: RareEvent): void => {
      log?.(event);
      if (heldEvents && event.kind === 'noted' && event.note.kind === 'said') return;
      if (heldEvents) return void heldEvents.push(event);
      // Maelstrom's built-in services run from the first tick to the last, so there is nothing to tell.
      if (!('node' in event && isService(event.node, scenario))) printActs(formatter.add(event));
    };
    const plan = { testcase, scenario, folder, isTraced, onRareEvent, onPlayed };
    return new RunProgress(scenario.endTick).showDuring(() => runTestcase(plan));
  });
  printActs(formatter.end());
  return result;
}

/** A file has the rest of the failure. */
function printOnOneScreen(
  testcase: Testcase,
  run: FinishedRun & { readonly result: PlanResult },
  [head, acts]: readonly [readonly string[], readonly string[]],
  { print, paint }: RunContext,
): PrintedRun {
  const { formatResult, formatScore } = RUN_FORMATTERS.scenario;
  const {
    story,
    evidence = [],
    footer,
    told,
  } = formatFailedRun(testcase, run.scenario, run.result.judged, paint);
  const path = join(run.folder, OUTPUT_FILE);
  const all = [...head, ...acts, ...formatResult(run, paint), ...story, ...evidence, ...footer];
  writeFile(
    path,
    `${all.map((line) => maskText(toPlainText(line))).join('\n')}\n`,
    'choose another folder with --out DIR',
  );
  const result = formatResult({ ...run, told }, paint);
  const maxLines = MAX_FAILURE_LINES - head.length;
  print(
    fitSections(
      [acts, result, story, evidence, footer],
      [acts, evidence, story, result, footer],
      maxLines,
      path,
    ),
  );
  return { ...run.result, score: formatScore(run.result) };
}
