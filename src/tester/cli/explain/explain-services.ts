/** Implements `explain` for services, whose failing run is shrunk or cut before it is told. */

import { join } from 'node:path';
import { formatCount } from '../../../base/lib/words.ts';
import { EXIT_BY_VERDICT, type ExitStatus } from '../../../base/os/exit-status.ts';
import { runInMacrotask } from '../../../base/os/run-in-macrotask.ts';
import {
  chooseFolder,
  type ExplainOptions,
  findCheckerResult,
  formatNoFailure,
  listLastRows,
  printErrors,
  printOdds,
} from '../../../cli/explain/explain.ts';
import { planFutures } from '../../../cli/explain/plan-futures.ts';
import { type OpenedRun, warnIfRunDiffers } from '../../../cli/open-run.ts';
import { out } from '../../../cli/output.ts';
import { choosePaint } from '../../../cli/paint.ts';
import { identifyRow, replayLoss } from '../../../runner/explain/identity/failures.ts';
import { chooseRowToExplain, type Recording, recordRun } from '../../../runner/explain/recording.ts';
import { explainFailure } from '../../../runner/explain/story.ts';
import { InternalError } from '../../../runner/open/internal-error.ts';
import { formatRunCommand } from '../../../runner/open/run-command.ts';
import type { OddsEstimate } from '../../../runner/report/pages/write-report.ts';
import type { Paint } from '../../../runner/report/terminal/paint.ts';
import { formatHeadline } from '../../../runner/report/terminal/run.ts';
import { formatLabeledRows, type LabeledRow } from '../../../runner/report/terminal/table.ts';
import { createWording } from '../../../runner/run/create-wording.ts';
import { runAndJudge } from '../../../runner/run/judge-run.ts';
import { getScenarioVerdict } from '../../../runner/run/verdict.ts';
import { withRowFirst } from '../../../runner/search/accepted/choose-failure.ts';
import { CustomProtocolError } from '../../../systems/sandbox/custom-protocol-error.ts';
import { isOfCluster } from '../../services/explain/trail/tell-cluster.ts';
import { formatServicesStory } from '../../services/report/format-story.ts';
import { formatLastTraffic } from '../../services/report/traffic-story.ts';
import {
  runAndWriteServicesReport,
  writeServicesReport,
} from '../../services/report/write-services-report.ts';
import { formatSaveCommand } from '../replay/find-step.ts';
import { explainCluster, type FailedRun, type ToldRun } from './explain-cluster.ts';
import { formatExitStack } from './print-stacks.ts';
import { saveScenario, saveShrunk } from './save-shorter-run.ts';

const SHRINK_MS = 10_000;

export async function explainServices(opened: OpenedRun, options: ExplainOptions): Promise<ExitStatus> {
  const paint = await choosePaint(options.color);
  return runInMacrotask(() => explainAndWriteReport(opened, options, paint));
}

function explainAndWriteReport(opened: OpenedRun, options: ExplainOptions, paint: Paint): ExitStatus {
  const { scenario, name, file } = opened;
  const command = formatRunCommand(opened, scenario.seed, 'explain');
  const folder = chooseFolder(opened, options);
  const { recording, original, shrunkFile } = InternalError.guard(command, () =>
    recordOrPrintError(opened, folder, options, paint),
  );
  const chosen = findCheckerResult(
    recording,
    options.checker ?? chooseRowToExplain(original.judged)?.checker,
  );
  out.line(formatHeadline(name, scenario.title, scenario.seed, paint));
  warnIfRunDiffers(opened, original.digest);
  const witness = chosen?.witness;
  const explanation =
    chosen &&
    witness &&
    InternalError.guard(command, () =>
      printExplanation(file, { recording, row: chosen, witness }, options, paint),
    );
  if (explanation === undefined) out.lines(formatNoFailure(opened, original, options));
  const {
    recording: told = recording,
    row = chosen,
    story,
    estimate,
  }: Partial<Explanation> = explanation ?? {};
  const cutFile = told === recording ? undefined : saveScenario(opened, join(folder, 'cut.yaml'), told);
  const toldFile = shrunkFile ?? cutFile;
  const reportPath = writeServicesReport(folder, {
    testcase: opened,
    command,
    playCommand: formatRunCommand(toldFile ?? opened, scenario.seed, 'play'),
    recording: row ? withRowFirst(told, row) : told,
    ...(story && { story, estimate }),
  });
  const isDefault =
    chosen === chooseRowToExplain(recording.judged) && row === chooseRowToExplain(told.judged);
  const checkerFlag = isDefault ? '' : ` --checker ${options.checker ?? chosen?.checker}`;
  const rows: LabeledRow[] = toldFile
    ? [[cutFile ? 'cut' : 'shrunk', `${toldFile}, the run shown above`]]
    : [];
  // `grade` has already cut such a finding, so shrinking it seldom pays.
  const isShort = options.timeMs === undefined && scenario.finding?.row && scenario.finding.unshrunk;
  if (explanation && isShort) rows.push(['shrink', `${command}${checkerFlag} --time 2m`]);
  else if (explanation)
    rows.push(...InternalError.guard(command, () => shrinkCluster(opened, folder, explanation, options)));
  const saveCommand = story && formatSaveCommand(toldFile ?? file, scenario.seed, story);
  if (saveCommand) rows.push(['inspect', saveCommand + checkerFlag]);
  out.lines([
    '',
    ...formatLabeledRows([...rows, ...listLastRows(reportPath, command + checkerFlag, options)], paint),
  ]);
  return EXIT_BY_VERDICT[getScenarioVerdict(original.judged, original.points)];
}

