/** Limits of the requests to a node that no setting changes. `docs/operations.md#limits` lists them. */
export const LIMITS = {
  /** Length of a key in UTF-8. */
  keyBytes: 1_024,
  /** Number of keys that one request may read. */
  keysPerRequest: 1_000,
  /** Length of the URL and the headers of a request, which is the default of Node. */
  headBytes: 16_384,
  /** Number of keys in one page of a listing. */
  keysPerPage: 10_000,
  /** Timeout that a client may set. */
  timeoutMs: 60_000,
  /** Time to live of a value: ten years. */
  ttlMs: 10 * 365 * 24 * 3_600_000,
  /** Number of clients that watch keys at one node. */
  watchers: 1_000,
} as const;
