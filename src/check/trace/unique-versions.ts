import type { Key, NodeId } from '../../core/ids.ts';
import type { Version } from '../../core/version.ts';
import { count } from '../../lib/words.ts';
import type { RareEvent } from '../../trace/event.ts';
import { addToList } from '../collections.ts';
import type { Verdict } from '../verdict.ts';
import { broken, holds } from '../verdict.ts';
import { findCopiesByKey, toSurveyEvent } from './survey.ts';
import type { IndexedNote, RequestEvents, TraceIndex } from './trace-index.ts';
import type { Judgement, TraceWitness } from './witness.ts';
import { compareVersions, formatVersion } from './writes.ts';

/**
 * Checks how the store assigns versions:
 *
 * - No two writes to a key share a version, and no version has two values.
 * - A version names the coordinator that chose it.
 * - Between restarts, a coordinator's versions for a key increase: a write requested after another write was
 *   decided gets a higher version.
 *
 * Writes whose notes carry no version are ignored.
 */
export function checkUniqueVersions(trace: TraceIndex): Judgement {
  const firstUses = new Map<string, VersionUse>();
  const verdict = judge(trace, firstUses);
  return { verdict, seen: count(firstUses.size, 'version') };
}

/** The first appearance in the trace of one version of one key. */
interface VersionUse {
  /** Undefined if the version appears only in the final survey of a node's records. */
  readonly request: RequestEvents | undefined;
  readonly value: string | null;
  readonly event: RareEvent;
}

/** Applies all rules. Fills `firstUses`, keyed by version and key, as a side effect. */
function judge(trace: TraceIndex, firstUses: Map<string, VersionUse>): Verdict<TraceWitness> {
  for (const request of trace.requests.values()) {
    for (const { note, event } of [...request.judged, ...request.decided]) {
      if (note.verb === 'read' || note.version === undefined) continue;
      const { key, version, value } = note;
      const versionAndKey = `${formatVersion(version)} ${key}`;
      const firstUse = firstUses.get(versionAndKey);
      if (firstUse === undefined) firstUses.set(versionAndKey, { request, value, event });
      else if (firstUse.request !== request)
        return broken(createReuseWitness('two writes under one version', versionAndKey, firstUse, event));
      else if (firstUse.value !== value)
        return broken(createReuseWitness('two values under one version', versionAndKey, firstUse, event));
    }
  }
  return (
    findReuseInSurveys(trace, firstUses) ?? findForeignVersion(trace) ?? findDecreasingVersion(trace) ?? holds
  );
}

/** Finds a final record whose version first appeared with another value. Adds new versions to `firstUses`. */
function findReuseInSurveys(
  trace: TraceIndex,
  firstUses: Map<string, VersionUse>,
): Verdict<TraceWitness> | undefined {
  for (const [key, copies] of findCopiesByKey(trace)) {
    for (const copy of copies) {
      const { version, value } = copy.record;
      const versionAndKey = `${formatVersion(version)} ${key}`;
      const firstUse = firstUses.get(versionAndKey);
      if (firstUse === undefined)
        firstUses.set(versionAndKey, { request: undefined, value, event: toSurveyEvent(copy) });
      else if (firstUse.value !== value)
        return broken(
          createReuseWitness('two values under one version', versionAndKey, firstUse, toSurveyEvent(copy)),
        );
    }
  }
  return undefined;
}

function createReuseWitness(
  kind: string,
  versionAndKey: string,
  firstUse: VersionUse,
  event: RareEvent,
): TraceWitness {
  return { kind, why: `${kind}: ${versionAndKey}`, events: [firstUse.event, event] };
}

/** Finds a version whose `writer` is not the coordinator that chose it. */
function findForeignVersion(trace: TraceIndex): Verdict<TraceWitness> | undefined {
  for (const { event, note } of findDecidedWrites(trace)) {
    if (note.version.writer === event.node) continue;
    const kind = 'a version in the name of another node';
    return broken({ kind, why: `node ${event.node} chose ${formatVersion(note.version)}`, events: [event] });
  }
  return undefined;
}

type Decision = IndexedNote<'operation-decided'> & {
  readonly note: { readonly version: Version };
  readonly requestPosition: number;
};

/** Returns the coordinators' decisions on writes, in trace order. */
function findDecidedWrites(trace: TraceIndex): readonly Decision[] {
  const decisions: Decision[] = [];
  for (const { requested, decided } of trace.requests.values()) {
    const requestPosition = requested[0]?.position;
    if (requestPosition === undefined) continue;
    for (const { position, event, note } of decided) {
      const { version } = note;
      if (note.verb !== 'read' && version !== undefined)
        decisions.push({ position, event, note: { ...note, version }, requestPosition });
    }
  }
  return decisions.sort((a, b) => a.position - b.position);
}

/**
 * Finds a write whose version is no higher than a version that its coordinator had already decided for the
 * same key.
 */
function findDecreasingVersion(trace: TraceIndex): Verdict<TraceWitness> | undefined {
  const groups = new Map<string, Decision[]>();
  for (const decision of findDecidedWrites(trace)) {
    const { event, note } = decision;
    addToList(groups, formatGroupKey(event.node, note.version.incarnation, note.key), decision);
  }
  for (const decisions of groups.values()) {
    const byRequest = [...decisions].sort((a, b) => a.requestPosition - b.requestPosition);
    // Sweep the writes in request order, tracking the highest version decided before each request.
    let precedingCount = 0;
    let newestBefore: Decision | undefined;
    for (const decision of byRequest) {
      for (
        let next = decisions[precedingCount];
        next !== undefined && next.position < decision.requestPosition;
        next = decisions[precedingCount]
      ) {
        if (newestBefore === undefined || compareVersions(next.note.version, newestBefore.note.version) > 0)
          newestBefore = next;
        precedingCount += 1;
      }
      if (newestBefore === undefined || compareVersions(decision.note.version, newestBefore.note.version) > 0)
        continue;
      return broken(createOrderWitness(newestBefore, decision));
    }
  }
  return undefined;
}

function formatGroupKey(node: NodeId, incarnation: number, key: Key): string {
  return `${node}.${incarnation} ${key}`;
}

function createOrderWitness(earlierDecision: Decision, laterDecision: Decision): TraceWitness {
  const [earlierVersion, laterVersion] = [earlierDecision, laterDecision].map(({ note }) =>
    formatVersion(note.version),
  );
  return {
    kind: 'versions of one coordinator that do not grow',
    why: `node ${laterDecision.event.node} chose ${laterVersion} for ${laterDecision.note.key} after ${earlierVersion}`,
    events: [earlierDecision.event, laterDecision.event],
  };
}
