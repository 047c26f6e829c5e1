/** The serial orders in which two requests both come before their jobs: "A, B, job" beside "A, job, B, job". */

import { inTurn, type RaceSchedule, withSteps } from '../../plan/race-schedule.ts';
import { overlap } from '../../services/traffic/exchange.ts';
import type { Observation, Statement } from '../check/observation.ts';
import { isEffective, listJobs } from '../jobs.ts';
import { RESPONSE_TIMEOUT_MS } from '../play/flow-run.ts';
import { endLike, type TrialContext } from './strategy.ts';

/** By then a poll that finds nothing is over. */
const POLL_MS = 10;

export function listBatched(
  schedule: RaceSchedule,
  { observe, survey }: TrialContext,
): readonly Observation[] {
  // The judge has played these two already, so an application without jobs costs no run.
  const serial = [0, 1].flatMap(
    (first) => observe(endLike(schedule, inTurn(schedule, first, 1 - first))).statements,
  );
  if (!serial.some((one) => !one.isAwaited && isEffective(one))) return [];
  const jobs = [0, 1].flatMap((actor) =>
    listJobs(observe(endLike(schedule, inTurn(schedule, actor))), survey.restless),
  );
  const [job] = jobs;
  if (job === undefined) return [];
  const work = new Set(
    jobs.flatMap(({ statements }) => statements.filter(isEffective).map(({ shape }) => shape)),
  );
  // Just after a poll, there is the most time until the next.
  const until = job.statements[0]?.isBackground ? job.startMs + POLL_MS : 0;
  return [0, 1]
    .map((first) =>
      withSteps(
        inTurn(schedule),
        { until },
        { start: first },
        { wait: first, ms: RESPONSE_TIMEOUT_MS },
        { start: 1 - first },
        { settle: 'short' },
      ),
    )
    .map((batched) => observe(endLike(schedule, batched)))
    .filter(
      ({ statements }) =>
        !statements.some((one) => one.isAwaited && isEffective(one) && work.has(one.shape)) &&
        !haveOverlapped(
          statements.filter(
            ({ isAwaited, isBackground, result }) => !isAwaited && (!isBackground || result?.rowCount !== 0),
          ),
        ),
    );
}

/** Whether two jobs have read the same before either has written it. Such a run is not serial. */
export function haveOverlapped(statements: readonly Statement[]): boolean {
  return statements.some((read, index) => {
    const later = statements.slice(index + 1);
    const end = later.findIndex(({ writes }) => overlap(writes, read.reads));
    return (
      read.writes.length === 0 &&
      !read.isLocking &&
      later.slice(0, Math.max(0, end)).some(({ reads }) => overlap(reads, read.reads))
    );
  });
}
