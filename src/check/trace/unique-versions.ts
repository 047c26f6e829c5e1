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
 * No two writes of a key share a version, and no version has two values. A version names the coordinator that chose it.
 * The versions that an incarnation of a coordinator chooses for a key increase: a write that was requested after the
 * decision on another one gets a newer version.
 * Requires that the notes of writes contain their versions; others are ignored.
 */
export function checkUniqueVersions(trace: TraceIndex): Judgement {
  const uses = new Map<string, VersionUse>();
  return { verdict: judge(trace, uses), seen: count(uses.size, 'version') };
}

/** The first event of the trace that shows a version of a key. */
interface VersionUse {
  /** Undefined if only a survey shows it. */
  readonly request: RequestEvents | undefined;
  readonly value: string | null;
  readonly event: RareEvent;
}

function judge(trace: TraceIndex, uses: Map<string, VersionUse>): Verdict<TraceWitness> {
  for (const request of trace.requests.values()) {
    for (const { note, event } of [...request.judged, ...request.decided]) {
      if (note.verb === 'read' || note.version === undefined) continue;
      const { key, version, value } = note;
      const name = `${formatVersion(version)} ${key}`;
      const firstUse = uses.get(name);
      if (firstUse === undefined) uses.set(name, { request, value, event });
      else if (firstUse.request !== request)
        return broken(createReuseWitness('two writes under one version', name, firstUse, event));
      else if (firstUse.value !== value)
        return broken(createReuseWitness('two values under one version', name, firstUse, event));
    }
  }
  return (
    findReuseInSurveys(trace, uses) ?? findForeignVersion(trace) ?? findDecreasingVersion(trace) ?? holds
  );
}

function findReuseInSurveys(
  trace: TraceIndex,
  uses: Map<string, VersionUse>,
): Verdict<TraceWitness> | undefined {
  for (const [key, copies] of findCopiesByKey(trace)) {
    for (const copy of copies) {
      const { version, value } = copy.record;
      const name = `${formatVersion(version)} ${key}`;
      const firstUse = uses.get(name);
      if (firstUse === undefined) uses.set(name, { request: undefined, value, event: toSurveyEvent(copy) });
      else if (firstUse.value !== value)
        return broken(
          createReuseWitness('two values under one version', name, firstUse, toSurveyEvent(copy)),
        );
    }
  }
  return undefined;
}

function createReuseWitness(
  kind: string,
  name: string,
  firstUse: VersionUse,
  event: RareEvent,
): TraceWitness {
  return { kind, why: `${kind}: ${name}`, events: [firstUse.event, event] };
}

/** A version whose writer is not the coordinator that decided on it. */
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
  /** Position of its request. */
  readonly requestedAt: number;
};

/** All decisions on writes, in order. */
function findDecidedWrites(trace: TraceIndex): readonly Decision[] {
  const decisions: Decision[] = [];
  for (const { requested, decided } of trace.requests.values()) {
    const requestedAt = requested[0]?.position;
    if (requestedAt === undefined) continue;
    for (const { position, event, note } of decided) {
      const { version } = note;
      if (note.verb !== 'read' && version !== undefined)
        decisions.push({ position, event, note: { ...note, version }, requestedAt });
    }
  }
  return decisions.sort((a, b) => a.position - b.position);
}

/**
 * A write whose version is not newer than that of a write which the same coordinator had decided on before the
 * request.
 */
function findDecreasingVersion(trace: TraceIndex): Verdict<TraceWitness> | undefined {
  const groups = new Map<string, Decision[]>();
  for (const decision of findDecidedWrites(trace)) {
    const name = groupId(decision.event.node, decision.note.version.incarnation, decision.note.key);
    addToList(groups, name, decision);
  }
  for (const decisions of groups.values()) {
    const byRequest = [...decisions].sort((a, b) => a.requestedAt - b.requestedAt);
    // Number of decisions that precede the request, and the newest version among them.
    let precedingDecisions = 0;
    let newestBefore: Decision | undefined;
    for (const decision of byRequest) {
      for (
        let next = decisions[precedingDecisions];
        next !== undefined && next.position < decision.requestedAt;
        next = decisions[precedingDecisions]
      ) {
        if (newestBefore === undefined || compareVersions(next.note.version, newestBefore.note.version) > 0)
          newestBefore = next;
        precedingDecisions += 1;
      }
      if (newestBefore === undefined || compareVersions(decision.note.version, newestBefore.note.version) > 0)
        continue;
      return broken(createOrderWitness(newestBefore, decision));
    }
  }
  return undefined;
}

function groupId(node: NodeId, incarnation: number, key: Key): string {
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
