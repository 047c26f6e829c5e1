import type { Ratio } from '../../base/lib/ratio.ts';
import { formatCount } from '../../base/lib/words.ts';
import { broken, holds, vacuous } from '../verdict.ts';
import { isDefiniteAnswer, listRequestAndReply, type RequestEvents, type TraceIndex } from './trace-index.ts';
import type { Judgement } from './witness.ts';

export interface AvailabilityOptions {
  /** The minimum fraction of operations that must complete. */
  readonly minShare: Ratio;
  /** True if faults spared a majority of every key's replicas. If not, the store guarantees nothing. */
  readonly hasIntactMajority: boolean;
}

/**
 * Checks that enough client operations are answered: they succeed, or are refused because their condition is
 * false. `unavailable` errors, unknown outcomes and timeouts do not count.
 */
export function checkAvailability(trace: TraceIndex, options: AvailabilityOptions): Judgement {
  const { minShare, hasIntactMajority } = options;
  // Skip requests that appear only in notes, without a `requested` event.
  const requests = [...trace.requests.values()].filter(({ requested }) => requested.length > 0);
  const answeredRequests = requests.filter(isAnswered);
  const firstUnanswered = requests.find((request) => !isAnswered(request));
  const seen = `${answeredRequests.length} of ${formatCount(requests.length, 'operation')} answered`;
  if (!hasIntactMajority)
    return { verdict: vacuous('faults touched a majority of some key’s replicas'), seen };
  if (requests.length === 0) return { verdict: vacuous('no client sent a request'), seen };
  // Cross-multiply to compare the fractions exactly.
  const meetsMinShare =
    answeredRequests.length * minShare.denominator >= minShare.numerator * requests.length;
  if (firstUnanswered === undefined || meetsMinShare) return { verdict: holds, seen };
  const events = listRequestAndReply(firstUnanswered);
  return { verdict: broken({ kind: 'too few operations are answered', why: seen, events }), seen };
}

function isAnswered({ replied: [reply], gaveUp: [timeout] }: RequestEvents): boolean {
  if (reply === undefined || (timeout !== undefined && timeout.position < reply.position)) return false;
  return isDefiniteAnswer(reply.event.outcome);
}
