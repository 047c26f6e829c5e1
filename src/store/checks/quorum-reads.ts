import { formatCount } from '../../base/lib/words.ts';
import { FaultTimeline } from '../../check/trace/fault-timeline.ts';
import type { Judgement } from '../../check/trace/witness.ts';
import { broken, holds, vacuous } from '../../check/verdict.ts';
import { createStaleWitness, measureStaleness } from './staleness.ts';
import type { StoreRequest, StoreTrace } from './store-trace.ts';

/**
 * Checks that no read misses a write that was acknowledged before it began. Replicas without disks can promise that
 * only until `quorum` of the write's replicas have failed: those may be all that had it.
 */
export function checkQuorumReads(trace: StoreTrace, { quorum }: { readonly quorum: number }): Judgement {
  const timeline = new FaultTimeline(trace);
  const mayBeLost = ({ requested, decided }: StoreRequest, tick: number): boolean => {
    const writeTick = requested[0]?.event.tick ?? 0;
    const replicas = decided[0]?.note.replicas ?? [];
    return replicas.filter((node) => timeline.findFault(node, writeTick, tick, ['down'])).length >= quorum;
  };
  const { reads, stale } = measureStaleness(trace, { mayBeLost });
  const seen = formatCount(reads, 'read');
  if (stale[0] !== undefined) return { verdict: broken(createStaleWitness(stale[0])), seen };
  return { verdict: reads === 0 ? vacuous('no read was answered') : holds, seen };
}
