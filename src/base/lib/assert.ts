/** Signals a bug in this program, as opposed to bad input or a network failure. The CLI exits with 70. */
export class InvariantError extends Error {
  override readonly name = 'InvariantError';
}

/**
 * Throws an `InvariantError` unless `condition` is true.
 * @param actual the offending value, appended to the message. Passing it separately avoids building a string
 * on every call.
 */
export function assert(condition: boolean, message: string, actual?: number | string): asserts condition {
  if (!condition) throw new InvariantError(actual === undefined ? message : `${message} ${actual}`);
}

/** For the `default` case of an exhaustive `switch`. Fails to compile if a variant is not handled. */
export function unreachable(value: never): never {
  throw new InvariantError(`unreachable variant: ${JSON.stringify(value)}`);
}

/**
 * Returns `value`, or throws an `InvariantError` such as "missing ballot 3" if it is undefined.
 * @param description names the value in the error message
 * @param id an optional number or name to append to the message
 */
export function must<T>(value: T | undefined, description: string, id?: number | string): T {
  if (value === undefined) missing(description, id);
  return value;
}

/** Throws like `must`. In hot code, `value ?? missing('…')` avoids a call when the value is present. */
export function missing(description: string, id?: number | string): never {
  throw new InvariantError(`missing ${description}${id === undefined ? '' : ` ${id}`}`);
}
