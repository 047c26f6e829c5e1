/** A real program could not be run any further. That is no fault of the program, so the run has no verdict. */
export class TracerError extends Error {
  override readonly name = 'TracerError';

  constructor(hostName: string, reason: string) {
    super(`${hostName} could not be run, so there is no verdict: ${reason}`);
  }
}

/** The real machine lacks disk space, memory, descriptors or process IDs. Other runs would too, so a search stops. */
export class ShortageError extends TracerError {
  constructor(reason: string) {
    super('the test', reason);
  }
}
