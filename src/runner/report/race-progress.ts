import type { RaceProgress } from '../search/race/find-races.ts';
import { formatDuration } from './terminal/sweep.ts';

/** With fewer schedules, their speed says little. */
const MIN_TO_ESTIMATE = 5;

export function formatRaceProgress({
  phase,
  doneCount,
  leftCount,
  phaseMs,
  budgetLeftMs,
}: RaceProgress): string {
  const total = doneCount + leftCount;
  const work = {
    survey: 'starting the application, and playing the flow',
    profiles: `${doneCount} of ${total} requests measured`,
    trials: `${doneCount} of about ${total} schedules`,
  }[phase];
  const neededMs =
    phase === 'trials' && doneCount >= MIN_TO_ESTIMATE ? (phaseMs / doneCount) * leftCount : undefined;
  if (neededMs === undefined) return `${work}; ${formatDuration(budgetLeftMs)} left of --time`;
  return neededMs <= budgetLeftMs
    ? `${work}; about ${formatDuration(neededMs)} left`
    : `${work}; ${formatDuration(budgetLeftMs)} left of --time, and about ${formatDuration(neededMs)} needed`;
}
