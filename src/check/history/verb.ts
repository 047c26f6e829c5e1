/**
 * The name of a client operation. Registers have `read`, `write` and `cas`. Key-value stores have `cas` and
 * the rest. A history cannot mix the two families.
 */
export type Verb = 'read' | 'write' | 'cas' | 'get' | 'put' | 'append' | 'delete' | 'create' | 'update';

/** The type of object that a history operates on. */
export type Family = 'register' | 'store';

/** Numeric codes for `History.verb`. The order matters to `getFamily` and `dependsOnUnnamedValue`. */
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
 * Pseudo-verb for a `cas` that was refused. It changes nothing, but proves that the key did not hold the
 * expected value. See `withMismatches`.
 */
export const MISMATCH = 9;

/** Verb names indexed by code. The last entry displays `MISMATCH` as `cas`. */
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

/** Returns true if `verb` names a read of a register or of a store. */
export function isReadVerb(verb: string | undefined): boolean {
  return verb === 'read' || verb === 'get';
}

/** Returns true if the operation takes no argument, so that a value recorded with it is its result. */
export function returnsOnlyResult(verb: string): boolean {
  return /^(read|r|get|dequeue|pop|drain|generate)$/.test(verb);
}

/** True for append, delete, create, update and `MISMATCH`: they depend on a value that they do not name. */
export function dependsOnUnnamedValue(code: number): boolean {
  return code > verbCode.put;
}

/** Returns true if the operation observes the state without changing it. */
export function isReadOnly(code: number): boolean {
  return code === verbCode.read || code === verbCode.get || code === MISMATCH;
}

/** Returns true if the operation of a key-value store compares the key's value with `History.observed`. */
export function comparesValue(code: number): boolean {
  return code === verbCode.get || code === verbCode.cas || code === MISMATCH;
}

/** Returns true if the operation is legal in any state and overwrites that state. */
export function isBlindWrite(code: number): boolean {
  return code === verbCode.write || code === verbCode.put;
}

/** Returns true if the operation overwrites the state. Unlike a blind write, it may need the key to exist. */
export function replacesState(code: number): boolean {
  return isBlindWrite(code) || code === verbCode.update || code === verbCode.delete;
}
