import { InvariantError } from '../../lib/assert.ts';

/** Ending of the file names that bundled services have in stacks. */
export const BUNDLE_SUFFIX = '.service-bundle';

/**
 * Stacks of asynchronous functions begin with frames of the simulator. With Node's default of 10 frames, the
 * functions of the service would be missing.
 */
const MAX_FRAMES = 50;

/** The part of V8's `CallSite` that is used here. */
interface Frame {
  getFileName(): string | null | undefined;
}

/**
 * Calls `play` while stacks contain only the code of services. Services may send stacks to their clients, and
 * the paths of the simulator depend on the machine.
 * @param translate replaces positions in bundles by those in the user's files
 */
export function withServiceStacks<T>(play: () => T, translate: (stack: string) => string): T {
  const { prepareStackTrace, stackTraceLimit } = Error;
  Error.stackTraceLimit = MAX_FRAMES;
  Error.prepareStackTrace = (error: Error, frames: readonly Frame[]): string => {
    const serviceFrames = frames.filter((frame) => frame.getFileName()?.endsWith(BUNDLE_SUFFIX));
    // Errors of the simulated system have a code, and are meant for the service. Any other error without a
    // frame of the service may be a bug of the simulator, and keeps its frames.
    const isForService = serviceFrames.length > 0 || 'code' in error;
    const shownFrames = isForService && !(error instanceof InvariantError) ? serviceFrames : frames;
    return formatHead(error) + translate(shownFrames.map((frame) => `\n    at ${frame}`).join(''));
  };
  try {
    return play();
  } finally {
    // Restores the values of other code; `prepareStackTrace` is undefined by default.
    Error.prepareStackTrace = prepareStackTrace;
    Error.stackTraceLimit = stackTraceLimit;
  }
}

function formatHead(error: unknown): string {
  try {
    return String(error);
  } catch {
    return 'Error';
  }
}
