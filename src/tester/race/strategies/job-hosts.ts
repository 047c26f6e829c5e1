/** Runs a job on several hosts at once. The outcome must be that of one host alone. */

import { type RaceSchedule, withSteps } from '../../plan/race-schedule.ts';
import { isOnFile } from '../../services/traffic/files.ts';
import { listClaimColumns } from '../jobs.ts';
import { hasShortWaits, hasVerbs } from './fair-steps.ts';
import { mayWrite } from './hold-points.ts';
import { findJob, focusOnJob, listOtherHosts, listPlannedJobs, pickJob } from './job-trial.ts';
import { endLike, PRIORITY, type Strategy, waitLong } from './strategy.ts';

/** For the next poll of another host, and for the work that follows it. */
const POLL_MS = 12_000;
const WORK_MS = 200;

export const JOB_HOSTS: Strategy = {
  name: 'job-hosts',
  kind: 'race',
  plan: (requests) =>
    listPlannedJobs(requests).flatMap(({ job, ...trial }) =>
      job.hostCount > 1 ? [{ ...trial, priority: PRIORITY.likely }] : [],
    ),
  *search(cast, context) {
    const { job, run, lead } = findJob(cast, context);
    const end = [{ until: job.endMs + POLL_MS + WORK_MS }, { settle: 'short' }] as const;
    if ((yield { schedule: withSteps(lead, ...end) }).verdict === 'wrong') return { isTried: true };
    // After its first write it may have a lease, which a hold could outlast.
    const reads = job.statements
      .slice(0, Math.max(0, job.statements.findIndex(mayWrite)))
      .filter(({ role }) => role === 'command');
    const [first, last] = [reads[0], reads.at(-1)];
    if (first !== undefined && last !== undefined)
      yield {
        schedule: withSteps(
          lead,
          { hold: 0, statement: run.statements.indexOf(last) },
          { gather: [first.shape], ms: POLL_MS },
          { wait: 0, ms: WORK_MS },
          { release: 0 },
          ...end,
        ),
      };
    return { isTried: true };
  },
  expect(schedule, context) {
    const { job, lead } = findJob(schedule, context);
    const end = schedule.steps.filter((step) => 'until' in step).slice(-1);
    const onHost = (host: number): RaceSchedule =>
      withSteps(lead, ...listOtherHosts(host, context).map((stop) => ({ stop })), ...end, {
        settle: 'short',
      });
    // The data may name the host that has done the job.
    const others = listOtherHosts(job.host, context)
      .map(onHost)
      .filter((one) => pickJob(schedule, context.observe(one), context));
    // Each host has files of its own.
    const local = job.statements.some(isOnFile) ? context.observe(schedule).statements.filter(isOnFile) : [];
    return {
      label: 'on all hosts',
      subject: focusOnJob(job, context),
      question: { kind: 'job-hosts' },
      ignored: [...listClaimColumns(job), ...local.flatMap(({ tables }) => tables.writes)],
      references: [
        { label: 'on one host', schedule: endLike(schedule, onHost(job.host)) },
        ...others.map((one) => ({ schedule: endLike(schedule, one) })),
      ],
    };
  },
  confirm: waitLong,
  isFair: (schedule) =>
    hasVerbs(schedule, /^start until (hold gather wait release )?until settle long$/) &&
    hasShortWaits(schedule),
  formatTitle: (_, [job]) => `${job}, on two hosts at once`,
};
