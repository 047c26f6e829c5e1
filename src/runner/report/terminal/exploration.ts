import { formatCount } from '../../../base/lib/words.ts';
import type { Exploration } from '../../search/packets/explore-schedules.ts';
import type { Paint } from './paint.ts';
import { formatTable, INDENT_CELL } from './table.ts';

/**
 * Formats the result of `orrery explore`: how many schedules were tried for each number of deviations from
 * the default schedule, and whether all of them passed.
 */
export function formatExploration(exploration: Exploration, paint: Paint): readonly string[] {
  const rows = exploration.counts.map((scheduleCount, deviationCount) => [
    INDENT_CELL,
    { text: formatCount(deviationCount, 'deviation') },
    { text: formatCount(scheduleCount, 'schedule'), right: true },
  ]);
  return [...formatTable(rows), '', `  ${formatConclusion(exploration, paint)}`];
}

function formatConclusion(exploration: Exploration, paint: Paint): string {
  const total = exploration.counts.reduce((sum, scheduleCount) => sum + scheduleCount, 0);
  // The exploration stops at the first failure, so the failing schedule is the last one tried.
  if (exploration.kind === 'failed') return paint.bad(`schedule ${total} fails`);
  // `met` says whether all schedules met the expectations. Since none failed, it is otherwise undecided.
  if (exploration.kind === 'explored' && exploration.met === 'yes')
    return paint.good(total === 1 ? 'the only schedule passes' : `all ${total} schedules pass`);
  return `${total} schedules, and none fails; some are undecided`;
}
