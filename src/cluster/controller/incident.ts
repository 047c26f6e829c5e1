import { QueryParameters } from '../server/rest/parameters.ts';
import { Problem } from '../server/rest/problem.ts';
import type { NodeFault } from './fault-log.ts';

/** The time window around one node's fault, which the dashboard can replay. Times are Unix milliseconds. */
export interface Incident {
  readonly node: number;
  /** The start of the fault. */
  readonly since: number;
  readonly from: number;
  readonly until: number;
  /** The faults of all nodes that overlap the window. A silent node is replayed as paused. */
  readonly faults: readonly NodeFault[];
}

/** How much time before and after the fault is included. */
const BEFORE_FAULT_MS = 10_000;
const AFTER_FAULT_MS = 5_000;
/** A longer fault is cut off after this long. */
const MAX_FAULT_MS = 20_000;

/** Returns the incident for a query such as `node=3&since=1700000000000`, or throws a 404 `Problem`. */
export function findIncident(faults: readonly NodeFault[], query: string, now: number): Incident {
  const parameters = new QueryParameters(query, 'any');
  const node = Number(parameters.getText('node'));
  const faultStart = Number(parameters.getText('since'));
  const fault = faults.find((candidate) => candidate.node_id === node && candidate.since === faultStart);
  if (fault === undefined)
    throw new Problem(
      404,
      'No such fault',
      'the controller remembers faults for an hour, and only while it runs; /cluster/events lists them',
    );
  const from = faultStart - BEFORE_FAULT_MS;
  const until = Math.min(now, Math.min(fault.until ?? now, faultStart + MAX_FAULT_MS) + AFTER_FAULT_MS);
  return {
    node,
    since: faultStart,
    from,
    until,
    faults: faults
      .filter((other) => other.since <= until && (other.until ?? now) >= from)
      .map((other) => (other.kind === 'silent' ? { ...other, kind: 'paused' } : other)),
  };
}
