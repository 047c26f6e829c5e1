/** Fixed upper limits on client requests. They are documented in `docs/store/settings.md#limits`. */
export const LIMITS = {
  /** Key length, in UTF-8 bytes. */
  keyBytes: 1_024,
  /** More than earlier releases could store. */
  valueDepth: 10_000,
  /** Keys in one multi-key read. */
  keysPerRequest: 1_000,
  /** Size of a request's URL and headers. This is Node's default. */
  headBytes: 16_384,
  /** Keys in one page of a listing. */
  keysPerPage: 10_000,
  /** The timeout that a client may request. */
  timeoutMs: 60_000,
  /** A value's time to live: ten years. */
  ttlMs: 10 * 365 * 24 * 3_600_000,
  /** Keys and locks in one transaction. */
  keysPerTransaction: 64,
  /** The values of one transaction together. */
  transactionBytes: 1_048_576,
  /** The value of a lock, which each renewal writes again. */
  lockValueBytes: 16_384,
  /** The shortest and the longest time to live of a lock: one day. */
  minLeaseMs: 100,
  leaseMs: 24 * 3_600_000,
  /** Concurrent watches per node. */
  watchers: 1_000,
} as const;
