/** The final state of a run. A survey is the event in which a running node lists its members and records at the end. */
import type { Key, NodeId } from '../../core/ids.ts';
import { compareText } from '../../lib/order.ts';
import type { RareEvent, SurveyedRecord } from '../../trace/event.ts';
import { addToList } from '../collections.ts';
import type { TraceIndex } from './trace-index.ts';
import { compareVersions } from './writes.ts';

type SurveyEvent = Extract<RareEvent, { readonly kind: 'surveyed' }>;

/** The record of a key at one running node at the end of the run. */
export interface Copy {
  readonly node: NodeId;
  readonly record: SurveyedRecord;
  /** Whether the node considers itself a replica of the key. */
  readonly isReplica: boolean;
  readonly survey: SurveyEvent;
}

/** All copies by key: keys in code-unit order, copies in the order of the survey. */
export function findCopiesByKey(trace: TraceIndex): ReadonlyMap<Key, readonly Copy[]> {
  const copies = new Map<Key, Copy[]>();
  for (const survey of trace.surveys) {
    const { node } = survey;
    for (const record of survey.records) {
      const copy = { node, record, isReplica: record.replicas.includes(node), survey };
      addToList(copies, record.key, copy);
    }
  }
  return new Map([...copies].sort(([a], [b]) => compareText(a, b)));
}

/** The copy with the newest version. */
export function findNewestCopy(copies: readonly Copy[]): Copy | undefined {
  let newest: Copy | undefined;
  for (const copy of copies) {
    if (newest === undefined || compareVersions(copy.record.version, newest.record.version) > 0)
      newest = copy;
  }
  return newest;
}

/** The survey of a copy's node with only this record, since a witness need not show the others. */
export function toSurveyEvent({ survey, record }: Copy): SurveyEvent {
  return { ...survey, records: [record] };
}
