/** Says what the runs of a cluster have tested. */
import { formatCount } from '../../../base/lib/words.ts';
import { sanitize } from '../../../sim/trace/format/name.ts';
import type { Coverage } from '../../run/recovery/coverage.ts';
import { wrapText } from './story.ts';

export function formatCoverage({
  faults,
  leaderChanges,
  restarts,
  writesReadBack,
  sampledKeys,
  busy,
  actions = {},
}: Coverage): readonly string[] {
  const counts = Object.entries(faults).map(([name, count]) => (count === 1 ? name : `${name} (${count})`));
  const facts = [
    `${formatCount(writesReadBack, 'acknowledged write')} read back`,
    ...(sampledKeys ? [`${formatCount(sampledKeys, 'key')} read at only a sample of the hosts`] : []),
    ...(leaderChanges === null ? [] : [`${formatCount(leaderChanges, 'change')} of leader`]),
    ...(restarts === 0 ? [] : [`${formatCount(restarts, 'restart')} of a process that had ended by itself`]),
  ];
  return [
    ...formatLabeled(
      'faults',
      counts.join(', ') || (busy ? 'only those of a busy machine' : 'none took effect'),
    ),
    ...(busy
      ? formatLabeled(
          'busy',
          `${formatCount(busy.burstOperations, 'operation')} in bursts, ${formatCount(busy.stalledThreads, 'stalled thread')}, ${formatCount(busy.withheldValues, 'withheld value')}`,
        )
      : []),
    ...Object.entries(actions).flatMap(([name, { begun, succeeded, reason }]) =>
      formatLabeled(
        'action',
        `${name} ${begun === 0 ? 'never began' : `succeeded ${succeeded} of ${formatCount(begun, 'time')}`}${succeeded === 0 && reason ? `: ${sanitize(reason)}` : ''}`,
      ),
    ),
    ...formatLabeled('tested', facts.join(', ')),
  ];
}

export function formatLabeled(label: string, text: string): readonly string[] {
  const prefix = `  ${label.padEnd(6)}  `;
  return wrapText(text, prefix, ' '.repeat(prefix.length));
}
