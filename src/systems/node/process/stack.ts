import { InvariantError } from '../../../base/lib/assert.ts';

/** The file name suffix that identifies a service's bundle in stack traces. */
export const BUNDLE_SUFFIX = '.service-bundle';

/** Limit on the frames that a stack trace shows. */
const MAX_FRAMES = 50;

/** The part of V8's `CallSite` that is used here. */
interface Frame {
  getFileName(): string | null | undefined;
}

/**
 * Runs `callback` with stack traces filtered to the frames of services. A service may send a stack to its
 * clients, and the simulator's paths would make that differ between machines.
 * @param translate maps bundle positions to positions in the user's files
 */
export function withServiceStacks<T>(callback: () => T, translate: (stack: string) => string): T {
  const { prepareStackTrace, stackTraceLimit } = Error;
  // Capture all frames. With a limit, the number of simulator frames would decide how many of the service's fit.
  Error.stackTraceLimit = Number.POSITIVE_INFINITY;
  Error.prepareStackTrace = (error: Error, frames: readonly Frame[]): string => {
    const serviceFrames = frames.filter((frame) => frame.getFileName()?.endsWith(BUNDLE_SUFFIX));
    // Simulated system errors have a `code` and are meant for the service. Any other error without a service
    // frame may be a simulator bug, so it keeps its full stack.
    const isForService = serviceFrames.length > 0 || 'code' in error;
    const shownFrames = isForService && !(error instanceof InvariantError) ? serviceFrames : frames;
    const lines = shownFrames.slice(0, MAX_FRAMES).map((frame) => `\n    at ${frame}`);
    return formatHeadline(error) + translate(lines.join(''));
  };
  try {
    return callback();
  } finally {
    Error.prepareStackTrace = prepareStackTrace;
    Error.stackTraceLimit = stackTraceLimit;
  }
}

/** Returns the first line of a stack trace. A custom `toString` may throw. */
function formatHeadline(error: unknown): string {
  try {
    return String(error);
  } catch {
    return 'Error';
  }
}
