/** Holds a job while a request runs. The outcome must be that of one after the other. */

import { type RaceSchedule, type RaceStep, withSteps } from '../../plan/race-schedule.ts';
import { actsOn } from '../../services/traffic/units.ts';
import { mayConflict } from '../check/observation.ts';
import { listAssigned, listClaimColumns } from '../jobs.ts';
import { shareRow } from '../rows.ts';
import { hasShortWaits, hasVerbs } from './fair-steps.ts';
import { getHoldMs } from './hold.ts';
import { listLikelyPoints, listPoints } from './hold-points.ts';
import { findLoneJob, findPosition, focusOnJob, type JobRun, listPlannedJobs } from './job-trial.ts';
import { endLike, PRIORITY, type Strategy, type TrialContext, waitLong } from './strategy.ts';

export const JOB_PAIRS: Strategy = {
  name: 'job-pair',
  kind: 'race',
  plan: (requests) =>
    listPlannedJobs(requests).flatMap(({ from, actors, job }) =>
      requests
        .filter(({ isWriter, tables }) => isWriter && mayConflict(tables, job.tables))
        .map(({ index: request, rows }) => ({
          priority: shareRow(rows, job.rows) ? PRIORITY.row : PRIORITY.table,
          from,
          actors: [...actors, { request }],
        })),
    ),
  *search(cast, context) {
    const found = findLoneJob(cast, context);
    const { job } = found;
    const orders = listOrders(found, context).map(context.observe);
    const other = orders.flatMap(({ statements }) => statements.filter(({ by }) => by === 1));
    const own = job.statements.map((statement) => ({ ...statement, isBackground: false }));
    // The scripts of a queue are its own business.
    const points = listPoints(own, other).filter(
      (point) => !actsOn('key', own[point]) || !job.statements[point]?.isBackground,
    );
    const likely = listLikelyPoints(own, points, other);
    const planned = context.depth === 'quick' ? likely : [...new Set([...likely, ...points])];
    const ms = Math.max(...orders.map(getHoldMs));
    for (const [index, point] of planned.entries()) {
      const statement = findPosition(found, point);
      yield {
        schedule: holdJob(found, { hold: 0, statement }, ms),
        priority: index < likely.length ? PRIORITY.row : PRIORITY.rest,
        laterCount: planned.length - index - 1,
      };
    }
    return { isTried: true, omittedCount: points.length - planned.length };
  },
  expect(schedule, context) {
    const found = findLoneJob(schedule, context);
    const [jobFirst, jobLast] = listOrders(found, context);
    // What the request itself sets is no bookkeeping.
    const assigned = listAssigned(
      context
        .observe(jobFirst)
        .statements.filter((one) => one.by === 1 && one.isAwaited && !one.isOfWorker && !one.isBackground),
    );
    return {
      label: 'at once',
      question: { kind: 'job-overlap' },
      subject: focusOnJob(found.job, context),
      ignored: listClaimColumns(found.job).filter((column) => !assigned.includes(column)),
      references: [
        { label: 'A, then B', schedule: endLike(schedule, jobFirst) },
        { label: 'B, then A', schedule: endLike(schedule, jobLast) },
        { omits: [1], schedule: endLike(schedule, withSteps(found.lead, found.finish, { settle: 'short' })) },
      ],
    };
  },
  confirm: waitLong,
  isFair: (schedule) =>
    hasVerbs(schedule, /^start until (stop )*hold start wait release until settle long$/) &&
    hasShortWaits(schedule),
  formatTitle: (_, [job, request]) => `${job}, beside ${request}`,
};

function listOrders(found: JobRun, { observe }: TrialContext): readonly [RaceSchedule, RaceSchedule] {
  const { lead, finish, job, run } = found;
  const jobFirst = withSteps(lead, finish, { start: 1 }, { settle: 'short' });
  const statement = run.statements.findIndex(
    (one) => job.statements.includes(one) && one.expects !== 'event',
  );
  return [jobFirst, holdJob(found, { hold: 0, statement, unsent: true }, getHoldMs(observe(jobFirst)))];
}

function holdJob({ lead, job }: JobRun, hold: RaceStep, ms: number): RaceSchedule {
  return withSteps(
    lead,
    hold,
    { start: 1 },
    { wait: 1, ms },
    { release: 0 },
    { until: job.endMs + ms },
    { settle: 'short' },
  );
}
