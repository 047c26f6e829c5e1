import { InvariantError } from '../../base/lib/assert.ts';
import { CustomProtocolError } from '../../systems/sandbox/custom-protocol-error.ts';

/**
 * Calls `run` once, and returns the failed assertion or custom protocol error that aborts it, if any.
 * @throws any other error
 */
export function runUntilFailure(run: () => void): InvariantError | CustomProtocolError | undefined {
  try {
    run();
    return undefined;
  } catch (error) {
    if (error instanceof InvariantError || error instanceof CustomProtocolError) return error;
    throw error;
  }
}
