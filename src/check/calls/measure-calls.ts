/** Computes statistics over the requests of a Maelstrom workload: outcomes, latency, propagation delay. */
import { canonicalJson, type Json } from '../../base/lib/json.ts';
import { addToList, getOrAddNumber } from '../collections.ts';
import type { CallRecord } from './call-history.ts';

/** The distribution of a set of durations, in ticks. */
export interface Quantiles {
  readonly count: number;
  readonly median: number;
  readonly p95: number;
  readonly p99: number;
  /** The maximum. */
  readonly most: number;
}

/** Request counts by outcome, and timing statistics. The field names appear in `result.json`. */
export interface CallMeasures {
  readonly requests: number;
  readonly ok: number;
  readonly failed: number;
  readonly unknown: number;
  /** Time from request to successful reply, by request type. */
  readonly latency: ReadonlyMap<string, Quantiles>;
  /** For sets and broadcasts: the time from an add's acknowledgment to the last read that missed it. */
  readonly visible: Quantiles | undefined;
}

export function measureCalls(calls: readonly CallRecord[]): CallMeasures {
  const latencies = new Map<string, number[]>();
  for (const { events, request, reply } of calls) {
    if (reply === undefined || events.returned === undefined) continue;
    const type = String(request['type']);
    // `topology` only sets up the nodes, and is not part of the workload.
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
 * Measures how long each added element takes to become visible on all nodes. Undefined for other workloads.
 * Source: the stable latencies of `set-full` in jepsen/checker.clj.
 */
function measureVisibility(calls: readonly CallRecord[]): Quantiles | undefined {
  const elementNumbers = new Map<string, number>();
  const ackTicks: number[] = [];
  const reads: { readonly tick: number; readonly elements: readonly Json[] }[] = [];
  for (const { events, request, reply } of calls) {
    if (reply === undefined || events.returned === undefined) continue;
    // `broadcast` names these fields `message` and `messages`; `g-set` names them `element` and `value`.
    const element = request['message'] ?? request['element'];
    const elements = reply['messages'] ?? reply['value'];
    if (element !== undefined) {
      ackTicks[getOrAddNumber(elementNumbers, canonicalJson(element))] = events.returned.event.tick;
    } else if (Array.isArray(elements)) reads.push({ tick: events.called.event.tick, elements });
  }
  if (elementNumbers.size === 0 || reads.length === 0) return undefined;
  // Both are indexed by element number. Reads are in call order, so later reads overwrite earlier ones.
  const lastReadWithElement = new Int32Array(elementNumbers.size).fill(-1);
  const lastMissingTicks = new Float64Array(elementNumbers.size).fill(Number.NEGATIVE_INFINITY);
  for (const [readIndex, { tick, elements }] of reads.entries()) {
    for (const element of elements) {
      const elementNumber = elementNumbers.get(canonicalJson(element));
      if (elementNumber !== undefined) lastReadWithElement[elementNumber] = readIndex;
    }
    for (let elementNumber = 0; elementNumber < lastReadWithElement.length; elementNumber++)
      if (lastReadWithElement[elementNumber] !== readIndex) lastMissingTicks[elementNumber] = tick;
  }
  // An element that no read missed after its acknowledgment was visible at once, which counts as 0.
  return computeQuantiles(
    ackTicks.map((tick, elementNumber) => Math.max(0, (lastMissingTicks[elementNumber] ?? 0) - tick)),
  );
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
