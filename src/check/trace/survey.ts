/**
 * Gives checkers the final state of a run, from its surveys. A survey is an event at the end of the run in
 * which a live node reports its member list and all of its records.
 */
import type { Key, NodeId } from '../../core/ids.ts';
import { compareText } from '../../lib/order.ts';
import type { RareEvent, SurveyedRecord } from '../../trace/event.ts';
import { addToList } from '../collections.ts';
import type { TraceIndex } from './trace-index.ts';
import { compareVersions } from './writes.ts';

type SurveyEvent = Extract<RareEvent, { readonly kind: 'surveyed' }>;

/** One live node's record for a key at the end of the run. */
export interface Copy {
  readonly node: NodeId;
  readonly record: SurveyedRecord;
  /** True if the node considers itself a replica of the key. */
  readonly isReplica: boolean;
  readonly survey: SurveyEvent;
}

/** Groups all surveyed records by key, with the keys sorted. */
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

/** Returns the copy with the highest version, or undefined if there are no copies. */
export function findNewestCopy(copies: readonly Copy[]): Copy | undefined {
  let newest: Copy | undefined;
  for (const copy of copies) {
    if (newest === undefined || compareVersions(copy.record.version, newest.record.version) > 0)
      newest = copy;
  }
  return newest;
}

/** Returns the copy's survey event reduced to just this record, for use as evidence in a witness. */
export function toSurveyEvent({ survey, record }: Copy): SurveyEvent {
  return { ...survey, records: [record] };
}
