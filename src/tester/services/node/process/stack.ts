import { InvariantError } from '../../../../base/lib/assert.ts';
import { attempt } from '../../../../base/lib/attempt.ts';
import { listFrames } from '../origins/origin-tracker.ts';

/** The file name suffix that identifies a service's bundle in stack traces. */
export const BUNDLE_SUFFIX = '.service-bundle';

/** Limit on the frames that a stack trace shows. */
const MAX_FRAMES = 50;

type Frame = NodeJS.CallSite;
type Formatter = (error: Error, frames: Frame[]) => unknown;

/** Maps positions in bundles to positions in the user's files. */
export interface StackTranslator {
  translateStack(stack: string): string;
  /** Returns the source of a position in a bundle. Lines and columns count from 1. */
  findSource(bundle: string, line: number, column: number): SourcePosition | undefined;
}

export interface SourcePosition {
  /** The file's `__filename`. */
  readonly path: string;
  readonly line: number;
  readonly column: number;
}

/** The methods of a call site that tell its position. */
const POSITION_METHODS = new Map<string | symbol, keyof SourcePosition>([
  ['getFileName', 'path'],
  ['getScriptNameOrSourceURL', 'path'],
  ['getLineNumber', 'line'],
  ['getColumnNumber', 'column'],
]);

/** The values of `Error.prepareStackTrace` that take call sites as V8 gives them. */
const ownFormatters = new WeakSet<Formatter>([listFrames]);
let defaultFormatter: Formatter | undefined;

/**
 * Runs `callback` with stack traces filtered to the frames of services. A service may send a stack to its
 * clients, and the simulator's paths would make that differ between machines.
 * A formatter that a service sets gets call sites that name the user's files.
 */
export function withServiceStacks<T>(callback: () => T, translator: StackTranslator): T {
  const { prepareStackTrace, stackTraceLimit } = Error;
  // Capture all frames. With a limit, the number of simulator frames would decide how many of the service's fit.
  Error.stackTraceLimit = Number.POSITIVE_INFINITY;
  const formatStack: Formatter = (error, frames) => {
    const serviceFrames = frames.filter((frame) => frame.getFileName()?.endsWith(BUNDLE_SUFFIX));
    // Simulated system errors have a `code` and are meant for the service. Any other error without a service
    // frame may be a simulator bug, so it keeps its full stack.
    const isForService = serviceFrames.length > 0 || 'code' in error;
    const shownFrames = isForService && !(error instanceof InvariantError) ? serviceFrames : frames;
    const lines = shownFrames.slice(0, MAX_FRAMES).map((frame) => `\n    at ${frame}`);
    return formatHeadline(error) + translator.translateStack(lines.join(''));
  };
  ownFormatters.add(formatStack);
  defaultFormatter = formatStack;
  let formatter = formatStack;
  Object.defineProperty(Error, 'prepareStackTrace', {
    configurable: true,
    get: () => formatter,
    set: (value: Formatter | undefined) => {
      if (typeof value !== 'function') formatter = formatStack;
      else if (ownFormatters.has(value)) formatter = value;
      else
        formatter = (error, frames) =>
          value(
            error,
            frames.map((frame) => translateFrame(frame, translator)),
          );
      ownFormatters.add(formatter);
    },
  });
  try {
    return callback();
  } finally {
    Object.defineProperty(Error, 'prepareStackTrace', { value: prepareStackTrace, writable: true });
    Error.stackTraceLimit = stackTraceLimit;
  }
}

/**
 * Whether a package of the service has called `callee`, which must be running. It reads one frame, which is much
 * cheaper than a whole stack trace.
 */
export function isCalledByPackage(callee: (...args: never) => unknown): boolean {
  const { stackTraceLimit } = Error;
  // With a `code`, the stack has no frames of the simulator, which may be installed as a package too.
  const holder = { code: '', stack: undefined as unknown };
  Error.stackTraceLimit = 1;
  Error.captureStackTrace(holder, callee);
  Error.stackTraceLimit = stackTraceLimit;
  return Error.prepareStackTrace === defaultFormatter && String(holder.stack).includes('node_modules/');
}

/** Returns a call site that tells its position in the user's files. It looks that up only when asked. */
function translateFrame(frame: Frame, translator: StackTranslator): Frame {
  const callMethod = (name: string | symbol): unknown => {
    const value: unknown = Reflect.get(frame, name).call(frame);
    const field = POSITION_METHODS.get(name);
    const file = frame.getFileName();
    if (name === 'toString') return translator.translateStack(` at ${value}`).slice(' at '.length);
    if (field === undefined || !file?.endsWith(BUNDLE_SUFFIX)) return value;
    const bundle = file.slice(0, -BUNDLE_SUFFIX.length);
    return (
      translator.findSource(bundle, frame.getLineNumber() ?? 0, frame.getColumnNumber() ?? 0)?.[field] ??
      value
    );
  };
  return new Proxy(frame, {
    get: (_, name) => {
      const member: unknown = Reflect.get(frame, name);
      return typeof member === 'function' && name !== 'constructor' ? () => callMethod(name) : member;
    },
  });
}

/** Returns the first line of a stack trace. A custom `toString` may throw. */
function formatHeadline(error: unknown): string {
  return attempt(() => String(error)) ?? 'Error';
}
