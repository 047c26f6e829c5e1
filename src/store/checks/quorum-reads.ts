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
 * A write that finds no key counts as a read.
 * @param allowsLoss if false, a miss that the failures excuse is undecided, as a lost key is
 */
export function checkQuorumReads(
  trace: StoreTrace,
  { quorum, allowsLoss }: { readonly quorum: number; readonly allowsLoss: boolean },
): Judgement {
  const timeline = new FaultTimeline(trace);
  const mayBeLost = ({ requested, decided }: StoreRequest, tick: number): boolean => {
    const writeTick = requested[0]?.event.tick ?? 0;
    const replicas = decided[0]?.note.replicas ?? [];
    return replicas.filter((node) => timeline.findFault(node, writeTick, tick, ['down'])).length >= quorum;
  };
  const { reads, stale } = measureStaleness(trace, { countsRefusals: true, mayBeLost });
  const seen = formatCount(reads, 'read');
  if (stale[0] !== undefined) return { verdict: broken(createStaleWitness(stale[0])), seen };
  if (reads === 0) return { verdict: vacuous('no read was answered'), seen };
  const [excused] = allowsLoss ? [] : measureStaleness(trace, { countsRefusals: true }).stale;
  if (excused === undefined) return { verdict: holds, seen };
  const { tick, operation } = must(excused.read.requested[0], 'a request').event;
  const miss = `the ${operation.kind} of ${operation.key} at tick ${tick} missed an acknowledged write`;
  return {
    verdict: undecided(`${miss}, as it may once a quorum of that write's replicas has failed`),
    seen,
  };
}
