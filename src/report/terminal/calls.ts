import type { CallMeasures, Quantiles } from '../../check/calls/measure-calls.ts';
import type { Paint } from './paint.ts';
import type { Cell } from './table.ts';
import { formatTable } from './table.ts';

/**
 * Formats the statistics of client calls to programs under test, modeled on Maelstrom's: outcomes, messages
 * per request, and latency percentiles by request type. One tick is reported as one millisecond.
 */
export function formatCalls(
  { requests, ok, failed, unknown, latency, visible }: CallMeasures,
  messageCount: number,
  paint: Paint,
): readonly string[] {
  const messagesPerRequest = requests === 0 ? 0 : messageCount / requests;
  const rows: readonly (readonly [string, string])[] = [
    ['requests', `${requests}: ${ok} ok, ${failed} failed, ${unknown} unknown`],
    ['messages', `${messageCount} between nodes, ${messagesPerRequest.toFixed(2)} for each request`],
    ...[...latency].map(([type, ticks]) => [type, formatQuantiles(ticks)] as const),
    ...(visible === undefined ? [] : [['everywhere', formatQuantiles(visible)] as const]),
  ];
  return formatTable(
    rows.map(([name, text]): readonly Cell[] => [{ text: '' }, { text: name, paint: paint.faint }, { text }]),
  );
}

function formatQuantiles({ median, p95, p99, most }: Quantiles): string {
  return `after ${median} ms (median), ${p95} (95%), ${p99} (99%), ${most} (at most)`;
}
