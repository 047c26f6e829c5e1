/**
 * The log entry that says how long a restart must wait for this node's leases. Version 0.14.0 would reject a new kind,
 * so it is a `hint-over` with a counter that no record has, which removes no hint there.
 */
import { key, nodeId } from '../../../base/model/ids.ts';
import { type Ticks, ticks } from '../../../base/model/time.ts';
import type { LogEntry } from '../log-entry.ts';

const KEY = key('leases');
const ANY_NODE = nodeId(1);

export function toLeaseEntry(waitTicks: Ticks): LogEntry {
  // Incarnations start at 1.
  const version = { counter: 0, writer: ANY_NODE, incarnation: 1 + waitTicks };
  return { kind: 'hint-over', owner: ANY_NODE, key: KEY, version };
}

/** Returns undefined for any other entry. */
export function fromLeaseEntry(entry: LogEntry): Ticks | undefined {
  if (entry.kind !== 'hint-over' || entry.key !== KEY || entry.version.counter !== 0) return undefined;
  return ticks(entry.version.incarnation - 1);
}
