/** Returns undefined if `work` throws. Use it only where every error means the same, such as that a file is gone. */
export function attempt<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch {
    return undefined;
  }
}

/** Returns the error in place of the result if it is of this class, and throws any other. */
export function catchError<T, Caught>(type: new (...args: never[]) => Caught, work: () => T): T | Caught {
  try {
    return work();
  } catch (error) {
    if (error instanceof type) return error;
    throw error;
  }
}

/** Returns undefined if `work` throws an error of this class, and throws any other. */
export function unlessThrown<T>(type: new (...args: never[]) => Error, work: () => T): T | undefined {
  const result = catchError(type, work);
  return result instanceof type ? undefined : result;
}
