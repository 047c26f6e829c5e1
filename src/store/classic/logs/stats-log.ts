import type { RareEvent } from '../../../sim/trace/event.ts';
import { formatAddress, formatLogLine } from './log-line.ts';

/**
 * Formats an event for `stats.log`, the classic log of records that are moved or dropped during rebalancing.
 * For example: `3.0.0.0:0 [201] #STATSLOG# 12 records sent to 5.0.0.0:0`.
 * @returns the line without its newline, or undefined if this log omits the event
 */
export function formatStatsLine(event: RareEvent): string | undefined {
  if (event.kind !== 'noted') return undefined;
  const { node, tick, note } = event;
  switch (note.kind) {
    case 'records-sent':
      return formatLogLine(
        node,
        tick,
        `#STATSLOG# ${note.records} records sent to ${formatAddress(note.target)}`,
      );
    case 'record-dropped':
      return formatLogLine(node, tick, `#STATSLOG# record dropped, key=${note.key}`);
    default:
      return undefined;
  }
}
