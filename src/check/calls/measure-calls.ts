/** Statistics of the requests to Maelstrom programs: outcomes, latencies, and how long data takes to spread. */
import type { Json } from '../../lib/json.ts';
import { canonicalText } from '../../lib/json.ts';
import { addToList } from '../collections.ts';
import type { CallRecord } from './call-history.ts';

/** Number, quantiles and maximum of some durations, in ticks. */
export interface Quantiles {
  readonly count: number;
  readonly median: number;
  readonly p95: number;
  readonly p99: number;
  readonly most: number;
}

/** Latencies of clients, and the time until data is visible at all nodes. */
export interface CallMeasures {
  readonly requests: number;
  readonly ok: number;
  readonly failed: number;
  readonly unknown: number;
  /** Time from a request to its reply, by type of request. */
  readonly latency: ReadonlyMap<string, Quantiles>;
  /** Time from when an element was certainly added to the last read without it; for sets and broadcast. */
  readonly visible: Quantiles | undefined;
}

export function measureCalls(calls: readonly CallRecord[]): CallMeasures {
  const latencies = new Map<string, number[]>();
  for (const { events, request, reply } of calls) {
    if (reply === undefined || events.returned === undefined) continue;
    const type = String(request['type']);
    if (type === 'topology') continue;
    addToList(latencies, type, events.returned.event.tick - events.called.event.tick);
  }
  const countOutcome = (outcome: CallRecord['outcome']) =>
    calls.filter((call) => call.outcome === outcome).length;
  return {
    requests: calls.length,
    ok: countOutcome('ok'),
    failed: countOutcome('failed'),
    unknown: countOutcome('unknown'),
    latency: new Map([...latencies].map(([type, ticks]) => [type, computeQuantiles(ticks)])),
    visible: measureVisibility(calls),
  };
}

/**
 * Measures the time until an element is visible at all nodes.
 * Source: the stable latencies of `set-full` in jepsen/checker.clj.
 */
function measureVisibility(calls: readonly CallRecord[]): Quantiles | undefined {
  const elementNumbers = new Map<string, number>();
  const addedAt: number[] = [];
  const reads: { readonly tick: number; readonly list: readonly Json[] }[] = [];
  for (const { events, request, reply } of calls) {
    if (reply === undefined || events.returned === undefined) continue;
    const element = request['message'] ?? request['element'];
    const list = reply['messages'] ?? reply['value'];
    if (element !== undefined) {
      const name = canonicalText(element);
      const number = elementNumbers.get(name) ?? elementNumbers.size;
      elementNumbers.set(name, number);
      addedAt[number] = events.returned.event.tick;
    } else if (Array.isArray(list)) reads.push({ tick: events.called.event.tick, list });
  }
  if (elementNumbers.size === 0 || reads.length === 0) return undefined;
  // By number of the element: the last read that has it, and the tick at which the last read without it was sent.
  const lastSeenIn = new Int32Array(elementNumbers.size).fill(-1);
  const absentAt = new Float64Array(elementNumbers.size).fill(Number.NEGATIVE_INFINITY);
  for (const [readIndex, { tick, list }] of reads.entries()) {
    for (const element of list) {
      const number = elementNumbers.get(canonicalText(element));
      if (number !== undefined) lastSeenIn[number] = readIndex;
    }
    for (let number = 0; number < lastSeenIn.length; number++)
      if (lastSeenIn[number] !== readIndex) absentAt[number] = tick;
  }
  return computeQuantiles(addedAt.map((tick, number) => Math.max(0, (absentAt[number] ?? 0) - tick)));
}

function computeQuantiles(values: readonly number[]): Quantiles {
  const sorted = [...values].sort((a, b) => a - b);
  const getQuantile = (share: number) =>
    sorted[Math.min(sorted.length - 1, Math.floor(share * sorted.length))] ?? 0;
  return {
    count: sorted.length,
    median: getQuantile(0.5),
    p95: getQuantile(0.95),
    p99: getQuantile(0.99),
    most: sorted.at(-1) ?? 0,
  };
}
