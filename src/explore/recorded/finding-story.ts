import type { TraceWitness } from '../../check/trace/witness.ts';
import type { RareEvent, TraceEvent } from '../../trace/event.ts';
import { recordRun } from '../explain/recording.ts';
import type { Story } from '../explain/story.ts';
import { explainFailure } from '../explain/story.ts';
import type { JudgedRow } from '../judge.ts';
import type { Finding } from './finding.ts';
import type { PlayedRun } from './played-run.ts';

/** A failed operation has no verdict of its own, so it is explained as a violation of `availability`. */
const AVAILABILITY_ROW: JudgedRow = {
  checker: 'availability',
  wanted: 'holds',
  verdict: 'broken',
  met: false,
  seen: '',
};

/**
 * Builds the step-by-step explanation of a finding. If the run was too long to keep its events, simulates it
 * again.
 */
export function explainFinding(
  run: PlayedRun,
  { what, row: rowIndex, events: evidence }: Finding,
): Story | undefined {
  const { scenario, judged, playback, events } = run;
  const { points, digest } = playback.outcome;
  const recording = events === undefined ? recordRun(scenario) : { scenario, events, judged, points, digest };
  if (rowIndex !== undefined) {
    const judgedRow = recording.judged.rows[rowIndex];
    return judgedRow?.witness === undefined
      ? undefined
      : explainFailure(recording, judgedRow, judgedRow.witness);
  }
  // A rerun creates new event objects, and stories identify events by identity, so look up the new ones.
  const witnessEvents = events === undefined ? findEqualEvents(recording.events, evidence) : evidence;
  const witness: TraceWitness = { kind: 'unanswered', why: what, events: witnessEvents };
  return explainFailure(recording, AVAILABILITY_ROW, witness);
}

/** Returns the request, reply and timeout events that are deeply equal to an event in `evidence`. */
function findEqualEvents(
  events: readonly TraceEvent[],
  evidence: readonly RareEvent[],
): readonly RareEvent[] {
  const evidenceTexts = new Set(evidence.map((event) => JSON.stringify(event)));
  return events
    .filter((event) => event.kind === 'requested' || event.kind === 'replied' || event.kind === 'gave-up')
    .filter((event) => evidenceTexts.has(JSON.stringify(event)));
}
