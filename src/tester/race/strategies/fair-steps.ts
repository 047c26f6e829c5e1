/** Tests of steps, from which each strategy says what a correct application must pass. */
import type { RaceSchedule, RaceStep } from '../../plan/race-schedule.ts';
import { RESPONSE_TIMEOUT_MS } from '../play/flow-run.ts';

const VERBS = [
  'start',
  'hold',
  'release',
  'wait',
  'gather',
  'kill',
  'stop',
  'restart',
  'retry',
  'until',
  'settle',
];

/** @param pattern for the verbs with spaces between them. That of a long settling is `long` */
export function hasVerbs({ steps }: RaceSchedule, pattern: RegExp): boolean {
  const verbs = steps.map((step) =>
    'settle' in step && step.settle === 'long' ? 'long' : VERBS.find((verb) => verb in step),
  );
  return pattern.test(verbs.join(' '));
}

/** A request that is kept waiting for longer would seem to hang. */
export function hasShortWaits({ steps }: RaceSchedule): boolean {
  return steps.reduce((sum, step) => sum + ('ms' in step ? step.ms : 0), 0) <= RESPONSE_TIMEOUT_MS / 2;
}

export function isInTurn(schedule: RaceSchedule): boolean {
  return hasVerbs(schedule, /^((start )?(settle|long) )*(start )?long$/);
}

export function isFairOverlap(schedule: RaceSchedule): boolean {
  const [free, held] = [new Set<number>(), new Set<number>()];
  const take = (step: RaceStep): boolean => {
    if ('start' in step) free.add(step.start);
    else if ('hold' in step && free.delete(step.hold)) held.add(step.hold);
    else if ('release' in step && held.delete(step.release)) free.add(step.release);
    else
      return 'wait' in step ? free.has(step.wait) : 'gather' in step || ('settle' in step && held.size === 0);
    return true;
  };
  return schedule.steps.every(take) && hasShortWaits(schedule) && hasVerbs(schedule, /long$/);
}
