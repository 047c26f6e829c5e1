import type { WorkerState } from './worker.ts';

/** A period during which a node's process was paused, did not reply, or was not running. Times are Unix milliseconds. */
export interface NodeFault {
  readonly node_id: number;
  readonly kind: 'paused' | 'silent' | 'ended';
  readonly since: number;
  /** Null while the fault is ongoing. */
  readonly until: number | null;
}

const RETENTION_MS = 3_600_000;
const MAX_FAULTS = 100;

/** The fault that each worker state represents. */
const FAULT_KINDS: Readonly<Record<WorkerState | 'silent', NodeFault['kind'] | undefined>> = {
  up: undefined,
  paused: 'paused',
  silent: 'silent',
  starting: 'ended',
  down: 'ended',
};

/** The controller's record of node faults in the last hour, for dashboards that are opened later. */
export class FaultLog {
  #faults: readonly NodeFault[] = [];

  /** Returns the faults that are ongoing or ended within the last hour, newest first. */
  recentFaults(now: number): readonly NodeFault[] {
    return this.#faults.filter(({ until }) => until === null || now - until < RETENTION_MS);
  }

  /** Records a new state of a node's process. Ends its ongoing fault, and starts one unless it is up. */
  record(node: number, state: WorkerState | 'silent', now: number): void {
    const ongoingFault = this.#faults.find((fault) => fault.node_id === node && fault.until === null);
    const kind = FAULT_KINDS[state];
    if (ongoingFault?.kind === kind) return;
    const earlierFaults = this.#faults.map((fault) =>
      fault === ongoingFault ? { ...fault, until: now } : fault,
    );
    const newFaults: readonly NodeFault[] =
      kind === undefined ? [] : [{ node_id: node, kind, since: now, until: null }];
    this.#faults = [...newFaults, ...earlierFaults].slice(0, MAX_FAULTS);
  }
}
