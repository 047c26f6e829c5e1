/** A real program could not be run any further. That is no fault of the program, so the run has no verdict. */
export class TracerError extends Error {
  override readonly name = 'TracerError';

  constructor(hostName: string, reason: string) {
    super(`${hostName} could not be run, so there is no verdict: ${reason}`);
  }
}
