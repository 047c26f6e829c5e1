/** Derives the callback and promise variants of the simulated `fs` functions from their synchronous variants. */
import { promisify } from 'node:util';
import { parseCallback } from './arguments.ts';

/** An `fs` function, with its arguments still unchecked. */
export type FileCall = (...args: readonly unknown[]) => unknown;
export type FileCalls = Readonly<Record<string, FileCall>>;

/**
 * Runs a call later, imitating Node's thread pool. The call must not throw. It returns a function that delivers
 * its result, which runs once the syncs that the call has started are complete.
 */
export type RunAsync = (call: () => () => void) => void;

/**
 * Wraps a synchronous function in callback style, as in `readFile(path, callback)`.
 * @param toCallbackArguments converts the result to the callback's arguments after `error`
 */
export function withCallback(
  call: FileCall,
  runAsync: RunAsync,
  toCallbackArguments = (result: unknown): readonly unknown[] => (result === undefined ? [] : [result]),
): FileCall {
  return (...args) => {
    const callback = parseCallback(args.at(-1));
    const onResult = (result: unknown): void => callback(null, ...toCallbackArguments(result));
    runSteps(runAsync, () => call(...args.slice(0, -1)), onResult, callback);
  };
}

/** Wraps a synchronous function in promise style, as in `await readFile(path)`. */
export function withPromise(
  call: FileCall,
  runAsync: RunAsync,
): (...args: readonly unknown[]) => Promise<unknown> {
  return (...args) =>
    new Promise((resolve, reject) => runSteps(runAsync, () => call(...args), resolve, reject));
}

/** Returned by a function that makes several system calls. In its asynchronous variants, other code runs in between. */
export class NextStep {
  readonly run: () => unknown;

  constructor(run: () => unknown) {
    this.run = run;
  }
}

/** Wraps a function so that it takes all of its steps at once. */
export function withAllSteps(call: FileCall): FileCall {
  return (...args) => {
    let result = call(...args);
    while (result instanceof NextStep) result = result.run();
    return result;
  };
}

function runSteps(
  runAsync: RunAsync,
  step: () => unknown,
  onResult: (result: unknown) => void,
  onError: (error: unknown) => void,
): void {
  runAsync(() => {
    try {
      const result = step();
      return result instanceof NextStep
        ? () => runSteps(runAsync, result.run, onResult, onError)
        : () => onResult(result);
    } catch (error) {
      return () => onError(withoutStack(error));
    }
  });
}

/**
 * Strips the stack frames from a system error. Node's thread pool errors have none either, and services must
 * not see the simulator's frames.
 */
function withoutStack(error: unknown): unknown {
  if (error instanceof Error && 'code' in error) error.stack = `${error}`;
  return error;
}

/** Creates `fs.exists`, whose callback takes only the result, with no error argument. */
export function createExists(exists: FileCall, runAsync: RunAsync): FileCall {
  const existsWithCallback: FileCall = (path, callback) => {
    const onDone = parseCallback(callback);
    runAsync(() => (onDone as FileCall).bind(undefined, exists(path)));
  };
  return Object.assign(existsWithCallback, { [promisify.custom]: withPromise(exists, runAsync) });
}
