import { count } from '../../lib/words.ts';
import type { Verdict } from '../verdict.ts';
import { broken, holds, vacuous } from '../verdict.ts';
import type { PreferenceLists } from './movement-needs.ts';
import { MovementNeeds } from './movement-needs.ts';
import type { IndexedEvent, TraceIndex } from './trace-index.ts';
import type { Judgement, TraceWitness } from './witness.ts';

export interface MovementOptions {
  /** Returns the preference lists of the ring with these members, ascending. */
  readonly createPreferenceLists: (members: readonly number[]) => PreferenceLists;
}

/** Maximum of sent records, in percent of the necessary ones. Above 100, since two replicas may offer the same one. */
const MAX_PERCENT = 105;

/**
 * Stabilization sends hardly more records than necessary: one to each node that becomes a replica of a key
 * according to any running node, and one for each write that a replica missed. Up to five percent more are
 * allowed.
 * Requires notes about all sent records (`records-sent`) and writes, and that nodes with the same members see
 * the same ring. The records that a restarted node still has on its disk are not subtracted.
 */
export function checkMinimalMovement(trace: TraceIndex, options: MovementOptions): Judgement {
  const necessary = new MovementNeeds(trace, options.createPreferenceLists).count();
  const necessaryRecords = necessary.newReplicas + necessary.missedWrites;
  const sends = trace.faultAndMemberEvents.filter(({ event }) => countSentRecords(event) > 0);
  const sent = sends.reduce((total, { event }) => total + countSentRecords(event), 0);
  const seen = `${count(sent, 'record')} sent, ${necessary.newReplicas} for new replicas and ${necessary.missedWrites} for missed writes`;
  return { verdict: judge(sent, necessaryRecords, sends), seen };
}

function judge(
  sent: number,
  necessaryRecords: number,
  sends: readonly IndexedEvent[],
): Verdict<TraceWitness> {
  if (sent === 0 && necessaryRecords === 0) return vacuous('no record had to move');
  if (sent * 100 <= necessaryRecords * MAX_PERCENT) return holds;
  const largest = sends.reduce<IndexedEvent | undefined>(
    (best, send) =>
      best === undefined || countSentRecords(send.event) > countSentRecords(best.event) ? send : best,
    undefined,
  );
  return broken({
    kind: 'more records sent than needed',
    why: `stabilization sent ${count(sent, 'record')} where ${necessaryRecords} were needed`,
    events: largest === undefined ? [] : [largest.event],
  });
}

function countSentRecords(event: IndexedEvent['event']): number {
  return event.kind === 'noted' && event.note.kind === 'records-sent' ? event.note.records : 0;
}
