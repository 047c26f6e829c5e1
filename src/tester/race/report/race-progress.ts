import { formatDuration } from '../../../runner/report/terminal/sweep.ts';
import type { RaceProgress } from '../find-races.ts';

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
