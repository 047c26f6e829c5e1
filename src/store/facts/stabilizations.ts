/** Groups the transfers of records in a run into periods of stabilization. */

import { formatCount, formatRanges } from '../../base/lib/words.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import type { StoreTrace } from '../checks/store-trace.ts';
import type { Settings } from '../node/settings.ts';

export interface Stabilization {
  /** The first transfer. */
  readonly event: RareEvent;
  readonly lastTick: number;
  readonly text: string;
}

/** A period ends with a pause that is longer than a node's wait for its turn, and for one retry. */
export function listStabilizations({ transfers }: StoreTrace, settings: Settings): readonly Stabilization[] {
  const maxPauseTicks = settings.stabilizeStaggerTicks + settings.offerRetryTicks;
  const periods: { event: RareEvent; lastTick: number; batches: StoreTrace['transfers'] }[] = [];
  for (const transfer of transfers) {
    const { event } = transfer;
    const period = periods.at(-1);
    if (period !== undefined && event.tick - period.lastTick <= maxPauseTicks) {
      period.lastTick = event.tick;
      period.batches.push(transfer);
    } else periods.push({ event, lastTick: event.tick, batches: [transfer] });
  }
  return periods.map(({ event, lastTick, batches }) => {
    const recordCount = batches.reduce((sum, { note }) => sum + note.records, 0);
    const senders = formatNodes(batches.map((batch) => batch.event.node));
    const targets = formatNodes(batches.map(({ note }) => note.target));
    const until = lastTick > event.tick ? `, until tick ${lastTick}` : '';
    const text = `stabilization sends ${formatCount(recordCount, 'record')} from ${senders} to ${targets}${until}`;
    return { event, lastTick, text };
  });
}

function formatNodes(nodes: readonly number[]): string {
  return formatRanges([...new Set(nodes)]).replace(/\d+/g, 'n$&');
}
