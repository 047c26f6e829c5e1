/**
 * Checks a schedule that no strategy has made: one from a file, or from the shrinker. A correct application fails an
 * unfair one, such as one that never releases a hold, or that leaves out a request which the serial orders have.
 */

import type { RaceCast, RaceSchedule } from '../plan/race-schedule.ts';
import type { RaceSettings } from '../plan/services.ts';
import type { KnownRequest } from './operations.ts';
import type { Survey } from './play/survey.ts';
import { STRATEGIES } from './strategies/all-strategies.ts';
import { BURSTS } from './strategies/bursts.ts';

/** Whether the strategy would bring these requests together. The start state may be an earlier one. */
export function isPlannedCast(
  { strategy, from, actors }: RaceCast,
  requests: readonly KnownRequest[],
  survey: Survey,
  settings: RaceSettings,
): boolean {
  const server = survey.requests[actors[0]?.request ?? -1]?.server;
  const trials = STRATEGIES.find(({ name }) => name === strategy)?.plan(requests, settings) ?? [];
  return (
    (from.copiedHost ?? server) === server &&
    trials.some(
      (trial) =>
        from.before <= trial.from.before &&
        actors.every(({ request, field, variant, job }, index) => {
          // A burst has more copies than its plan, and varies them.
          const planned = trial.actors[index] ?? (strategy === BURSTS.name ? trial.actors[0] : undefined);
          return (
            planned?.request === request &&
            planned.job === job &&
            (variant !== undefined || planned.field === field)
          );
        }),
    )
  );
}

export function hasFairSteps(schedule: RaceSchedule): boolean {
  const { strategy, actors, steps } = schedule;
  const started = steps.flatMap((step) => ('start' in step ? [step.start] : []));
  return (
    started.length === actors.length &&
    actors.every((_, actor) => started.includes(actor)) &&
    steps.every((step) => !('kill' in step) || started.includes(step.kill)) &&
    STRATEGIES.find(({ name }) => name === strategy)?.isFair(schedule) === true
  );
}
