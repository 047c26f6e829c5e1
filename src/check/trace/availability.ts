import type { Ratio } from '../../lib/ratio.ts';
import { count } from '../../lib/words.ts';
import { broken, holds, vacuous } from '../verdict.ts';
import type { RequestEvents, TraceIndex } from './trace-index.ts';
import type { Judgement } from './witness.ts';

export interface AvailabilityOptions {
  /** The minimum fraction of operations that must complete. */
  readonly minShare: Ratio;
  /** True if faults spared a majority of every key's replicas. If not, the store guarantees nothing. */
  readonly hasIntactMajority: boolean;
}

/**
 * Checks that enough client operations complete. An operation completes if it succeeds or is refused because
 * its condition is false. `unavailable` errors, unknown outcomes and timeouts do not count.
 */
export function checkAvailability(trace: TraceIndex, options: AvailabilityOptions): Judgement {
  const { minShare, hasIntactMajority } = options;
  // Skip requests that appear only in notes, without a `requested` event.
  const requests = [...trace.requests.values()].filter(({ requested }) => requested.length > 0);
  const completedRequests = requests.filter(isCompleted);
  const firstIncomplete = requests.find((request) => !isCompleted(request));
  const seen = `${completedRequests.length} of ${count(requests.length, 'operation')} answered`;
  if (!hasIntactMajority)
    return { verdict: vacuous('faults touched a majority of some key’s replicas'), seen };
  // Cross-multiply to compare the fractions exactly.
  const meetsMinShare =
    completedRequests.length * minShare.denominator >= minShare.numerator * requests.length;
  if (firstIncomplete === undefined || meetsMinShare) return { verdict: holds, seen };
  const events = [...firstIncomplete.requested, ...firstIncomplete.replied].map(({ event }) => event);
  return { verdict: broken({ kind: 'too few operations are answered', why: seen, events }), seen };
}

function isCompleted({ replied, gaveUp }: RequestEvents): boolean {
  const outcome = replied[0]?.event.outcome;
  const gaveUpBeforeReply = (gaveUp[0]?.position ?? Infinity) < (replied[0]?.position ?? 0);
  if (outcome === undefined || gaveUpBeforeReply) return false;
  return outcome.kind === 'ok' || (outcome.kind === 'failed' && outcome.reason !== 'unavailable');
}
