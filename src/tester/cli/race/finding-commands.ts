/** `explain`, `shrink`, `replay` and `play` for a finding of `race`. */

import { Budget } from '../../../base/os/budget.ts';
import { EXIT, EXIT_BY_VERDICT, type ExitStatus } from '../../../base/os/exit-status.ts';
import { badUsage } from '../../../base/os/user-error.ts';
import { chooseFolder, type ExplainOptions } from '../../../cli/explain/explain.ts';
import type { OpenedRun } from '../../../cli/open-run.ts';
import { err, out } from '../../../cli/output.ts';
import { choosePaint } from '../../../cli/paint.ts';
import type { PlayOptions } from '../../../cli/play/play-in-browser.ts';
import { ProgressLine } from '../../../cli/progress-line.ts';
import { checkKinds, printEvents, type ReplayOptions, refuseLook } from '../../../cli/replay/replay.ts';
import { chooseFile, type ShrinkCommandOptions, saveShrunk } from '../../../cli/shrink/shrink.ts';
import { formatMovedScenario } from '../../../runner/open/moved-scenario.ts';
import { formatRunCommand } from '../../../runner/open/run-command.ts';
import { PLAIN } from '../../../runner/report/terminal/paint.ts';
import { formatHeadline } from '../../../runner/report/terminal/run.ts';
import { formatLabeledRows } from '../../../runner/report/terminal/table.ts';
import { EventSelection } from '../../../runner/run/select-events.ts';
import { sanitize } from '../../../sim/trace/format/name.ts';
import { narrowScenario, toFileName, toRecording } from '../../race/finding-scenario.ts';
import { formatRaceFinding, formatScheduleSize } from '../../race/report/race.ts';
import { shrinkSchedule } from '../../race/shrink-schedule.ts';
import { describeServicesRun } from '../../services/report/describe-services-run.ts';
import { writeServicesReport } from '../../services/report/write-services-report.ts';
import { NO_CHANGES, playRecorded } from '../play/run-routes.ts';
import { findHost } from '../replay/replay-services.ts';
import { withFinding } from './with-finding.ts';

export async function explain(opened: OpenedRun, options: ExplainOptions): Promise<ExitStatus> {
  const { scenario, name } = opened;
  const paint = await choosePaint(options.color);
  if (options.futureCount)
    throw badUsage('a finding of race has a fixed schedule, and so no futures; leave out --futures');
  return withFinding(opened, { name: 'explain', paint, checker: options.checker }, ({ finding, record }) => {
    const command = formatRunCommand(opened, scenario.seed, 'explain');
    out.lines([
      formatHeadline(name, scenario.title, scenario.seed, paint),
      '',
      ...formatRaceFinding(finding, paint),
      '',
    ]);
    const reportPath = writeServicesReport(chooseFolder(opened, options), {
      testcase: opened,
      command,
      playCommand: formatRunCommand(opened, scenario.seed, 'play'),
      recording: toRecording(scenario, finding, record),
      traffic: record.traffic,
    });
    out.lines(
      formatLabeledRows(
        [
          ['key', sanitize(finding.key)],
          ['report', reportPath],
          ['reproduce', command],
        ],
        paint,
      ),
    );
    return EXIT_BY_VERDICT.broken;
  });
}

export function shrink(run: OpenedRun, options: ShrinkCommandOptions): Promise<ExitStatus> {
  const { checker, maxRuns, timeLimitMs } = options;
  const command = { name: 'shrink', paint: PLAIN, checker, statusIfPassed: EXIT.badInput } as const;
  return withFinding(run, command, async (found, reproduction) => {
    const file = chooseFile(options, toFileName(found.finding));
    out.line(`${run.name}  seed ${run.scenario.seed}: ${sanitize(found.finding.key)}`);
    const [budget, progress] = [new Budget(timeLimitMs), new ProgressLine(maxRuns)];
    const shrunk = await shrinkSchedule(
      found,
      (schedule) => reproduction.judge(schedule).finally(() => progress.step('schedules')),
      (runs) => runs >= maxRuns || budget.isSpent,
    );
    err.clearProgress();
    out.lines([
      `  from  ${formatScheduleSize(found.schedule)}`,
      `  to    ${formatScheduleSize(shrunk.schedule)}`,
      '',
    ]);
    const text = formatMovedScenario(narrowScenario(run.scenario, shrunk.finding), run.file, file);
    return saveShrunk({ ...shrunk, text }, file, options);
  });
}

export async function replay(run: OpenedRun, options: ReplayOptions): Promise<ExitStatus> {
  checkKinds(options);
  refuseLook(options, 'a finding of race');
  const paint = await choosePaint(options.color);
  return withFinding(run, { name: 'replay', paint }, async ({ finding, record, schedule }, reproduction) => {
    // It may have a second host.
    const { scenario } = toRecording(run.scenario, finding, record);
    const node = findHost(options.node, scenario);
    const selection = new EventSelection({ ...options, node, until: options.until ?? Infinity });
    const events = (await reproduction.listEvents(schedule)).filter((event) => selection.matches(event));
    await printEvents({ ...run, scenario }, events, undefined, paint);
    return EXIT.ok;
  });
}

export function play(run: OpenedRun, options: PlayOptions): Promise<ExitStatus> {
  if (options.changes.length > 0) throw badUsage(NO_CHANGES);
  return withFinding(run, { name: 'play', paint: PLAIN }, ({ finding, record }) =>
    playRecorded(
      run,
      options,
      describeServicesRun(toRecording(run.scenario, finding, record), run.file, record),
    ),
  );
}
