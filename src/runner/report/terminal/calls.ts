import type { CallMeasures, Quantiles } from '../../../check/calls/measure-calls.ts';
import type { Paint } from './paint.ts';
import { formatLabeledRows, type LabeledRow } from './table.ts';

/**
 * Formats the statistics of client calls to programs under test, modeled on Maelstrom's: outcomes, messages
 * per request, and latency percentiles by request type. One tick is reported as one millisecond.
 */
export function formatCallStatistics(
  { requests: requestCount, ok, failed, unknown, latency, visible }: CallMeasures,
  messageCount: number,
  paint: Paint,
): readonly string[] {
  const messagesPerRequest = requestCount === 0 ? 0 : messageCount / requestCount;
  const rows: readonly LabeledRow[] = [
    ['requests', `${requestCount}: ${ok} ok, ${failed} failed, ${unknown} unknown`],
    ['messages', `${messageCount} between nodes, ${messagesPerRequest.toFixed(2)} for each request`],
    ...[...latency].map(([type, ticks]) => [type, formatQuantiles(ticks)] as const),
    // For broadcasts and sets: how long an added element took to become visible on every node.
    ...(visible === undefined ? [] : [['everywhere', formatQuantiles(visible)] as const]),
  ];
  return formatLabeledRows(rows, paint);
}

function formatQuantiles({ median, p95, p99, most: max }: Quantiles): string {
  return `after ${median} ms (median), ${p95} (95%), ${p99} (99%), ${max} (at most)`;
}
