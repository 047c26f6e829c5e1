import type { WorkerState } from './worker.ts';

/** A period during which a node's process was paused, did not reply, or was not running. Times are Unix milliseconds. */
export interface NodeFault {
  readonly node_id: number;
  readonly kind: 'paused' | 'silent' | 'ended';
  readonly since: number;
  /** Null until the node is back, or has been replaced or removed. */
  readonly until: number | null;
}

/** A node was forced out of the ring, so keys may be lost. If `node_id` is null, all nodes died with all keys. */
export interface DataLoss {
  readonly node_id: number | null;
  /** In Unix milliseconds. */
  readonly at: number;
}

const RETENTION_MS = 3_600_000;
const MAX_FAULTS = 100;

/** A node is `gone` once it has been replaced or removed. */
type NodeState = WorkerState | 'silent' | 'gone';

/** The fault that each state represents. */
const FAULT_KINDS: Readonly<Record<NodeState, NodeFault['kind'] | undefined>> = {
  up: undefined,
  gone: undefined,
  paused: 'paused',
  silent: 'silent',
  starting: 'ended',
  down: 'ended',
};

/** The controller's record of node faults in the last hour, for dashboards that are opened later. */
export class FaultLog {
  #faults: readonly NodeFault[] = [];
  /** Oldest first. They do not expire, since lost keys stay lost. */
  losses: readonly DataLoss[] = [];

  /** A loss of all keys replaces the earlier losses. */
  recordLoss(node: number | null, now: number): void {
    if (node === null) this.losses = [];
    if (this.losses.every(({ node_id: id }) => id !== node))
      this.losses = [...this.losses, { node_id: node, at: now }];
  }

  /** Returns the faults that are ongoing or ended within the last hour, newest first. */
  recentFaults(now: number): readonly NodeFault[] {
    return this.#faults.filter(({ until }) => until === null || now - until < RETENTION_MS);
  }

  /** Records a new state of a node's process. Ends its ongoing fault, and starts one unless it is up or gone. */
  record(node: number, state: NodeState, now: number): void {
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
