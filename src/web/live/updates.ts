// Payloads of the server-sent events of the controller, the process that manages a cluster's nodes. They are
// limited to the fields that the live cluster page reads. The names are fixed by the HTTP API.

/** The `cluster_update` event: the controller's view of the processes and the ring. */
export interface ClusterUpdate {
  readonly replica_count: number;
  readonly nodes: readonly ProcessInfo[];
  readonly ring: RingInfo | null;
  /** The faults of the last hour, newest first. */
  readonly faults: readonly NodeFault[];
  /** Whether the nodes write flight records, which replaying a fault needs. */
  readonly replays_faults: boolean;
}

/** A pause or exit of a node's process. Times are Unix time in milliseconds. */
export interface NodeFault {
  readonly node_id: number;
  /** `ended` means that the process exited. */
  readonly kind: 'paused' | 'ended';
  readonly since: number;
  /** null while the fault is ongoing. */
  readonly until: number | null;
}

export interface ProcessInfo {
  /** null until the node has finished its first start. */
  readonly node_id: number | null;
  readonly address: string;
  readonly status: 'online' | 'paused' | 'offline';
  /** How many times the process has been started. */
  readonly starts: number;
  readonly pid: number | null;
}

export interface RingInfo {
  /** The ring change in progress, if any. */
  readonly pending: object | null;
  readonly members: readonly {
    readonly node_id: number;
    readonly state: 'owner' | 'joining' | 'leaving';
    /** The fraction of the ring that the node owns. */
    readonly share: number;
  }[];
}

/** The `node_update` event: the status that each node reports about itself. */
export interface NodeUpdate {
  readonly nodes: readonly {
    readonly node_id: number | null;
    readonly address: string;
    /** null if the node is not up. */
    readonly status: NodeStatus | null;
  }[];
}

/** The status of a node, with its view of the others. */
export interface NodeStatus {
  readonly node_id: number;
  /** The number of stored records, including the tombstones of deleted keys. */
  readonly keys: number;
  /** The number of cached records. */
  readonly copies: number;
  /** Totals since the node started. Absent if it has no cache. */
  readonly cache?: { readonly hits: number; readonly misses: number; readonly prefetches: number };
  /** The number of records held for handoff to unresponsive replicas. */
  readonly hints: number;
  readonly epoch: { readonly number: number; readonly pending: boolean } | null;
  readonly members: readonly {
    readonly node_id: number;
    readonly status: 'alive' | 'suspected' | 'down';
  }[];
  readonly requests: RequestCounters;
}

/** The request counters of a node since its start. */
export interface RequestCounters {
  readonly reads: number;
  readonly writes: number;
  /**
   * A cumulative latency histogram: `count` requests took at most `ms`. The last bucket has a null bound and
   * counts all requests.
   */
  readonly within: readonly (readonly [ms: number | null, count: number])[];
}
