import type { RareEvent, TraceEvent } from '../../../sim/trace/event.ts';
import { type Recording, recordRun } from '../../explain/recording.ts';
import { explainFailure, type Story } from '../../explain/story.ts';
import type { JudgedRow } from '../../run/judge.ts';
import type { Finding } from './finding.ts';
import { type PlayedRun, toRecording } from './played-run.ts';
import { tellState } from './state-story.ts';
import { type StoredRecords, simulateStoredRecords } from './stored-records.ts';

/** A failed operation has no verdict of its own, so it is explained as a violation of `availability`. */
const AVAILABILITY_ROW: JudgedRow = {
  checker: 'availability',
  wanted: 'holds',
  verdict: 'broken',
  met: false,
  seen: '',
};

/**
 * Builds the story (the step-by-step explanation) of a finding, which is a checker violation, a lost key or a
 * failed operation. If the run was too long to keep its events, simulates it again.
 * @returns undefined if the rerun does not show the violation
 */
export function explainFinding(run: PlayedRun, finding: Finding): Story | undefined {
  if (finding.steps) return toStory(finding, finding.steps);
  const needsRerun = run.events === undefined;
  const recording = needsRerun ? recordRun(run.scenario) : toRecording(run, run.events);
  if (finding.isLostKey && finding.key !== undefined) {
    const holdings = followLostKeys(run, recording).get(finding.key);
    return toStory(finding, tellState(recording, { key: finding.key, isLost: true }, holdings)?.lines ?? []);
  }
  if (finding.row === undefined) {
    // A failed operation. Stories identify events by identity, and a rerun creates new event objects.
    const events = needsRerun ? findEqualEvents(recording.events, finding.events) : finding.events;
    return explainFailure(recording, AVAILABILITY_ROW, { kind: 'unanswered', why: finding.what, events });
  }
  const checkerResult = recording.judged.rows[finding.row];
  if (checkerResult?.witness === undefined) return undefined;
  return explainFailure(recording, checkerResult, checkerResult.witness);
}

function toStory({ what: why, from, to }: Finding, lines: Story['lines']): Story {
  return { checker: '', meaning: '', isExpected: false, why, conditions: [], lines, from, to, slice: [] };
}

const holdingsByRun = new WeakMap<PlayedRun, StoredRecords['holdings']>();

/** One simulation serves the stories of all lost keys. */
function followLostKeys(run: PlayedRun, { scenario, judged }: Recording): StoredRecords['holdings'] {
  const keys = judged.facts?.lostKeys.map(({ key }) => key) ?? [];
  const asksReplicas = scenario.protocol?.ownNode?.isSolution === true;
  const holdings = holdingsByRun.get(run) ?? simulateStoredRecords(scenario, keys, { asksReplicas }).holdings;
  holdingsByRun.set(run, holdings);
  return holdings;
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
