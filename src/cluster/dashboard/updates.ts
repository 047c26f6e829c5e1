// Payloads of the server-sent events of the controller, the process that manages a cluster's nodes. They are
// limited to the fields that the live cluster page reads. The names are fixed by the HTTP API.

/** The latest reports from the controller and the nodes. */
export interface ClusterState {
  readonly update: ClusterUpdate;
  /** The statuses of the nodes that have answered, by address. */
  readonly statuses: ReadonlyMap<string, NodeStatus>;
}

/** The `cluster_update` event: the controller's view of the processes and the ring. */
export interface ClusterUpdate {
  readonly replica_count: number;
  readonly nodes: readonly ProcessInfo[];
  readonly ring: RingInfo | null;
  /** The faults of the last hour, newest first. */
  readonly faults: readonly NodeFault[];
  /** The nodes that were forced out of the ring, oldest first. `node_id` is null if all keys were lost. */
  readonly losses: readonly { readonly node_id: number | null; readonly at: number }[];
  /** Whether the nodes have no disk, so that a node ends with its process. */
  readonly in_memory: boolean;
  /** Whether the nodes write flight records, which replaying a fault needs. */
  readonly replays_faults: boolean;
}

/** A pause, silence or exit of a node's process. Times are Unix time in milliseconds. */
export interface NodeFault {
  readonly node_id: number;
  /** A `silent` process runs but does not reply. `ended` means that it exited. */
  readonly kind: 'paused' | 'silent' | 'ended';
  readonly since: number;
  /** null until the node is back, or has been replaced or removed. */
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
  /** Whether the controller was asked to remove the node. */
  readonly leaving?: boolean;
  /** Set for a new node whose first start fails. */
  readonly failed_start?: { readonly worker: number; readonly detail: string };
}

export interface RingInfo {
  readonly epoch: number | null;
  /** The ring change in progress, if any. */
  readonly pending: { readonly waiting_for: readonly number[] | null } | null;
  readonly members: readonly {
    readonly node_id: number;
    readonly state: 'owner' | 'joining' | 'leaving';
    /** The fraction of the ring that the node owns. */
    readonly share: number;
  }[];
}

/** The `node_update` event: the status that each node reports about itself. */
export interface NodeUpdate {
  /** `status` is null if the node has not answered. */
  readonly nodes: readonly {
    readonly address: string;
    readonly status: NodeStatus | null;
    readonly warning?: string;
  }[];
}

/** The values that a node holds in the arcs of the ring that have these replicas. */
export interface RangeCount {
  readonly replicas: readonly number[];
  readonly keys: number;
  /** A hash of the keys and their versions. */
  readonly digest: number;
}

/** The status of a node, with its view of the others. A node of 0.12.0 has none of the optional fields but `cache`. */
export interface NodeStatus {
  readonly node_id: number;
  readonly status: 'ready' | 'not_ready';
  /** Why it is not ready. */
  readonly detail?: string;
  /** What needs attention. It comes from the node's `/ready`. */
  readonly warning?: string | undefined;
  readonly recovering?: boolean;
  /** The number of stored records, including tombstones. */
  readonly keys: number;
  /** Absent until the node has counted its keys. */
  readonly ranges?: readonly RangeCount[];
  /** Absent if the node evicts nothing. */
  readonly capacity?: {
    readonly entries: number;
    readonly max_entries: number | null;
    readonly bytes: number;
    readonly max_bytes: number | null;
    /** Since the node started. */
    readonly evictions: number;
  };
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
