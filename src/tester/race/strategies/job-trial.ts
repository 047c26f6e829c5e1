/** What the strategies for jobs share. The first actor is a request, and stands for the job that follows it. */

import { cut } from '../../../base/lib/readable-text.ts';
import {
  inTurn,
  type RaceCast,
  type RaceSchedule,
  type RaceStep,
  withSteps,
} from '../../plan/race-schedule.ts';
import type { Observation, Statement } from '../check/observation.ts';
import { isEffective, type Job, listJobs, watchJobs } from '../jobs.ts';
import type { KnownRequest } from '../operations.ts';
import { requireNamed } from '../play/steps.ts';
import type { ProfiledJob } from '../profile.ts';
import type { Expectation, PlannedTrial, TrialContext } from './strategy.ts';

/** For the replies to a job's last statements. */
const MARGIN_MS = 200;
const MAX_NAME_LENGTH = 60;

/** A job, and a run in which nothing disturbs it. */
export interface JobRun {
  readonly job: Job;
  readonly run: Observation;
  /** It ends just before the job. */
  readonly lead: RaceSchedule;
  /** Lets the job end. */
  readonly finish: RaceStep;
}

/** A timer that shares no table with any request may only keep its own books, as a heartbeat does. */
export function listPlannedJobs(
  requests: readonly KnownRequest[],
): readonly (Pick<PlannedTrial, 'from' | 'actors' | 'droppedFor'> & { readonly job: ProfiledJob })[] {
  const used = new Set(requests.flatMap(({ tables }) => [...tables.reads, ...tables.writes]));
  return requests.flatMap(({ index: request, jobs }) =>
    jobs.flatMap((job) => {
      const { id, idleMs, tables } = job;
      const actors = [{ request, job: id, ...(idleMs !== undefined && { idleMs }) }];
      const isRelated =
        idleMs === undefined ||
        tables.isUnknown ||
        [...tables.reads, ...tables.writes].some((table) => used.has(table));
      return [{ job, from: { before: request }, actors, droppedFor: isRelated ? undefined : 'unrelated' }];
    }),
  );
}

/** @throws MisfitError if the run has no such job */
export function findJob(cast: RaceCast, context: TrialContext): JobRun {
  const run = context.observe(watchJobs(cast));
  const job = requireNamed(pickJob(cast, run, context), 'job');
  const lead = withSteps(inTurn(cast), { start: 0 }, { until: Math.max(0, job.startMs - 1) });
  return { job, run, lead, finish: { until: job.endMs + MARGIN_MS } };
}

/** Like `findJob`, but the other hosts of its service stop before it begins. */
export function findLoneJob(cast: RaceCast, context: TrialContext): JobRun {
  const found = findJob(cast, context);
  const stops = listOtherHosts(found.job.host, context).map((stop) => ({ stop }));
  if (stops.length === 0) return found;
  const lead = withSteps(found.lead, ...stops);
  const run = context.observe(withSteps(lead, found.finish, { settle: 'short' }));
  return { ...found, lead, run, job: requireNamed(pickJob(cast, run, context), 'job') };
}

/** Returns the position in the run of one of the job's statements. */
export function findPosition({ job, run }: JobRun, index: number): number {
  return run.statements.indexOf(requireNamed(job.statements[index], 'statement'));
}

export function pickJob({ actors }: RaceCast, run: Observation, { survey }: TrialContext): Job | undefined {
  return listJobs(run, survey.restless).find(({ id }) => id === actors[0]?.job);
}

export function listOtherHosts(host: number, { survey: { services } }: TrialContext): readonly number[] {
  return [...services.keys()].filter((other) => other !== host && services[other] === services[host]);
}

/** Makes the job the first actor of a diagnosis, and its like on another host the second. */
export function focusOnJob(job: Job, { survey }: TrialContext): NonNullable<Expectation['subject']> {
  const service = survey.services[job.host];
  const shapes = new Set(job.statements.map(({ shape }) => shape));
  const isShown = (one: Statement): boolean =>
    !one.isBackground ||
    isEffective(one) ||
    (one.tables.writes.length === 0 && !one.tables.isUnknown && one.result?.rowCount !== 0);
  const relabel = (one: Statement, respondedMs: number): Statement => {
    // What follows the response of a request has been taken for its own late work.
    if (one.by === 1 && (one.atMs < respondedMs || !shapes.has(one.shape))) return one;
    const isOwn = one.atMs >= job.startMs && shapes.has(one.shape) && survey.services[one.host] === service;
    return isOwn
      ? { ...one, by: Number(one.host !== job.host), isBackground: !isShown(one) }
      : { ...one, by: 'none', isBackground: true };
  };
  return {
    name: `job:${service}`,
    focus(run) {
      const respondedMs =
        (run.statements.find(({ by }) => by === 1)?.atMs ?? 0) + (run.responses[1]?.durationMs ?? 0);
      return { ...run, statements: run.statements.map((one) => relabel(one, respondedMs)) };
    },
    describe({ statements }) {
      const own = statements.filter(
        ({ by, isBackground, role, isOpaque }) =>
          by === 0 && !isBackground && role === 'command' && !isOpaque,
      );
      const source = own.find((one) => one.source !== undefined)?.source;
      return `the job of ${service} ${source ? `at ${source}` : `that sends ${cut((own[0] ?? job.statements[0])?.shape ?? '', MAX_NAME_LENGTH)}`}`;
    },
  };
}
