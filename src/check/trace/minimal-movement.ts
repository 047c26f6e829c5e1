import { count } from '../../lib/words.ts';
import type { Verdict } from '../verdict.ts';
import { broken, holds, vacuous } from '../verdict.ts';
import type { PreferenceLists } from './movement-needs.ts';
import { MovementNeeds } from './movement-needs.ts';
import type { IndexedEvent, TraceIndex } from './trace-index.ts';
import type { Judgement, TraceWitness } from './witness.ts';

export interface MovementOptions {
  /** Given a ring's sorted members, returns the function that maps each key to its replicas. */
  readonly createPreferenceLists: (members: readonly number[]) => PreferenceLists;
}

/**
 * Allowed transfers as a percentage of the minimum. The slack covers two replicas sending the same record.
 */
const MAX_PERCENT = 105;

/**
 * Checks that rebalancing sends little more than the minimum number of records. The minimum is one record
 * each time a node becomes a replica of a key in any node's view, plus one for each write that a replica
 * missed.
 *
 * Needs the `records-sent` notes and the notes about writes, and assumes that the same members imply the same
 * ring. Records that a restarted node still has on disk are not deducted from the minimum.
 */
export function checkMinimalMovement(trace: TraceIndex, options: MovementOptions): Judgement {
  const minimum = new MovementNeeds(trace, options.createPreferenceLists).count();
  const necessaryCount = minimum.newReplicas + minimum.missedWrites;
  const sends = trace.faultAndMemberEvents.filter(({ event }) => countSentRecords(event) > 0);
  const sentCount = sends.reduce((total, { event }) => total + countSentRecords(event), 0);
  const seen = `${count(sentCount, 'record')} sent, ${minimum.newReplicas} for new replicas and ${minimum.missedWrites} for missed writes`;
  return { verdict: judge(sentCount, necessaryCount, sends), seen };
}

function judge(
  sentCount: number,
  necessaryCount: number,
  sends: readonly IndexedEvent[],
): Verdict<TraceWitness> {
  if (sentCount === 0 && necessaryCount === 0) return vacuous('no record had to move');
  if (sentCount * 100 <= necessaryCount * MAX_PERCENT) return holds;
  const [largestSend] = [...sends].sort((a, b) => countSentRecords(b.event) - countSentRecords(a.event));
  return broken({
    kind: 'more records sent than needed',
    why: `stabilization sent ${count(sentCount, 'record')} where ${necessaryCount} were needed`,
    events: largestSend === undefined ? [] : [largestSend.event],
  });
}

function countSentRecords(event: IndexedEvent['event']): number {
  return event.kind === 'noted' && event.note.kind === 'records-sent' ? event.note.records : 0;
}
