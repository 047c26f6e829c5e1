import { formatCount } from '../../base/lib/words.ts';
import { broken, holds, type Verdict, vacuous } from '../verdict.ts';
import type { IndexedNote, TraceIndex } from './trace-index.ts';
import type { Judgement, TraceWitness } from './witness.ts';

/**
 * Checks consensus safety for custom protocols: all nodes, across restarts, decide the same outcome for the
 * same question, such as the leader of a term or the entry at a log index. A protocol names the question in
 * the field `matter` of its `decided` note.
 * Source: Lamport, "The part-time parliament", 1998.
 */
export function checkAgreement({ protocolDecisions: decisions }: TraceIndex): Judgement {
  const firstDecisions = new Map<string, IndexedNote<'decided'>>();
  let verdict: Verdict<TraceWitness> = decisions.length === 0 ? vacuous('no node decided anything') : holds;
  // Keep the first violation, but go on counting for the summary.
  for (const decision of decisions) {
    const { matter, outcome } = decision.note;
    const firstDecision = firstDecisions.get(matter);
    if (firstDecision === undefined) firstDecisions.set(matter, decision);
    else if (firstDecision.note.outcome !== outcome && verdict.kind !== 'broken')
      verdict = broken({
        kind: 'two outcomes of one matter',
        why: `${matter}: node ${firstDecision.event.node} decided ${firstDecision.note.outcome}, but node ${decision.event.node} decided ${outcome}`,
        events: [firstDecision.event, decision.event],
      });
  }
  return {
    verdict,
    seen: `${formatCount(firstDecisions.size, 'matter')}, ${formatCount(decisions.length, 'decision')}`,
  };
}
