/**
 * Checks a schedule that no strategy has made: one from a file, or from the shrinker. A correct application fails an
 * unfair one, such as one that never releases a hold, or that leaves out a request which the serial orders have.
 */
import type { RaceCast, RaceSchedule, RaceStep } from '../../sim/scenario/race-schedule.ts';
import type { KnownRequest } from './operations.ts';
import { RESPONSE_TIMEOUT_MS } from './play/flow-run.ts';
import type { Survey } from './play/survey.ts';
import { STRATEGIES } from './strategies/all-strategies.ts';

/** A request that is kept waiting for longer would seem to hang. */
const MAX_WAIT_MS = RESPONSE_TIMEOUT_MS / 2;
/** After a kill the application gets every chance to repair its data. */
const CRASH_VERBS = ['start', 'kill', 'settle', 'restart', 'settle', 'retry', 'settle'];

/** Whether the strategy would bring these requests together. The start state may be an earlier one. */
export function isPlannedCast(
  { strategy, from, actors }: RaceCast,
  requests: readonly KnownRequest[],
  survey: Survey,
): boolean {
  const server = survey.requests[actors[0]?.request ?? -1]?.server;
  const trials = STRATEGIES.find(({ name }) => name === strategy)?.plan(requests) ?? [];
  return (
    (from.copiedHost ?? server) === server &&
    trials.some(
      (trial) =>
        from.before <= trial.from.before &&
        actors.every(
          ({ request, field }, index) =>
            trial.actors[index]?.request === request && trial.actors[index].field === field,
        ),
    )
  );
}

export function hasFairSteps({ strategy, actors, steps }: RaceSchedule): boolean {
  const isLong = (step: RaceStep | undefined): boolean =>
    step !== undefined && 'settle' in step && step.settle === 'long';
  const started = steps.flatMap((step) => ('start' in step ? [step.start] : []));
  if (
    started.length !== actors.length ||
    actors.some((_, actor) => !started.includes(actor)) ||
    !isLong(steps.at(-1))
  )
    return false;
  switch (STRATEGIES.find(({ name }) => name === strategy)?.kind) {
    case 'race':
      return isFairOverlap(steps);
    case 'crash':
      return (
        steps.length === CRASH_VERBS.length &&
        steps.every(
          (step, index) =>
            (CRASH_VERBS[index] ?? '') in step &&
            (!('kill' in step) || started.includes(step.kill)) &&
            (!('retry' in step) || isLong(steps[index - 1])),
        )
      );
    case 'retry':
    case 'leak':
      return steps.every(
        (step, index) => 'settle' in step || ('start' in step && 'settle' in (steps[index + 1] ?? {})),
      );
    case undefined:
      return false;
  }
}

function isFairOverlap(steps: readonly RaceStep[]): boolean {
  const [free, held] = [new Set<number>(), new Set<number>()];
  const take = (step: RaceStep): boolean => {
    if ('start' in step) free.add(step.start);
    else if ('hold' in step && free.delete(step.hold)) held.add(step.hold);
    else if ('release' in step && held.delete(step.release)) free.add(step.release);
    else
      return 'wait' in step ? free.has(step.wait) : 'gather' in step || ('settle' in step && held.size === 0);
    return true;
  };
  return (
    steps.every(take) && steps.reduce((sum, step) => sum + ('ms' in step ? step.ms : 0), 0) <= MAX_WAIT_MS
  );
}
