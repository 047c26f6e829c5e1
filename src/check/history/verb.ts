/**
 * The operations of clients. `read write cas` are those of registers, the others those of a key-value store; a
 * history has only one of the two.
 */
export type Verb = 'read' | 'write' | 'cas' | 'get' | 'put' | 'append' | 'delete' | 'create' | 'update';

/** The two sets of operations: those of registers, and those of a key-value store. */
export type Family = 'register' | 'store';

/** Operations as numbers, for the columns of a history. */
export const verbCode = {
  read: 0,
  write: 1,
  cas: 2,
  get: 3,
  put: 4,
  append: 5,
  delete: 6,
  create: 7,
  update: 8,
} as const satisfies Record<Verb, number>;

/**
 * A `cas` that failed because it found another value than the expected one: it changes nothing, but shows which
 * value was not there. See `withMismatches`.
 */
export const MISMATCH = 9;

/** By code; a mismatch is shown as `cas`. */
export const verbNames: readonly Verb[] = [
  'read',
  'write',
  'cas',
  'get',
  'put',
  'append',
  'delete',
  'create',
  'update',
  'cas',
];

/** Whether the operation observes the state without changing it. */
export function isReadOnly(code: number): boolean {
  return code === verbCode.read || code === verbCode.get || code === MISMATCH;
}

/** Whether the operation is possible in any state, and the state after it does not depend on the state before. */
export function isBlindWrite(code: number): boolean {
  return code === verbCode.write || code === verbCode.put;
}

/** Whether the state after the operation does not depend on the state before, though the operation may need one. */
export function replacesState(code: number): boolean {
  return isBlindWrite(code) || code === verbCode.update || code === verbCode.delete;
}
