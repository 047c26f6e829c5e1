// Response bodies of the controller's REST API, limited to the fields that the live cluster page reads.

/** `GET /ring/arcs`: the hash ring as one node sees it. An arc is the range between two tokens. */
export interface ArcsResponse {
  readonly addresses: readonly (string | null)[];
  /** The end position of each arc. */
  readonly tokens: readonly number[];
  /** The owner of each arc, as an index into `addresses`. */
  readonly owners: readonly number[];
}

/** `GET /cluster/records/{key}`: the record that each node stores for a key. */
export interface RecordsResponse {
  /** Primary first. */
  readonly replica_node_ids: readonly number[];
  readonly records: readonly KeyRecord[];
  /** Nodes that did not reply. */
  readonly unanswered_node_ids: readonly number[];
}

/** `GET /partition/{key}`: the replicas of a key. */
export interface PartitionResponse {
  /** Primary first. */
  readonly replica_node_ids: readonly number[];
}

export interface KeyRecord {
  readonly node_id: number;
  readonly version: string;
  /** A prefix of the value's JSON; undefined if the key was deleted. */
  readonly value?: string;
  /** The length of the whole value. */
  readonly length?: number;
}

/** `GET /kv`: the keys of the cluster. */
export interface KeysResponse {
  readonly keys: readonly string[];
}

/** `GET /cluster/nodes/{id}/dump`: the data stored on one node. */
export interface DumpResponse {
  readonly data: Readonly<Record<string, unknown>>;
}
