import type { RareEvent, TraceEvent } from '../../../sim/trace/event.ts';
import { recordRun } from '../../explain/recording.ts';
import { explainFailure, type Story } from '../../explain/story.ts';
import type { JudgedRow } from '../../run/judge.ts';
import type { Finding } from './finding.ts';
import { type PlayedRun, toRecording } from './played-run.ts';

/** A failed operation has no verdict of its own, so it is explained as a violation of `availability`. */
const AVAILABILITY_ROW: JudgedRow = {
  checker: 'availability',
  wanted: 'holds',
  verdict: 'broken',
  met: false,
  seen: '',
};

/**
 * Builds the story (the step-by-step explanation) of a finding, which is a checker violation or a failed
 * operation. If the run was too long to keep its events, simulates it again.
 * @returns undefined if the rerun does not show the violation
 */
export function explainFinding(run: PlayedRun, finding: Finding): Story | undefined {
  const { steps: lines, what: why, from, to } = finding;
  if (lines)
    return { checker: '', meaning: '', isExpected: false, why, conditions: [], lines, from, to, slice: [] };
  const needsRerun = run.events === undefined;
  const recording = needsRerun ? recordRun(run.scenario) : toRecording(run, run.events);
  if (finding.row === undefined) {
    // A failed operation. Stories identify events by identity, and a rerun creates new event objects.
    const events = needsRerun ? findEqualEvents(recording.events, finding.events) : finding.events;
    return explainFailure(recording, AVAILABILITY_ROW, { kind: 'unanswered', why: finding.what, events });
  }
  const checkerResult = recording.judged.rows[finding.row];
  if (checkerResult?.witness === undefined) return undefined;
  return explainFailure(recording, checkerResult, checkerResult.witness);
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
