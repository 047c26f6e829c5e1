/** The models as scenarios spell them, strongest first. `regular` and `k-atomic` are incomparable. */
export const CONSISTENCY_MODELS = [
  'linearizable',
  'regular',
  'k-atomic',
  'monotonic reads and read your writes',
  'monotonic reads',
  'read your writes',
  'convergent',
] as const;

export type ConsistencyModel = (typeof CONSISTENCY_MODELS)[number];

/** The isolation levels of transactions, by the names that Elle gives them. */
export const ISOLATION_LEVELS = [
  'read-uncommitted',
  'read-committed',
  'monotonic-atomic-view',
  'snapshot-isolation',
  'strong-session-snapshot-isolation',
  'strong-snapshot-isolation',
  'repeatable-read',
  'serializable',
  'strong-session-serializable',
  'strong-serializable',
  'strict-serializable',
] as const;

export type IsolationLevel = (typeof ISOLATION_LEVELS)[number];
