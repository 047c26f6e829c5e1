/** Codes that guarantee that an operation did not and will not take effect. See Maelstrom's errors.edn. */
export const DEFINITE_ERRORS: ReadonlySet<unknown> = new Set([
  1, // node-not-found
  10, // not-supported
  11, // temporarily-unavailable
  12, // malformed-request
  14, // abort
  20, // key-does-not-exist
  21, // key-already-exists
  22, // precondition-failed
  30, // txn-conflict
]);
