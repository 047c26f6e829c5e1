import { formatCount } from '../../base/lib/words.ts';
import { FaultTimeline } from '../../check/trace/fault-timeline.ts';
import type { Judgement } from '../../check/trace/witness.ts';
import { broken, holds, undecided } from '../../check/verdict.ts';
import type { StoreTrace } from './store-trace.ts';

/**
 * Checks that each operation gets a reply, even if that is a failure, unless its coordinator has a fault or the run
 * ends within `maxTicks`. A store that fails every operation would pass this, so such a run is undecided.
 * @param endTick only a run with stated expectations has an event in its last tick
 */
export function checkAllAnswered(
  trace: StoreTrace,
  maxTicks: number,
  endTick: number = trace.lastTick,
): Judgement {
  const requests = [...trace.requests.values()];
  const successCount = requests.filter(({ replied }) => replied[0]?.event.outcome.kind === 'ok').length;
  const seen = `${successCount} of ${formatCount(requests.length, 'operation')} succeeded`;
  const timeline = new FaultTimeline(trace);
  for (const { id, requested, replied } of requests) {
    const event = requested[0]?.event;
    if (event === undefined || replied.length > 0) continue;
    const { node, tick, operation } = event;
    const deadline = tick + maxTicks;
    if (deadline >= endTick || timeline.findFault(node, tick, deadline, ['down', 'paused', 'slow'])) continue;
    const why = `operation ${id} (${operation.kind} of ${operation.key}), sent to node ${node} at tick ${tick}, was never answered`;
    return { verdict: broken({ kind: 'an operation without a reply', why, events: [event] }), seen };
  }
  return { verdict: successCount === 0 ? undecided(seen) : holds, seen };
}
