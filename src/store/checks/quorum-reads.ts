import { must } from '../../base/lib/assert.ts';
import { formatCount } from '../../base/lib/words.ts';
import { FaultTimeline } from '../../check/trace/fault-timeline.ts';
import type { Judgement } from '../../check/trace/witness.ts';
import { broken, holds, undecided, vacuous } from '../../check/verdict.ts';
import { createStaleWitness, measureStaleness } from './staleness.ts';
import type { StoreRequest, StoreTrace } from './store-trace.ts';

/**
 * Checks that no read misses a write that was acknowledged before it began. Replicas without disks can promise that
 * only until `quorum` of the write's replicas have failed: those may be all that had it.
 * @param isOnlyJudge whether nothing else judges the answers, as in a fork of a classic testcase. A write that finds
 * no key then counts as a read, and a miss that the failures excuse is undecided, as a lost key is.
 */
export function checkQuorumReads(
  trace: StoreTrace,
  { quorum, isOnlyJudge = false }: { readonly quorum: number; readonly isOnlyJudge?: boolean },
): Judgement {
  const timeline = new FaultTimeline(trace);
  const mayBeLost = ({ requested, decided }: StoreRequest, tick: number): boolean => {
    const writeTick = requested[0]?.event.tick ?? 0;
    const replicas = decided[0]?.note.replicas ?? [];
    return replicas.filter((node) => timeline.findFault(node, writeTick, tick, ['down'])).length >= quorum;
  };
  const options = { countsRefusals: isOnlyJudge, byValues: isOnlyJudge };
  const { reads, stale } = measureStaleness(trace, { ...options, mayBeLost });
  const seen = formatCount(reads, 'read');
  if (stale[0] !== undefined) return { verdict: broken(createStaleWitness(stale[0])), seen };
  const [excused] = isOnlyJudge ? measureStaleness(trace, options).stale : [];
  const requests = [...trace.requests.values()];
  const hasEvidence = reads > 0 || (isOnlyJudge && !requests.some(isRead) && requests.some(hasSucceeded));
  if (!hasEvidence) return { verdict: vacuous('no read was answered'), seen };
  if (excused === undefined) return { verdict: holds, seen };
  const { tick, operation } = must(excused.read.requested[0], 'a request').event;
  const miss = `the ${operation.kind} of ${operation.key} at tick ${tick} missed an acknowledged write`;
  return {
    verdict: undecided(`${miss}, as it may once a quorum of that write's replicas has failed`),
    seen,
  };
}

function hasSucceeded({ replied }: StoreRequest): boolean {
  return replied[0]?.event.outcome.kind === 'ok';
}

function isRead({ requested }: StoreRequest): boolean {
  return requested[0]?.event.operation.kind === 'read';
}
