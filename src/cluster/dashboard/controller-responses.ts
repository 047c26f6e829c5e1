// Response bodies of the controller's REST API, limited to the fields that the live cluster page reads.

/** `GET /ring/arcs`: the hash ring as one node sees it. An arc is the range between two tokens. */
export interface ArcsResponse {
  readonly node_ids: readonly number[];
  /** The end position of each arc. */
  readonly tokens: readonly number[];
  /** The owner of each arc, as an index into `node_ids`. */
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

export interface KeyRecord {
  readonly node_id: number;
  readonly version: string;
  /** A prefix of the value's JSON; undefined if the key was deleted. */
  readonly value?: string;
  /** The length of the whole value. */
  readonly length?: number;
}

/** `GET /cluster/keys`: a page of the keys that the nodes hold. */
export interface KeysResponse {
  /** `node_ids` are the nodes that have the newest value. */
  readonly keys: readonly { readonly key: string; readonly node_ids: readonly number[] }[];
  readonly unanswered_node_ids: readonly number[];
  /** Absent on the last page. */
  readonly cursor?: string;
}
