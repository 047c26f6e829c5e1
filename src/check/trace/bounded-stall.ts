import type { NodeId } from '../../core/ids.ts';
import { count } from '../../lib/words.ts';
import type { Verdict } from '../verdict.ts';
import { broken, holds, undecided } from '../verdict.ts';
import type { FaultInterval } from './fault-timeline.ts';
import { FaultTimeline } from './fault-timeline.ts';
import type { RequestEvents, TraceIndex } from './trace-index.ts';
import type { Judgement, TraceWitness } from './witness.ts';

export interface StallOptions {
  /** The time limit for one operation, in ticks. */
  readonly maxTicks: number;
}

/** Faults that keep the coordinator itself from replying. */
const UNAVAILABLE_STATES: readonly FaultInterval['kind'][] = ['down', 'paused', 'slow'];

/**
 * Checks that failures of other nodes never stall a healthy coordinator (the node that received the request).
 * Each of its operations must get a definite answer within `maxTicks`, not `unknown` or `unavailable`. Skips
 * operations still within their limit when the run ends, and those sent to a new node that does not know the
 * ring yet.
 */
export function checkBoundedStall(trace: TraceIndex, { maxTicks }: StallOptions): Judgement {
  const timeline = new FaultTimeline(trace);
  const newcomers = new RingNewcomers(trace);
  let checkedCount = 0;
  let slowestTicks = 0;
  let verdict: Verdict<TraceWitness> = holds;
  for (const request of trace.requests.values()) {
    const requested = request.requested[0]?.event;
    if (requested === undefined) continue;
    const { node: coordinator, tick: requestTick } = requested;
    const deadline = requestTick + maxTicks;
    const replyTick = request.replied[0]?.event.tick;
    const isPending = replyTick === undefined && deadline >= trace.lastTick;
    if (isPending || newcomers.has(coordinator, requestTick)) continue;
    const fault = timeline.findFault(coordinator, requestTick, replyTick ?? deadline, UNAVAILABLE_STATES);
    if (fault !== undefined) continue;
    checkedCount += 1;
    if (replyTick !== undefined) slowestTicks = Math.max(slowestTicks, replyTick - requestTick);
    if (verdict.kind === 'holds') verdict = judge(request, maxTicks);
  }
  if (checkedCount === 0)
    return {
      verdict: undecided('no coordinator that stayed up got a request'),
      seen: '0 operations at survivors',
    };
  return {
    verdict,
    seen: `${count(checkedCount, 'operation')} at survivors, the slowest took ${count(slowestTicks, 'tick')}`,
  };
}

/**
 * Tells whether a node had yet to adopt its first ring configuration at a given tick. Always false in runs
 * where no node adopts one.
 */
class RingNewcomers {
  readonly #firstEpochTicks = new Map<NodeId, number>();

  constructor(trace: TraceIndex) {
    for (const { event } of trace.adoptedEpochs)
      if (!this.#firstEpochTicks.has(event.node)) this.#firstEpochTicks.set(event.node, event.tick);
  }

  has(node: NodeId, tick: number): boolean {
    return this.#firstEpochTicks.size > 0 && (this.#firstEpochTicks.get(node) ?? Infinity) >= tick;
  }
}

function judge(request: RequestEvents, maxTicks: number): Verdict<TraceWitness> {
  const [requested] = request.requested;
  const [reply] = request.replied;
  if (requested === undefined) return holds;
  const { operation, node, tick } = requested.event;
  const subject = `operation ${request.id} (${operation.kind} of ${operation.key}), sent to node ${node} at tick ${tick}`;
  const events = [requested.event, ...(reply === undefined ? [] : [reply.event])];
  if (reply === undefined || reply.event.tick - tick > maxTicks) {
    const delay =
      reply === undefined ? 'was never answered' : `was answered after ${reply.event.tick - tick} ticks`;
    return broken({ kind: 'a survivor stalls', why: `${subject}, ${delay}`, events });
  }
  const { outcome } = reply.event;
  // A refusal, such as `not-found`, is a definite answer too.
  if (outcome.kind === 'ok' || (outcome.kind === 'failed' && outcome.reason !== 'unavailable')) return holds;
  return broken({
    kind: `a survivor answers ${outcome.reason}`,
    why: `${subject}, was answered ${outcome.kind}`,
    events,
  });
}
