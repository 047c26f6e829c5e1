/** Kills a worker between the writes of a job, which must then be done once, however late. */

import { type RaceSchedule, withSteps } from '../../plan/race-schedule.ts';
import { isOnFile } from '../../services/traffic/files.ts';
import { type Row, subtract } from '../../services/traffic/stored-data.ts';
import { listLastingRows } from '../check/observation.ts';
import { isAccepted, isEffective, listClaimColumns, listRecoveryColumns } from '../jobs.ts';
import { listCommitPoints } from './cuts.ts';
import { hasVerbs } from './fair-steps.ts';
import { findLoneJob, findPosition, focusOnJob, type JobRun, listPlannedJobs } from './job-trial.ts';
import { PRIORITY, type Strategy, type TrialContext } from './strategy.ts';

/** Most leases have ended after the first. That of pg-boss takes 15 minutes, and its check two more. */
const SHORT_WAIT_MS = 120_000;
const LONG_WAIT_MS = 1_200_000;

export const JOB_CUTS: Strategy = {
  name: 'job-cut',
  kind: 'crash',
  plan: (requests) =>
    listPlannedJobs(requests).map(({ job: _, ...trial }) => ({ ...trial, priority: PRIORITY.table })),
  *search(cast, context) {
    const found = findLoneJob(cast, context);
    const { job } = found;
    const isOwed = job.isDelivered || listPendingRows(found, context).length > 0;
    const cuts = listCuts(found).slice(isOwed ? 0 : 1);
    // A timer must get its next turn.
    const untilMs = job.endMs + SHORT_WAIT_MS + (cast.actors[0]?.idleMs ?? 0);
    for (const [index, statement] of cuts.entries()) {
      const { verdict } = yield {
        schedule: killBefore(found, statement, untilMs),
        laterCount: cuts.length - index - 1,
      };
      if (verdict === 'wrong') break;
    }
    const claimed = listClaimColumns(job).join(', ');
    return {
      isTried: true,
      notes: [
        ...(claimed === '' ? [] : [`comparing what a job sets when it takes its row: ${claimed}`]),
        ...(isOwed || job.statements[0]?.isBackground
          ? []
          : ['losing a job that only a timer knows of, unless its request has stored it and answered 202']),
      ],
    };
  },
  expect(schedule, context) {
    const found = findLoneJob(schedule, context);
    const { job, run, lead, finish } = found;
    const untilMs = getEndMs(schedule);
    const pending = listPendingRows(found, context);
    // A start may also give such a job up, as long as it says so in its row.
    const isStuck = (missed: RaceSchedule): boolean =>
      pending.length > 0 && subtract(pending, listLastingRows(context.observe(missed))).length === 0;
    return {
      label: 'cut off',
      subject: focusOnJob(job, context),
      question: { kind: 'job-kill' },
      ignored: [...listClaimColumns(job), ...listRecoveryColumns(job, run)],
      references: [
        { label: 'done once', schedule: withSteps(lead, finish, { settle: 'short' }) },
        // A start and the time that passes may write too, and a timer may miss one turn.
        { schedule: withSteps(lead, finish, { restart: job.host }, { until: untilMs }, { settle: 'short' }) },
        ...listCuts(found)
          .slice(0, job.isDelivered || job.statements[0]?.isBackground ? 0 : 1)
          .map((statement) => ({ schedule: killBefore(found, statement, untilMs) }))
          .filter((missed) => !isStuck(missed.schedule)),
      ],
    };
  },
  confirm: (schedule) => ({
    ...schedule,
    steps: schedule.steps.with(-2, { until: getEndMs(schedule) + LONG_WAIT_MS - SHORT_WAIT_MS }),
  }),
  isFair: (schedule) =>
    hasVerbs(schedule, /^start until (stop )*kill restart until settle$/) &&
    getEndMs(schedule) >= LONG_WAIT_MS,
  formatTitle: (_, [name], run) =>
    `${name}, ${run?.killed ? `with ${run.killed.host} killed between its writes` : 'cut off'}`,
};

/** Returns the rows that a request has stored with a 202, and that a job without any poll then changes. */
function listPendingRows({ job, run, lead }: JobRun, { observe }: TrialContext): readonly Row[] {
  if (!isAccepted(run) || job.statements[0]?.isBackground) return [];
  return subtract(listLastingRows(observe(lead)), listLastingRows(run));
}

/** Returns the positions of the commits, up to the one that follows its work, which may tell the queue so. */
function listCuts(found: JobRun): readonly number[] {
  const { statements } = found.job;
  const all = statements.map((one) => ({ ...one, isBackground: false }));
  const commits = listCommitPoints(all).flatMap((commit) =>
    commit.expects === 'event' ? [] : [all.indexOf(commit)],
  );
  const [first, last] = [statements.findIndex(isEffective), statements.findLastIndex(isEffective)];
  const [before, within] = [
    commits.filter((index) => index < first),
    commits.filter((index) => index >= first && index <= last),
  ];
  const after = commits
    .filter((index) => index > last)
    .slice(0, statements[last]?.transaction === undefined ? 1 : 2);
  return [...before.slice(-1), ...within, ...after].map((index) => findPosition(found, index));
}

function killBefore({ lead, job, run }: JobRun, statement: number, untilMs: number): RaceSchedule {
  // A call on a file is only seen once it has been made.
  const isMade = run.statements.slice(statement, statement + 1).some(isOnFile);
  const previous = run.statements.findLastIndex(({ host }, index) => index < statement && host === job.host);
  return withSteps(
    lead,
    isMade && previous >= 0 ? { kill: 0, statement: previous } : { kill: 0, statement, unsent: true },
    { restart: job.host },
    { until: untilMs },
    { settle: 'short' },
  );
}

function getEndMs({ steps }: RaceSchedule): number {
  return steps.findLast((step) => 'until' in step)?.until ?? 0;
}
