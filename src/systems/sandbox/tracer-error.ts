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

/** The watchdog has ended a tick that was only slow, as under load or during a long garbage collection. */
export class MachineBusyError extends TracerError {
  constructor(hostAndTime: string) {
    super(
      hostAndTime,
      'the machine was too busy to finish the tick in time, and a replay found no endless loop; run it again',
    );
  }
}

const MAX_BUSY_ATTEMPTS = 3;

/** Begins a run again if a busy machine has ended it. `run` must create all that listens to the run. */
export function repeatIfBusy<Result>(run: () => Result): Result {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return run();
    } catch (error) {
      if (!(error instanceof MachineBusyError) || attempt === MAX_BUSY_ATTEMPTS) throw error;
    }
  }
}
