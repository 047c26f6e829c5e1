import { nodeId } from '../../../src/base/model/ids.ts';
import type { PlacedRecord, RareEvent } from '../../../src/sim/trace/event.ts';
import { KEY, parseVersion, TICK_0 } from '../../check/trace/trace-events.ts';

/** A record of `KEY`: `a 7@n2` is a value with its version, `- 7@n2` a tombstone. */
export function copy(text: string, replicas: readonly number[] = [1, 2, 3]): PlacedRecord {
  const [value = '', version = ''] = text.split(' ');
  return {
    key: KEY,
    value: value === '-' ? null : value,
    version: parseVersion(version),
    replicas: replicas.map(nodeId),
  };
}

export function surveyed(node: number, records: readonly PlacedRecord[], members = [1, 2, 3]): RareEvent {
  return { ...TICK_0, kind: 'surveyed', node: nodeId(node), members, records };
}

/** Surveys of nodes 1, 2 and 3, which all store the same record. */
export function surveyedCopies(text: string): readonly RareEvent[] {
  return [1, 2, 3].map((node) => surveyed(node, [copy(text)]));
}
