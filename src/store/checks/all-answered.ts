import { formatCount } from '../../base/lib/words.ts';
import { type FaultInterval, FaultTimeline } from '../../check/trace/fault-timeline.ts';
import type { Judgement } from '../../check/trace/witness.ts';
import { broken, holds, undecided, vacuous } from '../../check/verdict.ts';
import type { StoreRequest, StoreTrace } from './store-trace.ts';

export interface AnswerRules {
  readonly maxTicks: number;
  /** The default is the tick of the last event, which only in a run with stated expectations is its end. */
  readonly endTick?: number;
  /** Whether a wrong clock may keep a coordinator from timing out. */
  readonly excusesClocks?: boolean;
  /** Whether some read must be served, if there are any. A scripted one may be meant to fail. */
  readonly needsRead?: boolean;
}

/** Checks that each operation gets a reply, even if that is a failure, unless its coordinator has a fault or the run ends within `maxTicks`. */
export function checkAllAnswered(
  trace: StoreTrace,
  { maxTicks, endTick = trace.lastTick, excusesClocks = false, needsRead = false }: AnswerRules,
): Judgement {
  const requests = [...trace.requests.values()];
  const seen = `${requests.filter(isOk).length} of ${formatCount(requests.length, 'operation')} succeeded`;
  const timeline = new FaultTimeline(trace);
  const excuses: FaultInterval['kind'][] = ['down', 'paused', 'slow'];
  if (excusesClocks) excuses.push('clock');
  for (const { id, requested, replied } of requests) {
    const event = requested[0]?.event;
    if (event === undefined || replied.length > 0) continue;
    const { node, tick, operation } = event;
    const deadline = tick + maxTicks;
    if (deadline >= endTick || timeline.findFault(node, tick, deadline, excuses)) continue;
    const why = `operation ${id} (${operation.kind} of ${operation.key}), sent to node ${node} at tick ${tick}, was never answered`;
    return { verdict: broken({ kind: 'an operation without a reply', why, events: [event] }), seen };
  }
  return { verdict: judgeService(requests, needsRead, seen), seen };
}

/** A store that fails every operation answers them all too, so such a run is undecided. */
function judgeService(
  requests: readonly StoreRequest[],
  needsRead: boolean,
  seen: string,
): Judgement['verdict'] {
  const getKind = ({ requested }: StoreRequest) => requested[0]?.event.operation.kind;
  const reads = requests.filter((request) => getKind(request) === 'read');
  if (needsRead && reads.length > 0 && !reads.some(isServed))
    return undecided(`none of ${formatCount(reads.length, 'read')} was served`);
  // Only if nothing is to be stored is `not-found` the best that a store can do.
  const stores = requests.some((request) => getKind(request) === 'create' || getKind(request) === 'put');
  if (requests.some(stores ? isOk : isServed)) return holds;
  return reads.length === requests.length ? vacuous(seen) : undecided(seen);
}

function isOk({ replied }: StoreRequest): boolean {
  return replied[0]?.event.outcome.kind === 'ok';
}

function isServed(request: StoreRequest): boolean {
  const outcome = request.replied[0]?.event.outcome;
  return isOk(request) || (outcome?.kind === 'failed' && outcome.reason === 'not-found');
}