function recordOrPrintError(
  opened: OpenedRun,
  folder: string,
  options: ExplainOptions,
  paint: Paint,
): RunToExplain {
  const { scenario, name, file } = opened;
  try {
    return printErrors(
      opened,
      paint,
      () => recordRunToExplain(opened, folder, options),
      (problem, error) => [
        `  a service ${problem}`,
        ...formatLastTraffic(scenario, paint),
        ...formatExitStack(file, scenario, error),
      ],
    );
  } catch (error) {
    if (!(error instanceof CustomProtocolError)) throw error;
    const command = formatRunCommand(file, scenario.seed, 'explain');
    out.line(
      `  ${paint.faint('report')}  ${runAndWriteServicesReport({ name, file }, scenario, folder, command)}`,
    );
    throw error;
  }
}

interface RunToExplain {
  readonly recording: Recording;
  /** The run that was asked for. */
  readonly original: Pick<Recording, 'judged' | 'points' | 'digest'>;
  /** Set if `recording` is of a smaller scenario, which was saved there. */
  readonly shrunkFile?: string;
}

/**
 * Records the run. If it fails, it records the smallest run found in time that fails in the same way, except
 * for a cluster, whose runs are slow and whose evidence is printed at once.
 */
function recordRunToExplain(
  opened: OpenedRun,
  folder: string,
  { checker, timeMs = SHRINK_MS }: ExplainOptions,
): RunToExplain {
  const { scenario } = opened;
  const isShrunk = timeMs > 0;
  const recording = !isShrunk || scenario.workload?.target !== undefined ? recordRun(scenario) : undefined;
  const original = recording ?? runAndJudge(scenario);
  const row = findCheckerResult(original, checker);
  const knownFailure =
    isShrunk &&
    row?.witness &&
    !isOfCluster(scenario, row) &&
    identifyRow(scenario, row, recording ?? replayLoss(scenario, row));
  const shrunk = knownFailure && saveShrunk(opened, folder, original.scenario, knownFailure, timeMs);
  return shrunk
    ? { recording: recordRun(shrunk.scenario), original, shrunkFile: shrunk.file }
    : { recording: recording ?? recordRun(scenario), original };
}

/** A cluster is shrunk only after its evidence. Returns the row that names the shrunk run, if there is one. */
function shrinkCluster(
  opened: OpenedRun,
  folder: string,
  { recording, row }: FailedRun,
  { timeMs = SHRINK_MS }: ExplainOptions,
): readonly LabeledRow[] {
  if (timeMs === 0 || !isOfCluster(recording.scenario, row)) return [];
  const knownFailure = identifyRow(recording.scenario, row, recording);
  const shrunk = saveShrunk(opened, folder, recording.scenario, knownFailure, timeMs);
  return shrunk
    ? [['shrunk', `${shrunk.file}, which fails with ${formatCount(shrunk.size.faults, 'fault')}`]]
    : [];
}

type Explanation = ToldRun & { readonly estimate: OddsEstimate | undefined };

/** Prints the story of a failure (the events that led to it) and its odds, and returns both with their run. */
function printExplanation(
  file: string,
  failed: FailedRun,
  { futureCount, timeMs }: ExplainOptions,
  paint: Paint,
): Explanation {
  const { recording, row, witness } = failed;
  const hasCluster = isOfCluster(recording.scenario, row);
  const told = hasCluster
    ? explainCluster(file, failed, timeMs, paint)
    : { ...failed, story: explainFailure(recording, row, witness) };
  if (!hasCluster) out.lines(formatServicesStory(told.story, paint, createWording(recording.scenario)));
  const { remark, ...plan } = planFutures(futureCount, told.recording.events.length, true);
  const estimate = printOdds(told, { ...plan, ...(!hasCluster && { remark }) }, paint);
  return { ...told, estimate: estimate && { ...estimate, remark } };
}
