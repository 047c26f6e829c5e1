import { key, nodeId } from '../../../../src/base/model/ids.ts';
import type { LogEntry } from '../../../../src/store/node/log-entry.ts';

/** @returns the entry at an index of an arbitrary log */
export function createPut(index: number, value = JSON.stringify({ index })): LogEntry {
  return {
    kind: 'put',
    record: {
      key: key(`k${index % 7}`),
      version: { counter: index + 1, writer: nodeId(1), incarnation: 1 },
      value,
    },
  };
}
