import { formatCount } from '../../base/lib/words.ts';
import { type FaultInterval, FaultTimeline } from '../../check/trace/fault-timeline.ts';
import { isDefiniteAnswer } from '../../check/trace/trace-index.ts';
import type { Judgement, TraceWitness } from '../../check/trace/witness.ts';
import { broken, holds, undecided, type Verdict } from '../../check/verdict.ts';
import { NODE_WORDING, type Wording } from '../../sim/trace/format/wording.ts';
import type { StoreRequest, StoreTrace } from './store-trace.ts';

export interface StallOptions {
  /** The time limit for one operation, in ticks. */
  readonly maxTicks: number;
}

/** Faults that keep the coordinator itself from replying. */
const COORDINATOR_FAULTS: readonly FaultInterval['kind'][] = ['down', 'paused', 'slow'];

/**
 * Checks that failures of other nodes never stall a survivor: a coordinator (the node that received the
 * request) without a fault of its own. Each of its operations must get a definite answer within `maxTicks`,
 * not `unknown` or `unavailable`. Skips operations still within their limit when the run ends, and those sent
 * to a new node that does not know the ring yet.
 */
export function checkBoundedStall(
  trace: StoreTrace,
  { maxTicks }: StallOptions,
  wording = NODE_WORDING,
): Judgement {
  const timeline = new FaultTimeline(trace);
  // Reversed, so that each node's first epoch wins. Empty if the protocol has no epochs.
  const firstEpochTicks = new Map(
    trace.adoptedEpochs.toReversed().map(({ event }) => [event.node, event.tick]),
  );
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
    const isBeforeFirstEpoch =
      firstEpochTicks.size > 0 && (firstEpochTicks.get(coordinator) ?? Infinity) >= requestTick;
    if (isPending || isBeforeFirstEpoch) continue;
    const fault = timeline.findFault(coordinator, requestTick, replyTick ?? deadline, COORDINATOR_FAULTS);
    if (fault !== undefined) continue;
    checkedCount += 1;
    if (replyTick !== undefined) slowestTicks = Math.max(slowestTicks, replyTick - requestTick);
    if (verdict.kind === 'holds') verdict = checkRequest(request, maxTicks, wording);
  }
  const seen = `${formatCount(checkedCount, 'operation')} at survivors`;
  if (checkedCount === 0) return { verdict: undecided('no coordinator that stayed up got a request'), seen };
  return { verdict, seen: `${seen}, the slowest took ${wording.duration(slowestTicks)}` };
}

function checkRequest(request: StoreRequest, maxTicks: number, wording: Wording): Verdict<TraceWitness> {
  const [requested] = request.requested;
  const [reply] = request.replied;
  if (requested === undefined) return holds;
  const { operation, node, tick } = requested.event;
  const subject = `operation ${request.id} (${operation.kind} of ${operation.key}), sent to ${wording.label(node)} at ${wording.time(tick)}`;
  const events = [requested.event, ...(reply === undefined ? [] : [reply.event])];
  if (reply === undefined || reply.event.tick - tick > maxTicks) {
    const delay =
      reply === undefined
        ? 'was never answered'
        : `was answered after ${wording.duration(reply.event.tick - tick)}`;
    return broken({ kind: 'a survivor stalls', why: `${subject}, ${delay}`, events });
  }
  const { outcome } = reply.event;
  if (isDefiniteAnswer(outcome) || outcome.kind === 'ok') return holds;
  const why = `${subject}, was answered ${outcome.kind}`;
  return broken({ kind: `a survivor answers ${outcome.reason}`, why, events });
}
